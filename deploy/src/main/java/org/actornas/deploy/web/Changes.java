package org.actornas.deploy.web;

import akka.NotUsed;
import akka.http.javadsl.model.sse.ServerSentEvent;
import akka.japi.Pair;
import akka.stream.javadsl.Source;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.actornas.deploy.evidence.RecordedRun;
import org.actornas.deploy.evidence.RunsFolder;
import org.actornas.deploy.json.JsonText;

/** Tells a browser which runs have changed, so that it fetches them again. */
final class Changes {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /**
   * The longest time without a message. It is shorter than the timeout for idle connections in
   * Akka.
   */
  private static final Duration HEARTBEAT = Duration.ofSeconds(15);

  private Changes() {}

  /**
   * Returns a stream of server-sent events named {@code runs}. Each event contains the names of the
   * runs that were added, changed or deleted since the previous event. This call blocks while it
   * reads the folder.
   */
  static Source<ServerSentEvent, NotUsed> of(RunsFolder runs, Executor blocking) {
    Map<String, String> first = states(runs);
    return Source.tick(Duration.ZERO, INTERVAL, NotUsed.getInstance())
        .mapAsync(1, tick -> CompletableFuture.supplyAsync(() -> states(runs), blocking))
        .statefulMap(
            () -> first,
            (before, now) -> Pair.create(now, changed(before, now)),
            last -> Optional.empty())
        .filter(names -> !names.isEmpty())
        .map(names -> ServerSentEvent.create(JsonText.write(names), "runs"))
        .keepAlive(HEARTBEAT, ServerSentEvent::heartbeat)
        .mapMaterializedValue(timer -> NotUsed.getInstance());
  }

  /** Returns the state of each run and the time of its last result, by the name of the run. */
  private static Map<String, String> states(RunsFolder runs) {
    Map<String, String> states = new HashMap<>();
    try {
      for (RecordedRun run : runs.runs()) {
        states.put(run.name(), run.state() + " " + run.changed());
      }
    } catch (IOException e) {
      // a file is being replaced or deleted; the next poll picks up the remaining runs
    }
    return states;
  }

  static List<String> changed(Map<String, String> before, Map<String, String> now) {
    return Stream.concat(before.keySet().stream(), now.keySet().stream())
        .distinct()
        .filter(name -> !Objects.equals(before.get(name), now.get(name)))
        .sorted()
        .toList();
  }
}
