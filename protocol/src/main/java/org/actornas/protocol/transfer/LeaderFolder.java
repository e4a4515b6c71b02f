package org.actornas.protocol.transfer;

import java.io.IOException;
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

  /** The snapshot of the search's code. */
  default Path code() throws IOException {
    throw new ProtocolException("the search has no code");
  }

  /** The snapshot of the search's text. */
  default Path text() throws IOException {
    throw new ProtocolException("the search has no text");
  }

  /** Replaces the folder of an evaluation, or rejects the files. */
  default Receipt receive(Delivery delivery, Arrival files) throws IOException {
    return Receipt.NOT_LEASED;
  }

  /** The server takes no more deliveries. */
  default void close() {}
}
