package org.actornas.transfer;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.actornas.protocol.WeightsProtocol.Average;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Pulled;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.WeightsProtocol.Pushed;
import org.actornas.protocol.WeightsProtocol.Seed;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.weights.OpenSupernet;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.weights.WeightsAddress;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A proxy for a store on another node. It sends the pulls and pushes of one worker to the store,
 * one at a time, and returns the answers. If the connection breaks, the proxy reconnects and
 * retries the request. It drops a request when the {@link TransferSettings#giveUp} timeout expires,
 * because the worker no longer waits for the answer.
 *
 * <p>Each proxy owns a connection and a thread, and releases both when it stops.
 */
public final class RemoteStore extends AbstractBehavior<WeightsProtocol> {
  private static final Logger LOG = LoggerFactory.getLogger(RemoteStore.class);

  private static final int PARTS = 4;

  private final ActorSystem<?> system;
  private final WeightsAddress address;
  private final TransferSettings settings;
  private final LongSupplier nanoTime;
  private final ExecutorService thread;

  /** Used only by the I/O thread. */
  private final Compression compression;

  /**
   * The connection to the store, if it is open. The proxy's I/O thread opens it. Either that thread
   * or the actor may close it.
   */
  private volatile @Nullable FrameChannel open;

  /** The last request, if it waits for other workers. */
  private @Nullable Future<?> meeting;

  private RemoteStore(
      ActorContext<WeightsProtocol> context,
      WeightsAddress address,
      TransferSettings settings,
      Supernet supernet,
      LongSupplier nanoTime) {
    super(context);
    this.compression = new Compression(supernet);
    this.nanoTime = nanoTime;
    this.system = context.getSystem();
    this.address = address;
    this.settings = settings;
    this.thread = Executors.newSingleThreadExecutor(DaemonThreads.named("remote-store"));
  }

  /**
   * Creates the proxy for one worker. It connects when it receives the first request.
   *
   * @param address the address of the store's {@link WeightsServer}
   * @param supernet lets the proxy compute untrained blocks; see {@link Compression}
   * @param nanoTime a monotonic clock
   */
  public static Behavior<WeightsProtocol> create(
      WeightsAddress address, TransferSettings settings, Supernet supernet, LongSupplier nanoTime) {
    return Behaviors.setup(
        context -> new RemoteStore(context, address, settings, supernet, nanoTime));
  }

  /** Creates a proxy that gets untrained blocks from the store too. */
  public static Behavior<WeightsProtocol> create(
      WeightsAddress address, TransferSettings settings, LongSupplier nanoTime) {
    return create(address, settings, new OpenSupernet(), nanoTime);
  }

  @Override
  public Receive<WeightsProtocol> createReceive() {
    return newReceiveBuilder()
        .onMessage(Pull.class, pull -> send(pull.request(), () -> pull(pull), pull.replyTo()))
        .onMessage(Push.class, push -> send(push.request(), () -> push(push), push.replyTo()))
        .onMessage(
            Seed.class,
            seed ->
                send(
                    seed.request(),
                    () -> exchange("push", MessageFormat.write(seed)),
                    seed.replyTo()))
        .onMessage(Average.class, this::onAverage)
        .onSignal(PostStop.class, stopped -> onStopped())
        .build();
  }

  private Answer pull(Pull pull) throws IOException, InterruptedException {
    Answer answer = exchange("pull", MessageFormat.write(compression.sent(pull)));
    return answer instanceof Pulled pulled ? compression.received(pull, pulled) : answer;
  }

  private Answer push(Push push) throws IOException, InterruptedException {
    Answer answer = exchange("push", MessageFormat.write(compression.sent(push)));
    if (answer instanceof Pushed pushed) {
      compression.received(push, pushed);
    }
    return answer;
  }

  private Behavior<WeightsProtocol> onAverage(Average own) {
    meeting =
        submit(own.request(), () -> exchange("push", MessageFormat.write(own)), own.replyTo());
    return this;
  }

  private Behavior<WeightsProtocol> send(
      long id, Callable<Answer> request, ActorRef<Answer> replyTo) {
    var _ = submit(id, request, replyTo);
    return this;
  }

  private Future<?> submit(long id, Callable<Answer> request, ActorRef<Answer> replyTo) {
    if (meeting != null) { // the worker has given it up, and the others may never come
      meeting.cancel(true);
      meeting = null;
    }
    Future<?> exchange =
        thread.submit(
            () -> {
              try {
                replyTo.tell(request.call());
              } catch (IOException | RuntimeException e) { // those of the connection are retried
                replyTo.tell(new WeightsProtocol.Rejected(id, e.toString()));
              }
              return null;
            });
    giveUpAfter(PARTS, exchange);
    return exchange;
  }

  /**
   * Drops a request that takes too long. The timeout is split into several consecutive timers.
   * Suspending the process therefore uses up only one timer, not the whole timeout. The answer
   * still has time to arrive after the process resumes.
   */
  private void giveUpAfter(int parts, Future<?> exchange) {
    system
        .scheduler()
        .scheduleOnce(
            settings.giveUp().dividedBy(PARTS),
            () -> {
              if (parts == 1) {
                giveUp(exchange);
              } else if (!exchange.isDone()) {
                giveUpAfter(parts - 1, exchange);
              }
            },
            system.executionContext());
  }

  private void giveUp(Future<?> exchange) {
    if (exchange.cancel(true) && !thread.isShutdown()) {
      LogEvent.TRANSFER_GIVEN_UP.log(LOG, address, settings.giveUp().toMillis() / 1000.0);
    }
  }

  private Behavior<WeightsProtocol> onStopped() {
    thread.shutdownNow();
    disconnect();
    return this;
  }

  /** Retries a request until it is answered, each time on a new connection. */
  private Answer exchange(String kind, Frame request) throws InterruptedException {
    boolean first = true;
    while (true) {
      try {
        return attempt(kind, request);
      } catch (IOException | RuntimeException e) {
        disconnect();
        if (Thread.interrupted()) {
          throw new InterruptedException("the request was given up");
        }
        if (first) {
          LogEvent.TRANSFER_REPEATED.log(LOG, address, e.toString());
          first = false;
        }
        Thread.sleep(settings.retryDelay().toMillis());
      }
    }
  }

  private Answer attempt(String kind, Frame request) throws IOException {
    long began = nanoTime.getAsLong();
    FrameChannel frames = open;
    if (frames == null) {
      frames = new FrameChannel(Connection.open(address, settings.pieceTimeout(), settings.tls()));
      open = frames;
    }
    frames.send(request);
    Frame.Head head =
        frames
            .receiveHead()
            .orElseThrow(() -> new EOFException("the store's node closed the connection"));
    if (head.arrayBytes() > settings.largestBytes()) {
      frames.skipArrays(head);
      return MessageFormat.tooLarge(head, settings.largestBytes());
    }
    Answer answer = MessageFormat.readAnswer(frames.receiveArrays(head));
    LogEvent.WEIGHTS_TRANSFERRED.log(
        LOG,
        address,
        kind,
        request.head().arrayBytes() + head.arrayBytes(),
        Duration.ofNanos(nanoTime.getAsLong() - began).toMillis() / 1000.0);
    return answer;
  }

  private void disconnect() {
    FrameChannel frames = open;
    if (frames != null) {
      frames.close();
      open = null;
    }
  }
}
