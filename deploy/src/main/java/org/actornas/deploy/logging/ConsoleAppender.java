package org.actornas.deploy.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Shows the program's events at or above a given level. For libraries, shows only errors. Akka's
 * warnings, for example about an unreachable node, are not needed: the program logs its own event
 * about each such problem.
 */
final class ConsoleAppender extends AppenderBase<ILoggingEvent> {
  private final ConsoleLine form;
  private final Level least;
  private final Set<String> shownElsewhere;
  private final Consumer<String> sink;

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
        && !isFailureOfActor(event)) {
      sink.accept(form.of(event));
    }
  }

  /**
   * Whether Akka logged the failure of an actor with that actor's logger. The console leaves this
   * line out, because the program's own event explains the failure.
   */
  private static boolean isFailureOfActor(ILoggingEvent event) {
    return RunLogging.isOwn(event)
        && event.getThrowableProxy() != null
        && !JsonLines.isInCatalogue(event);
  }
}
