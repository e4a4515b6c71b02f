package org.actornas.web;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.actornas.runs.Run;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.lifecycle.LatestModel;
import org.actornas.transfer.DaemonThreads;
import org.actornas.web.Requests.MissingException;

/**
 * Exports unfinished models for downloads, one at a time. An export may outlast a request, so a
 * client asks until it has ended. Thread-safe.
 */
public final class LatestExports {

  private static final int WAIT_SECONDS = 20;

  private final Source source;
  private final Executor thread = Executors.newSingleThreadExecutor(DaemonThreads.named("export"));
  private final Map<Path, CompletableFuture<Optional<Path>>> exports = new ConcurrentHashMap<>();

  /** Knows where this machine has the text of a run. */
  @FunctionalInterface
  public interface Source {
    LatestModel of(Path run) throws SearchFailedException, InvalidConfigException;
  }

  LatestExports(Source source) {
    this.source = source;
  }

  /**
   * Returns the folder of a run's latest model; empty if it has none.
   *
   * @throws TimeoutException if the export goes on
   * @throws MissingException if it has failed
   */
  Optional<Path> await(Run run) throws TimeoutException, MissingException, InterruptedException {
    Path folder = run.folder();
    CompletableFuture<Optional<Path>> export = exports.computeIfAbsent(folder, this::start);
    try {
      return export.get(WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new MissingException(
          LatestModel.failure(run.name(), Objects.requireNonNullElse(e.getCause(), e)));
    } finally {
      if (export.isDone()) {
        exports.remove(folder, export);
      }
    }
  }

  private CompletableFuture<Optional<Path>> start(Path run) {
    CompletableFuture<Optional<Path>> export =
        CompletableFuture.supplyAsync(() -> export(run), thread);
    // if its client has left, the next one must not get an outdated model
    var _ =
        export.whenCompleteAsync(
            (model, failure) -> exports.remove(run, export),
            CompletableFuture.delayedExecutor(WAIT_SECONDS, TimeUnit.SECONDS));
    return export;
  }

  private Optional<Path> export(Path run) {
    try {
      return source.of(run).export();
    } catch (IOException | SearchFailedException | InvalidConfigException e) {
      throw new CompletionException(e);
    }
  }
}
