package org.actornas.transfer;

import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.file.Path;

/** The folder of a run, as worker nodes reach it through the {@link WeightsServer}. Calls block. */
public interface LeaderFolder {
  /**
   * A worker node offers files of an evaluation.
   *
   * @param evaluation the number of the controller step, and an index if it has several
   *     evaluations. The folder of a supernet's output is program-N
   */
  record Delivery(String node, String evaluation, long bytes) {
    public boolean isOfTrial() {
      return evaluation.matches(FolderCopies.EVALUATION);
    }
  }

  /** The answer to a delivery. */
  enum Receipt {
    TAKEN,
    /** The node has lost the lease, so the evaluation's folder belongs to another one. */
    NOT_LEASED,
    NO_ROOM
  }

  /** The files of a delivery, which are still on their way. */
  interface Arrival {
    void unpack(Path into) throws IOException;
  }

  /** The folder for the copies of a {@link FolderShelf}. */
  Path copies();

  /** Receives a snapshot. */
  interface Download {
    /** Announces the length, and returns the stream for the content. The caller leaves it open. */
    OutputStream begin(long bytes) throws IOException;
  }

  /**
   * Sends one of the search's snapshots to a node.
   *
   * @param kind the name of the run's folder that has it
   */
  default void send(String kind, String node, Download download) throws IOException {
    throw new ProtocolException("the search has no " + kind);
  }

  /** Replaces the folder of an evaluation, or rejects the files. */
  default Receipt receive(Delivery delivery, Arrival files) throws IOException {
    return Receipt.NOT_LEASED;
  }

  /** The server takes no more deliveries. */
  default void close() {}
}
