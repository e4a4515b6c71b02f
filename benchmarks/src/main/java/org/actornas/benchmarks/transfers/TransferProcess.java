package org.actornas.benchmarks.transfers;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.japi.function.Function;
import java.io.BufferedReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.benchmarks.harness.ForkedJvm;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.Rounds;
import org.actornas.benchmarks.harness.Rounds.Timed;
import org.actornas.benchmarks.harness.TemporaryFolder;
import org.actornas.cluster.security.CertificateFolder;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.transfer.RemoteStore;
import org.actornas.protocol.transfer.TlsContexts;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.WeightsAddress;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;

/**
 * Measures transfers of weights between two processes. The baseline is a plain socket connection.
 */
public final class TransferProcess {
  private static final int WARM_UPS = 5;
  private static final Outcome.Trained OUTCOME =
      new Outcome.Trained(1, 1, 0, new StreamCursor(0, 35, new float[0]));

  private TransferProcess() {}

  public static List<Result> measure(int rounds) throws Exception {
    try (TemporaryFolder certificates = TemporaryFolder.create()) {
      var unused =
          new CertificateFolder(certificates.path(), Clock.systemUTC())
              .add(
                  Optional.empty(),
                  List.of(TransferPeer.NODE),
                  new CertificateFolder.Validity(Duration.ofDays(2), Duration.ofDays(1)));
      List<Result> results = new ArrayList<>();
      for (int mebibytes : List.of(24, 600)) {
        results.addAll(measure(rounds, mebibytes, Optional.empty()));
        results.addAll(measure(rounds, mebibytes, Optional.of(certificates.path())));
      }
      return results;
    }
  }

  private static List<Result> measure(int rounds, int mebibytes, Optional<Path> certificates)
      throws Exception {
    List<String> arguments = new ArrayList<>(List.of(Integer.toString(mebibytes)));
    certificates.ifPresent(folder -> arguments.add(folder.toString()));
    Process peer = ForkedJvm.builder(TransferPeer.class, arguments).start();
    try (BufferedReader output = peer.inputReader(StandardCharsets.UTF_8)) {
      String[] ports = String.valueOf(output.readLine()).split(" ");
      return measure(
          rounds,
          mebibytes,
          certificates.map(TransferPeer::certificates),
          Integer.parseInt(ports[0]),
          Integer.parseInt(ports[1]));
    } finally {
      peer.destroy();
    }
  }

  private static List<Result> measure(
      int rounds, int mebibytes, Optional<TlsContexts> tls, int storePort, int barePort)
      throws Exception {
    ActorSystem<WeightsProtocol> store =
        ActorSystem.create(
            RemoteStore.create(
                new WeightsAddress("127.0.0.1", storePort, TransferPeer.KEY),
                TransferPeer.settings(tls),
                System::nanoTime),
            "worker",
            ProductSettings.akka());
    SocketChannel socket =
        SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), barePort));
    List<BlockDelta> deltas =
        TransferPeer.weights(mebibytes).stream()
            .map(block -> new BlockDelta(block.name(), 1, block.values()))
            .toList();
    String by = "%d MiB by %s".formatted(mebibytes, tls.isPresent() ? "TLS" : "TCP");
    try (BareSocket bare = new BareSocket(socket, tls, true, mebibytes << 20)) {
      return Rounds.compare(
          rounds,
          Timed.warmed("two bare sockets", WARM_UPS, bare::send),
          Timed.warmed("pull of " + by, WARM_UPS, () -> pull(store, Map.of())),
          Timed.warmed("push of " + by, WARM_UPS, () -> push(store, 1, deltas)));
    } finally {
      store.terminate();
    }
  }

  public static Answer pull(ActorSystem<WeightsProtocol> store, Map<BlockName, Long> known) {
    return ask(store, to -> new Pull(1, known, to));
  }

  public static Answer push(
      ActorSystem<WeightsProtocol> store, long task, List<BlockDelta> deltas) {
    WeightsProtocol.Source source = new WeightsProtocol.Source(task, "worker", false);
    return ask(store, to -> new Push(1, source, deltas, List.of(), OUTCOME, to));
  }

  public static <T> T ask(
      ActorSystem<WeightsProtocol> store, Function<ActorRef<T>, WeightsProtocol> request) {
    return AskPattern.ask(store, request, Duration.ofMinutes(1), store.scheduler())
        .toCompletableFuture()
        .join();
  }
}
