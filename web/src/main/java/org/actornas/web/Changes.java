package org.actornas.web;

import akka.NotUsed;
import akka.http.javadsl.model.sse.ServerSentEvent;
import akka.stream.javadsl.Source;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.actornas.runs.Run;
import org.actornas.runs.RunState;
import org.actornas.runs.RunsFolder;
import org.actornas.runs.json.JsonText;

/** Tells a browser which runs have changed, so that it fetches them again. */
final class Changes {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /**
   * The longest time without a message. It is shorter than the timeout for idle connections in
   * Akka.
   */
  private static final Duration HEARTBEAT = Duration.ofSeconds(15);

  /**
   * The features of a run that change with its content.
   *
   * @param state empty if the files that hold the state can't be read
   * @param changed the time of the last result
   */
  private record Sign(Optional<RunState> state, Instant changed, Instant progressed) {
    static Sign of(Run run) {
      try {
        return new Sign(Optional.of(run.state()), run.changed(), run.progressed());
      } catch (IOException e) {
        return new Sign(Optional.empty(), run.changed(), run.progressed());
      }
    }
  }

  private final RunsFolder folder;
  private final StaggeredPoller<Path, List<Run>> places;
  private final StaggeredPoller<Run, Sign> runs =
      new StaggeredPoller<>(Sign::of, sign -> sign.state.equals(Optional.of(RunState.RUNNING)));
  private Map<String, Sign> signs = Map.of();

  Changes(RunsFolder folder) {
    this.folder = folder;
    this.places = new StaggeredPoller<>(folder::runsAt, found -> false);
  }

  /**
   * Returns a stream of server-sent events named {@code runs}. Each event contains the names of the
   * runs that were added, changed or deleted since the previous event. This call blocks while it
   * reads the folder.
   */
  static Source<ServerSentEvent, NotUsed> of(RunsFolder runs, Executor blocking) {
    Changes changes = new Changes(runs);
    var _ = changes.next();
    return Source.tick(Duration.ZERO, INTERVAL, NotUsed.getInstance())
        .mapAsync(1, tick -> CompletableFuture.supplyAsync(changes::next, blocking))
        .filter(names -> !names.isEmpty())
        .map(names -> ServerSentEvent.create(JsonText.write(names), "runs"))
        .keepAlive(HEARTBEAT, ServerSentEvent::heartbeat)
        .mapMaterializedValue(timer -> NotUsed.getInstance());
  }

  /** Polls the folder, and returns the names of the runs that differ from the last poll. */
  synchronized List<String> next() {
    Map<String, Sign> now = new HashMap<>();
    try {
      runs.poll(places.poll(folder.places()).values().stream().flatMap(List::stream).toList())
          .forEach((run, sign) -> now.put(run.name(), sign));
    } catch (IOException e) {
      return List.of(); // the next poll tries again
    }
    Map<String, Sign> before = signs;
    signs = now;
    return changed(before, now);
  }

  private static List<String> changed(Map<String, Sign> before, Map<String, Sign> now) {
    return Stream.concat(before.keySet().stream(), now.keySet().stream())
        .filter(name -> !Objects.equals(before.get(name), now.get(name)))
        .distinct()
        .sorted()
        .toList();
  }
}
