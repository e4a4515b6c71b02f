package org.actornas.worker.engine;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.weights.Supernet;
import org.actornas.runs.CorpusFacts;
import org.actornas.runs.TextFiles;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.transfer.FolderCopier;
import org.actornas.transfer.FolderShelf;

/** A {@link Problem} with its data loaded. Each node of a search has one. Thread-safe. */
@FunctionalInterface
public interface Workload {
  /**
   * What a worker gives to its engine.
   *
   * @param session the worker's device and threads
   * @param progress a counter that the engine increments as it works
   * @param run the folder of the run on this node
   * @param copier copies folders to the leader; empty if this node shares its storage
   */
  record Seat(
      SessionSettings session, AtomicLong progress, Path run, Optional<FolderCopier> copier) {

    /** The place from which the next worker gets what this one saves. */
    public FolderShelf shelf() {
      return copier.isPresent() ? copier.get() : FolderShelf.in(RunFile.copies(run));
    }
  }

  /** Opens the engine of a worker. */
  Engine engine(Seat seat);

  /** The model whose weights are shared; empty if there is none. */
  default Optional<Supernet> supernet() {
    return Optional.empty();
  }

  /** The facts about the text; empty if there is none. */
  default Optional<CorpusFacts> corpus() {
    return Optional.empty();
  }

  /** Identifies the data. All workers and each resumed search must have the same. */
  default String hash() {
    return corpus().map(CorpusFacts::hash).orElse("");
  }

  /** The files that have the data. */
  default TextFiles files() {
    return TextFiles.NONE;
  }

  /** The notes and warnings about the data. */
  default List<Diagnostic> diagnostics() {
    return List.of();
  }

  /** Logs what was loaded, with all notes and warnings. Only the node of the controller does so. */
  default void log() {
    logLoaded();
  }

  /** Logs only what was loaded. */
  default void logLoaded() {}

  /** The number of tokens that the engines have processed when their counters have this sum. */
  default long tokens(long progress) {
    return 0;
  }
}
