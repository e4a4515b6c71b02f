package org.actornas.search.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Prints application events at or above a given level, and errors from libraries. Akka's warnings
 * are omitted, because the application logs its own events for the same problems.
 */
final class ConsoleAppender extends AppenderBase<ILoggingEvent> {
  private final ConsoleLine form;
  private final Level least;
  private final Set<String> shownElsewhere;
  private final Consumer<String> sink;

  /** The task and the reason of each worker's last failure in this process. */
  private final Map<String, List<String>> failures = new HashMap<>();

  ConsoleAppender(
      ConsoleLine form, Level least, Set<String> shownElsewhere, Consumer<String> sink) {
    this.form = form;
    this.least = least;
    this.shownElsewhere = shownElsewhere;
    this.sink = sink;
  }

  @Override
  protected void append(ILoggingEvent event) {
    Level wanted = RunLogging.isOwn(event) ? least : Level.ERROR;
    if (event.getLevel().isGreaterOrEqual(wanted)
        && !shownElsewhere.contains(event.getMessage())
        && !isFailureOfActor(event)
        && !repeatsFailure(event)) {
      sink.accept(form.of(event));
    }
  }

  /**
   * Whether the event is Akka's report of an actor failure. Akka logs such reports through the
   * actor's logger, so they look like application events. The console omits them, because a
   * separate event explains the failure.
   */
  private static boolean isFailureOfActor(ILoggingEvent event) {
    return RunLogging.isOwn(event)
        && event.getThrowableProxy() != null
        && !JsonLines.isInCatalogue(event);
  }

  /** Whether the console has shown this failure. Worker and controller both log each attempt. */
  private boolean repeatsFailure(ILoggingEvent event) {
    boolean isFailure = "worker-failed".equals(event.getMessage());
    if (!isFailure && !"lease-lost".equals(event.getMessage())) {
      return false;
    }
    String worker = value(event, "worker");
    List<String> failure = List.of(value(event, "task"), value(event, "reason"));
    return failure.equals(isFailure ? failures.put(worker, failure) : failures.get(worker));
  }

  private static String value(ILoggingEvent event, String key) {
    return RunLogging.values(event, key).findFirst().orElse("");
  }
}
