package org.actornas.search.lifecycle;

import com.typesafe.config.Config;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.Summary;
import org.actornas.search.SearchActors;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.problem.SearchParts;
import org.actornas.worker.engine.Workload;

/**
 * A run that {@link LifeCycle} has created or amended on this machine. It is locked until it is
 * closed.
 *
 * @param started the value of {@link System#nanoTime} when the preparation of the search began
 */
public record LocalRun(
    RunDirectory directory,
    FolderLock lock,
    ResolvedConfig config,
    Workload workload,
    long started,
    Origin origin)
    implements Closeable {
  /** Where the settings come from. */
  public enum Origin {
    CREATED,
    /** The settings replace config.conf once the search has resumed with them. */
    CHANGED,
    /** The search begins anew with a corrected command or objective. */
    CORRECTED,
    STORED
  }

  /** Starts the search. See {@link SearchRequest} for the parameters. */
  public RunningSearch start(
      SearchRunner runner,
      Config akka,
      ProgressListener listener,
      Optional<SearchParts.JavaParts> java)
      throws SearchFailedException, IOException, InterruptedException {
    Path folder = directory.path();
    if (origin != Origin.CREATED
        && origin != Origin.CORRECTED
        && Files.notExists(RunFile.HISTORY.in(folder))
        && !RunFile.hasCheckpoints(folder)) {
      SearchActors.logRestart(); // it had written no file of the search yet
    }
    InputWatch inputs = new InputWatch(folder, config.settings());
    RunningSearch search =
        runner.start(
            new SearchRequest(
                directory, config.settings(), workload, started, akka, listener, java));
    if (origin == Origin.CHANGED) {
      try {
        directory.write(config);
      } catch (IOException e) {
        search.stop("config.conf can't be written");
        var _ = search.await();
        throw e;
      }
    }
    inputs.start();
    return new Watched(search, inputs);
  }

  private record Watched(RunningSearch search, InputWatch inputs) implements RunningSearch {
    @Override
    public Summary await() throws SearchFailedException, InterruptedException {
      try (inputs) {
        return search.await();
      }
    }

    @Override
    public void stop(String reason) {
      search.stop(reason);
    }
  }

  /** Releases the folder. Deletes it too, if the run is new and its search has not started. */
  public void abandon() throws IOException {
    close();
    if (origin == Origin.CREATED) {
      directory.discard();
    }
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
