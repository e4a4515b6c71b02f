package org.actornas.transfer;

import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.weights.WeightsAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets workers of other nodes pull from a store of shared weights and push to it. Each worker must
 * present the store's key when it connects. Each connection has its own thread, so a slow
 * connection does not delay the others.
 *
 * <p>The server reads a push only when there is memory for it. Until then the push waits in its
 * socket. Pulls need no extra memory, because the server sends the store's arrays without cloning
 * them.
 */
public final class WeightsServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WeightsServer.class);

  /**
   * The most pushes that are read at the same time. If all were, they would all end together, and
   * the store could not sum one while the next ones arrive.
   */
  public static final int PUSHES_AT_ONCE = 4;

  /** Limits the threads that unknown peers can occupy. */
  private static final int MAX_CONNECTIONS = 1_000;

  /**
   * How long the server waits for the store's answer to one request. The store needs a few seconds
   * at most. A worker that waits longer for its teammates repeats its request.
   */
  private static final Duration STORE_TIMEOUT = Duration.ofMinutes(1);

  private static final int KIBIBYTE = 1024;

  private final ActorSystem<?> system;
  private final ActorRef<WeightsProtocol> store;
  private final WeightsAddress address;
  private final TransferSettings settings;
  private final LeaderFolder run;
  private final ServerSocketChannel listener;
  private final ExecutorService threads;
  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();

  /**
   * Hosts that presented a wrong key. Each host is logged only once, because workers of a former
   * leader keep retrying until they know the new leader.
   */
  private final Set<InetAddress> strangers = ConcurrentHashMap.newKeySet();

  private final Cancellable stallWatch;

  /**
   * The free memory for pushes, in KiB. The semaphore is fair, so that small pushes cannot starve a
   * large one.
   */
  private final Semaphore memory;

  private WeightsServer(
      ActorSystem<?> system,
      ActorRef<WeightsProtocol> store,
      WeightsAddress address,
      TransferSettings settings,
      LeaderFolder run,
      ServerSocketChannel listener) {
    this.system = system;
    this.store = store;
    this.address = address;
    this.settings = settings;
    this.run = run;
    this.listener = listener;
    this.memory = new Semaphore(kibibytes(settings.memoryBytes()), true);
    this.threads = Executors.newCachedThreadPool(DaemonThreads.named("weights-server"));
    this.stallWatch =
        system
            .scheduler()
            .scheduleWithFixedDelay(
                settings.pieceTimeout(),
                settings.pieceTimeout(),
                () -> connections.forEach(Connection::closeIfStalled),
                system.executionContext());
  }

  /**
   * Starts to listen.
   *
   * @param address where workers reach this server, and the key that they must present. With port
   *     0, the server chooses a free port
   * @throws IOException if the address is in use or does not belong to this machine
   */
  public static WeightsServer listen(
      ActorSystem<?> system,
      ActorRef<WeightsProtocol> store,
      WeightsAddress address,
      TransferSettings settings,
      LeaderFolder run)
      throws IOException {
    ServerSocketChannel listener = ServerSocketChannel.open();
    try {
      listener.bind(new InetSocketAddress(address.host(), address.port()));
      int port = ((InetSocketAddress) listener.getLocalAddress()).getPort();
      WeightsServer server =
          new WeightsServer(
              system,
              store,
              new WeightsAddress(address.host(), port, address.key()),
              settings,
              run,
              listener);
      server.threads.execute(server::acceptAll);
      return server;
    } catch (IOException | RuntimeException e) {
      listener.close();
      throw new IOException("cannot listen on %s for workers: %s".formatted(address, e), e);
    }
  }

  /** The address at which workers reach the store, with the port that the server has chosen. */
  public WeightsAddress address() {
    return address;
  }

  /** Stops listening and closes all connections. Pending requests get no answer. */
  @Override
  public void close() throws IOException {
    listener.close();
    stallWatch.cancel();
    threads.shutdownNow(); // interrupting the threads also closes their sockets
    try {
      // Until accept() has returned, the port can take a connection that nobody would answer.
      var _ = threads.awaitTermination(1, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    run.close();
  }

  private void acceptAll() {
    while (listener.isOpen()) {
      try {
        accept(listener.accept());
      } catch (IOException e) {
        logClosed(address, e);
        pause();
      }
    }
  }

  private void accept(SocketChannel socket) throws IOException {
    if (connections.size() >= MAX_CONNECTIONS) {
      socket.close();
      throw new IOException("there are %d connections already".formatted(MAX_CONNECTIONS));
    }
    try {
      threads.execute(() -> serve(socket));
    } catch (RejectedExecutionException e) {
      socket.close(); // the server was closed in the meantime
    }
  }

  /** Backs off when the node has too many connections or no free file descriptor. */
  private void pause() {
    try {
      Thread.sleep(settings.retryDelay().toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the server is closed
    }
  }

  private void serve(SocketChannel socket) {
    InetSocketAddress peer = (InetSocketAddress) socket.socket().getRemoteSocketAddress();
    try (Connection connection = Connection.accept(socket, settings.tls())) {
      connections.add(connection);
      try {
        connection.requireKey(address.key());
        answerAll(new FrameChannel(connection));
      } finally {
        connections.remove(connection);
      }
    } catch (WrongKeyException e) {
      if (strangers.size() < MAX_CONNECTIONS && strangers.add(peer.getAddress())) {
        logClosed(peer, e);
      }
    } catch (IOException | RuntimeException e) {
      logClosed(peer, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the server is closed
    }
  }

  private void logClosed(Object peer, Exception reason) {
    if (listener.isOpen()) {
      LogEvent.TRANSFER_CLOSED.log(LOG, peer, reason.toString());
    }
  }

  private void answerAll(FrameChannel frames) throws IOException, InterruptedException {
    Optional<Frame.Head> head = frames.receiveHead();
    while (head.isPresent()) {
      if (FolderCopies.isRequest(head.get())) {
        new FolderCopies(run.copies()).answer(head.get(), frames);
      } else if (LeaderRequests.isRequest(head.get())) {
        LeaderRequests.answer(head.get(), frames, run);
      } else {
        frames.send(MessageFormat.write(answer(frames, head.get())));
      }
      head = frames.receiveHead();
    }
  }

  private Answer answer(FrameChannel frames, Frame.Head head)
      throws IOException, InterruptedException {
    if (head.arrayBytes() > settings.largestBytes()) {
      frames.skipArrays(head);
      return MessageFormat.tooLarge(head, settings.largestBytes());
    }
    int needed = share(head);
    if (needed > 0) { // pulls skip the semaphore, so that they do not queue behind pushes
      memory.acquire(needed);
    }
    try {
      return ask(MessageFormat.readRequest(frames.receiveArrays(head)));
    } finally {
      memory.release(needed);
    }
  }

  /** The part of the memory that a request takes. One that waits for others leaves it to them. */
  private int share(Frame.Head head) {
    if (head.arrayBytes() == 0 || MessageFormat.waitsForOthers(head)) {
      return 0;
    }
    return Math.max(
        kibibytes(Math.min(head.arrayBytes(), settings.memoryBytes())),
        kibibytes(settings.memoryBytes()) / PUSHES_AT_ONCE);
  }

  private Answer ask(Function<ActorRef<Answer>, WeightsProtocol> request)
      throws IOException, InterruptedException {
    try {
      return AskPattern.ask(store, request::apply, STORE_TIMEOUT, system.scheduler())
          .toCompletableFuture()
          .get();
    } catch (ExecutionException e) {
      throw new IOException("the store does not answer", e);
    }
  }

  private static int kibibytes(long bytes) {
    return Math.toIntExact((bytes + KIBIBYTE - 1) / KIBIBYTE);
  }
}
