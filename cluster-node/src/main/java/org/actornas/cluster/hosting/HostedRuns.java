package org.actornas.cluster.hosting;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Fence;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.runs.HostedSearch;
import org.actornas.runs.LockFile;
import org.actornas.runs.Run;
import org.actornas.runs.SearchBook;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.RunDirectory;

/**
 * A node's folder of runs. The methods read files, so callers use a dispatcher for blocking calls.
 */
public record HostedRuns(Path path) {
  public Path directory(String run) {
    return path.resolve(run);
  }

  /** The saved state of a run; empty if this node's folder of runs has no such search. */
  public Optional<HostedSearch> saved(String run) throws IOException {
    return SearchConfig.Run.isId(run) ? SearchBook.search(directory(run)) : Optional.empty();
  }

  public Optional<HostedSearch> identified(String identity) throws IOException {
    return saved(HostedSearch.runOf(identity)).filter(search -> search.identity().equals(identity));
  }

  /**
   * The saved stage of a run; {@link SearchStage#NONE} if it was deleted. A run that this folder of
   * runs has never had, or cannot read, counts as stopped, so that worker nodes keep its results.
   */
  public SearchStage stage(String identity) throws IOException {
    String run = HostedSearch.runOf(identity);
    boolean isCertain =
        SearchBook.hasHad(path, identity)
            && (!Run.isSubmitted(directory(run)) || saved(run).isPresent());
    return identified(identity)
        .map(HostedSearch::stage)
        .orElse(isCertain ? SearchStage.NONE : SearchStage.STOPPED);
  }

  /** Deletes an ended search. Its state goes last, so that a failed deletion can be repeated. */
  public HostProtocol.Answered remove(String run, Fence fence) throws IOException {
    if (saved(run).isEmpty()) {
      return new HostProtocol.Answered(false, "there is no search " + run);
    }
    if (LockFile.isLocked(directory(run))) {
      return new HostProtocol.Answered(false, "a command on the core node uses the run " + run);
    }
    fence.require();
    for (Path file : Disk.list(directory(run))) {
      if (!file.endsWith(SearchBook.FILE)) {
        Disk.deleteAll(file);
      }
    }
    Disk.deleteAll(directory(run));
    return new HostProtocol.Answered(true, run + " is deleted");
  }

  /** Deletes the folder of a run that was not accepted. */
  public void discard(String run) {
    new RunDirectory(run, directory(run)).discard();
  }
}
