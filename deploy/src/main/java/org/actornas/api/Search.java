package org.actornas.api;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.actornas.runs.Summary;
import org.actornas.search.lifecycle.FolderLock;
import org.actornas.search.lifecycle.RunningSearch;

/**
 * A running search. The search writes its files when it ends. {@link #close} stops a search that
 * has not ended yet. To resume a stopped search, start a new one in the same folder.
 */
public final class Search implements AutoCloseable {
  private final Path folder;
  private final RunningSearch running;
  private final EventQueue events;
  private final FutureTask<SearchResult> result;
  private final Thread ending;

  private Search(Path folder, RunningSearch running, FolderLock lock, EventQueue events) {
    this.folder = folder;
    this.running = running;
    this.events = events;
    this.result =
        new FutureTask<>(
            () -> {
              try (lock) {
                return result(running.await());
              }
            });
    this.ending =
        new Thread(
            () -> {
              result.run();
              events.end();
            },
            "search-" + folder.getFileName());
  }

  /**
   * @param folder the folder of the run
   * @param lock the lock of the folder; released when the search has ended
   */
  static Search of(Path folder, RunningSearch running, FolderLock lock, EventQueue events) {
    Search search = new Search(folder, running, lock, events);
    search.ending.start();
    return search;
  }

  private static SearchResult result(Summary summary) {
    SearchResult result =
        new SearchResult(
            summary.run().folder(),
            summary.run().complete(),
            summary.result().top().stream()
                .map(one -> EventQueue.evaluated(summary.choices(one.architecture()), one.report()))
                .toList());
    Optional<String> missed = summary.missedConstraints();
    if (missed.isPresent()) {
      throw new SearchException(
          missed.get()
              + " SearchException.closest() has it. To go on, start a search with a larger budget in the same folder.",
          result);
    }
    return result;
  }

  /**
   * The folder of the run. {@code nas show}, {@code nas web} and {@code nas report} can read it.
   */
  public Path folder() {
    return folder;
  }

  /**
   * Waits until the search has ended.
   *
   * @throws SearchException if the search has failed, or no trial meets its constraints
   */
  public SearchResult await() throws InterruptedException {
    return await(event -> {});
  }

  /**
   * Passes events to the listener until the search has ended.
   *
   * @param listener called on the waiting thread. The search does not wait for the listener
   * @throws SearchException if the search has failed, or no trial meets its constraints
   */
  public SearchResult await(Consumer<? super Event> listener) throws InterruptedException {
    Optional<Event> event = events.take();
    while (event.isPresent()) {
      listener.accept(event.get());
      event = events.take();
    }
    events.end(); // restores the end marker, so that later calls do not block
    try {
      SearchResult end = result.get();
      listener.accept(new Event.Ended(end));
      return end;
    } catch (ExecutionException e) {
      throw new SearchException(e.getCause() == null ? e : e.getCause());
    }
  }

  /**
   * Asks the search to end with its results so far, and returns at once. Any thread may call this
   * method, including the thread of an evaluator or a listener.
   */
  public void stop() {
    if (ending.isAlive()) {
      running.stop("the program that started it");
    }
  }

  /**
   * Stops the search if it is still running. Waits until the files are written and the threads have
   * exited.
   */
  @Override
  public void close() {
    stop();
    boolean isInterrupted = false;
    while (ending.isAlive()) {
      try {
        ending.join();
      } catch (InterruptedException e) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
