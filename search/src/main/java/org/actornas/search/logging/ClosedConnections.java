package org.actornas.search.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

/**
 * Drops the warning that Akka logs for each connection that it closes when a node ends normally.
 * Warnings about refused connections and failed handshakes stay in the log.
 */
final class ClosedConnections extends Filter<ILoggingEvent> {
  @Override
  public FilterReply decide(ILoggingEvent event) {
    return event.getLoggerName().equals("akka.stream.Materializer")
            && event.getFormattedMessage().endsWith("The connection has been aborted")
        ? FilterReply.DENY
        : FilterReply.NEUTRAL;
  }
}
