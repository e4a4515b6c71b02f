package org.actornas.deploy.terminal;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.trial.NumberText;
import org.actornas.runs.Summary;
import org.actornas.search.text.Printable;
import org.slf4j.event.KeyValuePair;
import org.slf4j.event.Level;

/** Turns the log's warnings, and the few other events that a user must see, into sentences. */
public final class LoggedDiagnostics extends AppenderBase<ILoggingEvent> {
  private static final int MOST_OF_A_KIND = 3;
  private static final Pattern KEY = Pattern.compile("\\{(\\w+)}");

  /** The result says these. */
  private static final Set<LogEvent> IN_RESULT =
      Set.of(LogEvent.RESULT_POOR, LogEvent.SEARCH_STOPPED, LogEvent.WINNER_MISSING);

  /** A warning without a sentence gets one from its name and its keys. */
  private static final Map<LogEvent, String> SENTENCES =
      Map.ofEntries(
          Map.entry(LogEvent.TEXT_READ, "{note}"),
          Map.entry(LogEvent.SEARCH_RESUMED, "the run continues from its last checkpoint"),
          Map.entry(
              LogEvent.WARM_STARTED,
              "the search has learned from {used} of the {results} trials in {history}"),
          Map.entry(LogEvent.MODEL_SET_ASIDE, "the earlier model has moved to {folder}: {reason}"),
          Map.entry(LogEvent.SETTING_DOUBTFUL, "{setting}: {reason}"),
          Map.entry(LogEvent.TEXT_DOUBTFUL, "{reason}"),
          Map.entry(LogEvent.WORDS_UNKNOWN, "{reason}"),
          Map.entry(
              LogEvent.EVALUATION_REPEATED,
              "trial {evaluation} has failed, and runs again. nas logs says why"),
          Map.entry(
              LogEvent.EVALUATION_FAILED, "trial {evaluation} with {choices} failed: {reason}"),
          Map.entry(
              LogEvent.STEP_DROPPED,
              "{dropped} of {minibatches} minibatches were skipped, because their loss or gradient was not finite"),
          Map.entry(
              LogEvent.CELLS_DIVERGED,
              "{infinite} of the {evaluations} trials of epoch {epoch} have no finite perplexity"),
          Map.entry(
              LogEvent.POLICY_COLLAPSED,
              "the policy has collapsed: it samples almost only one architecture. To prevent that, {remedy}"));

  private final Function<Diagnostic, Optional<Diagnostic>> wanted;
  private final Consumer<String> sink;
  private final List<Diagnostic> shown = new ArrayList<>();
  private final Set<String> reasons = new HashSet<>();
  private final Map<LogEvent, Integer> counts = new EnumMap<>(LogEvent.class);

  /**
   * @param wanted returns a diagnostic as it is to be shown, if at all
   */
  public LoggedDiagnostics(
      Function<Diagnostic, Optional<Diagnostic>> wanted, Consumer<String> sink) {
    this.wanted = wanted;
    this.sink = sink;
  }

  @Override
  protected void append(ILoggingEvent logged) {
    LogEvent event = LogEvent.named(logged.getMessage()).orElse(null);
    if (event == null
        || IN_RESULT.contains(event)
        || (event.level() != Level.WARN && !SENTENCES.containsKey(event))) {
      return;
    }
    Map<String, String> values = new LinkedHashMap<>();
    for (KeyValuePair pair :
        Objects.requireNonNullElse(logged.getKeyValuePairs(), List.<KeyValuePair>of())) {
      values.put(
          pair.key,
          pair.value instanceof Double number
              ? NumberText.fourDigits(number)
              : String.valueOf(pair.value).replaceAll("\\s*\\R\\s*", " "));
    }
    Diagnostic one =
        new Diagnostic(
            event.level() == Level.WARN ? Diagnostic.Severity.WARNING : Diagnostic.Severity.NOTE,
            event.label(),
            sentence(event, values));
    // A worker and the controller both log a failure, and a warning of numbers may come in each
    // epoch.
    String reason =
        switch (event) {
          case SETTING_DOUBTFUL -> one.text();
          case EVALUATION_REPEATED -> one.code();
          default -> one.isWarning() ? values.getOrDefault("reason", one.code()) : one.text();
        };
    Optional<Diagnostic> toShow = wanted.apply(one);
    if (toShow.isEmpty() || !reasons.add(reason)) {
      return;
    }
    int count = counts.merge(event, 1, Integer::sum);
    if (count <= MOST_OF_A_KIND || !one.isWarning() || event == LogEvent.SETTING_DOUBTFUL) {
      shown.add(one);
      sink.accept(Printable.of(toShow.get().line()));
    } else if (count == MOST_OF_A_KIND + 1) {
      sink.accept(Diagnostic.note("more-in-log", "nas logs has more warnings of this kind").line());
    }
  }

  private static String sentence(LogEvent event, Map<String, String> values) {
    String template = SENTENCES.get(event);
    if (template != null) {
      return KEY.matcher(template)
          .replaceAll(key -> Matcher.quoteReplacement(values.getOrDefault(key.group(1), "")));
    }
    StringJoiner details = new StringJoiner(", ", " (", ")").setEmptyValue("");
    StringJoiner texts = new StringJoiner("; ", ": ", "").setEmptyValue("");
    values.forEach(
        (key, value) -> {
          if (key.equals("reason") || key.equals("remedy")) {
            texts.add(value);
          } else {
            details.add(key.replace('_', ' ') + " " + value);
          }
        });
    return event.label().replace('-', ' ') + details + texts;
  }

  /** Replaces the warnings of a result that were shown on the way by one that points to them. */
  public synchronized Summary withoutShown(Summary summary) {
    List<Diagnostic> rest = new ArrayList<>(summary.diagnostics());
    rest.removeIf(one -> one.isWarning() && wasShown(one));
    int earlier = summary.diagnostics().size() - rest.size();
    if (earlier > 0) {
      rest.add(
          Diagnostic.warning(
              "shown-earlier",
              earlier == 1
                  ? "A warning from above applies to this result. nas show repeats it."
                  : "%d warnings from above apply to this result. nas show repeats them."
                      .formatted(earlier)));
    }
    return summary.with(rest);
  }

  private boolean wasShown(Diagnostic warning) {
    String text =
        warning.text().replaceAll("^First in trial \\d+: |\\.$", "").toLowerCase(Locale.ROOT);
    return shown.stream()
        .anyMatch(
            one ->
                one.code().equals(warning.code())
                    || one.text().toLowerCase(Locale.ROOT).contains(text));
  }
}
