package org.actornas.search.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxy;
import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.actornas.protocol.trial.NumberText;
import org.actornas.search.text.FailureText;
import org.actornas.search.text.Style;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.KeyValuePair;

/**
 * Formats log events for the console: {@code 14:03:59 worker-joined worker=1 device=cpu}.
 * Exceptions appear without their stack trace, which is in the log file.
 */
public final class ConsoleLine {
  private static final MathContext DIGITS = new MathContext(5);
  private static final double LARGE = 1e7;
  private static final double SMALL = 1e-4;
  private static final String CORE = "core";

  private final DateTimeFormatter time;
  private final Style style;

  public ConsoleLine(Style style, ZoneId zone) {
    this.style = style;
    this.time = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(zone);
  }

  String of(ILoggingEvent event) {
    StringBuilder line =
        begun(event.getInstant(), event.getLevel().toString(), event.getFormattedMessage());
    if (RunLogging.isOfOneSearch(event)) {
      line.append(" run=").append(RunLogging.runOf(event));
    }
    List<KeyValuePair> pairs = event.getKeyValuePairs();
    if (pairs != null) {
      for (KeyValuePair pair : pairs) {
        line.append(' ').append(pair.key).append('=').append(value(pair.value));
      }
    }
    IThrowableProxy failure = event.getThrowableProxy();
    if (failure != null) {
      line.append(" error=\"").append(text(failure)).append('"');
    }
    return line.toString();
  }

  /**
   * Formats a log file line, omitting the keys common to all lines.
   *
   * @param isOfOneSearch whether the lines around it are of the same search, but of several nodes
   */
  public String of(JsonNode event, boolean isOfOneSearch) {
    StringBuilder line =
        begun(
            Instant.parse(event.path("time").asText()),
            event.path("level").asText(),
            event.path("event").asText(event.path("message").asText()));
    boolean isOfCore = event.path("role").asText().equals(CORE);
    if (isOfOneSearch && !isOfCore && !event.has("worker")) {
      line.append(" node=").append(value(event.path("node").asText()));
    } else if (!isOfOneSearch && isOfCore && !event.has("search")) {
      String run = event.path("run").asText(); // a core node can lead several searches
      line.append(run.isEmpty() ? "" : " run=" + run);
    }
    event
        .properties()
        .forEach(
            field -> {
              if (!JsonLines.RESERVED.contains(field.getKey())) {
                JsonNode value = field.getValue();
                line.append(' ')
                    .append(field.getKey())
                    .append('=')
                    .append(value(value.isDouble() ? value.doubleValue() : value.asText()));
              }
            });
    event
        .path("error")
        .asText()
        .lines()
        .findFirst()
        .ifPresent(error -> line.append(" error=\"").append(oneLine(error)).append('"'));
    return line.toString();
  }

  private StringBuilder begun(Instant when, String level, String message) {
    StringBuilder line = new StringBuilder(time.format(when)).append(' ');
    if (level.equalsIgnoreCase("error")) {
      line.append(style.error("error")).append(' ');
    } else if (level.equalsIgnoreCase("warn")) {
      line.append(style.warning("warn")).append(' ');
    }
    return line.append(oneLine(message));
  }

  private static String value(@Nullable Object value) {
    if (value instanceof Float || value instanceof Double) {
      return rounded(((Number) value).doubleValue());
    }
    String text = oneLine(String.valueOf(value));
    return text.isEmpty() || text.contains(" ") ? '"' + text + '"' : text;
  }

  /** Rounds to five significant digits; very large and very small numbers have an exponent. */
  private static String rounded(double value) {
    double size = Math.abs(value);
    if (Double.isNaN(value)) {
      return "NaN";
    }
    if (size >= LARGE || (size > 0 && size < SMALL)) {
      return NumberText.scientific(value);
    }
    return new BigDecimal(value).round(DIGITS).stripTrailingZeros().toPlainString();
  }

  private static String text(IThrowableProxy failure) {
    if (failure instanceof ThrowableProxy here) {
      return FailureText.of(here.getThrowable());
    }
    return failure.getMessage() == null ? failure.getClassName() : oneLine(failure.getMessage());
  }

  private static String oneLine(String text) {
    // replaces control characters, which could change the terminal's state
    return text.replaceAll("\\s*\\R\\s*", " ").replaceAll("\\p{Cntrl}", "?").strip();
  }
}
