package org.actornas.cluster.hosting;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.weights.WeightsAddress;
import org.actornas.search.config.ClusterConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchParts;
import org.actornas.transfer.TransferSettings;
import org.actornas.transfer.WeightsServer;

/** Sets up the transfers of shared weights between this node and others. */
public record WeightsLinks(NodeSettings node) {
  private static final int KEY_BYTES = 24;

  /**
   * The minimum size of the buffer in which workers' pushes wait for the weights store. The buffer
   * is enlarged if necessary to hold two maximum-size pushes, if their size is known.
   */
  private static final long LEAST_TRANSFER_MEMORY = 256L << 20;

  private static final Duration TRANSFER_PIECE_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration TRANSFER_RETRY = Duration.ofMillis(500);

  /**
   * Makes a store of shared weights accessible to workers on other nodes. Each running search has
   * its own port. One more port is available for a stopped search that is still saving its results.
   */
  public WeightsServer serve(
      ActorSystem<?> system,
      ActorRef<WeightsProtocol> store,
      SearchParts parts,
      RunningDownloads downloads,
      Supplier<Future<ControllerProtocol.Status>> controller)
      throws IOException {
    LedFolder run =
        new LedFolder(
            node.folder().directory(parts.config().run().id()),
            parts.config(),
            downloads,
            controller);
    run.clear();
    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    ClusterConfig cluster = node.own().cluster();
    int port = cluster.address().weightsPort();
    while (true) {
      try {
        return WeightsServer.listen(
            system,
            store,
            new WeightsAddress(cluster.address().host(), port, HexFormat.of().formatHex(key)),
            transfer(parts),
            run);
      } catch (IOException e) {
        port++;
        if (port > cluster.address().weightsPort() + cluster.searchesAtOnce()) {
          throw e;
        }
      }
    }
  }

  /** The settings for weight transfers between nodes. */
  public TransferSettings transfer(SearchParts parts) {
    long memory = Math.max(LEAST_TRANSFER_MEMORY, 2 * (parts.weightsBytes() + parts.cursorBytes()));
    // A message of unknown size, such as a finalist's, must fit beside the blocks that it replaces.
    long half = Runtime.getRuntime().maxMemory() / 2;
    return transfer(
        parts.config(), memory, parts.hasOpenSupernet() ? half : Math.max(memory, half));
  }

  /** The settings for the transfer of a search's files, before its problem is loaded. */
  public TransferSettings ofFiles(SearchConfig search) {
    return transfer(search, LEAST_TRANSFER_MEMORY, LEAST_TRANSFER_MEMORY);
  }

  private TransferSettings transfer(SearchConfig search, long memory, long largest) {
    return new TransferSettings(
        memory,
        largest,
        TRANSFER_PIECE_TIMEOUT,
        search.workers().leaseTimeout(),
        TRANSFER_RETRY,
        node.tls());
  }
}
