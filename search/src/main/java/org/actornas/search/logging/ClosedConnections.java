package org.actornas.search.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.List;

/**
 * Drops the warning that Akka logs for each connection that it closes when a node ends normally. A
 * crash can reset a connection too, but has its own event. Warnings about refused connections and
 * certificates stay in the log.
 */
final class ClosedConnections extends Filter<ILoggingEvent> {
  private static final List<String> CAUSES =
      List.of(
          "The connection has been aborted",
          "closed with error: Connection reset", // the node has ended with unread messages
          "The connection actor has terminated",
          "OutboundStreamStopQuarantinedSignal");

  @Override
  public FilterReply decide(ILoggingEvent event) {
    return event.getLoggerName().equals("akka.stream.Materializer")
            && CAUSES.stream().anyMatch(event.getFormattedMessage()::contains)
        ? FilterReply.DENY
        : FilterReply.NEUTRAL;
  }
}
