package org.actornas.benchmarks.transfers;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.cluster.security.NodeCertificates;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Pulled;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.WeightsProtocol.Pushed;
import org.actornas.protocol.transfer.TlsContexts;
import org.actornas.protocol.transfer.TransferSettings;
import org.actornas.protocol.transfer.WeightsServer;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.WeightsAddress;

/**
 * The peer process of the transfer benchmark. It hosts the receiving end of a {@link BareSocket}
 * and a stub store that answers immediately.
 */
final class TransferPeer {
  /** The name of the certificate that both processes use. */
  static final String NODE = "node";

  static final String KEY = "key";
  private static final int BLOCKS = 12;

  private TransferPeer() {}

  /**
   * Prints the ports of the store and of the bare socket. Ends when the bare connection is closed.
   *
   * @param arguments the size of the weights in MiB and, for TLS, the folder of the certificates
   */
  public static void main(String[] arguments) throws IOException {
    int mebibytes = Integer.parseInt(arguments[0]);
    Optional<TlsContexts> tls =
        arguments.length > 1 ? Optional.of(certificates(Path.of(arguments[1]))) : Optional.empty();
    ActorSystem<WeightsProtocol> store =
        ActorSystem.create(store(weights(mebibytes)), "store", ProductSettings.akka());
    try (WeightsServer server =
            WeightsServer.listen(
                store,
                store,
                new WeightsAddress("127.0.0.1", 0, KEY),
                settings(tls),
                () -> Path.of(""));
        ServerSocketChannel listener = ServerSocketChannel.open()) {
      listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      System.out.println(server.address().port() + " " + listener.socket().getLocalPort());
      try (BareSocket bare = new BareSocket(listener.accept(), tls, false, mebibytes << 20)) {
        while (true) {
          bare.receive();
        }
      }
    } catch (EOFException e) {
      System.exit(0); // the measurement has ended
    }
  }

  static TlsContexts certificates(Path folder) {
    return new NodeCertificates(
        folder.resolve(NODE + ".key"), folder.resolve(NODE + ".crt"), folder.resolve("ca.crt"));
  }

  static TransferSettings settings(Optional<TlsContexts> tls) {
    Duration patience = Duration.ofMinutes(1);
    return new TransferSettings(1L << 30, 1L << 30, patience, patience, Duration.ofSeconds(1), tls);
  }

  /** Blocks of random numbers. */
  static List<BlockValue> weights(int mebibytes) {
    Random draws = new Random(1);
    List<BlockValue> blocks = new ArrayList<>();
    for (int block = 0; block < BLOCKS; block++) {
      float[] values = new float[mebibytes * ((1 << 20) / Float.BYTES / BLOCKS)];
      for (int i = 0; i < values.length; i++) {
        values[i] = draws.nextFloat();
      }
      blocks.add(new BlockValue(new BlockName("block-" + block), 1, values));
    }
    return blocks;
  }

  private static Behavior<WeightsProtocol> store(List<BlockValue> blocks) {
    return Behaviors.receive(WeightsProtocol.class)
        .onMessage(
            Pull.class,
            pull -> {
              pull.replyTo().tell(new Pulled(pull.request(), blocks, 1));
              return Behaviors.same();
            })
        .onMessage(
            Push.class,
            push -> {
              push.replyTo().tell(new Pushed(push.request(), false, Map.of(), push.outcome(), 1));
              return Behaviors.same();
            })
        .build();
  }
}
