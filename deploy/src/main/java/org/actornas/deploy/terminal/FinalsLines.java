package org.actornas.deploy.terminal;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.trial.Objective;
import org.actornas.runs.Presentation;
import org.actornas.runs.ProblemDefinition;
import org.actornas.search.text.Printable;

/** Tells the progress of the finals in words, in place of their log events. */
public final class FinalsLines extends AppenderBase<ILoggingEvent> {

  /** The events that these lines replace. */
  public static final Set<String> EVENTS =
      Set.of(LogEvent.FINALIST_TRAINED.label(), LogEvent.FINALIST_DIVERGED.label());

  private final Objective objective;
  private final Presentation presentation;
  private final Consumer<String> sink;
  private final boolean hasTime;
  private String heading = "";

  public FinalsLines(ProblemDefinition problem, Consumer<String> sink) {
    this.objective = problem.objectives().main();
    this.presentation = problem.presentation();
    this.sink = sink;
    this.hasTime = !problem.schedule().budget().time().isZero();
  }

  @Override
  protected void append(ILoggingEvent event) {
    if (!LogEvent.FINALIST_TRAINED.label().equals(event.getMessage())) {
      return;
    }
    long goal = number(event, "round_minibatches").longValue();
    boolean followsTime = hasTime && number(event, "round").equals(number(event, "rounds"));
    boolean isContest = number(event, "rounds").intValue() > 1;
    String round =
        String.format(
            Locale.ROOT,
            "%s%s",
            isContest
                ? "Finals, round %s of %s: %s"
                    .formatted(
                        number(event, "round"), number(event, "rounds"), presentation.training())
                : SearchTerms.capitalized(presentation.training()),
            // such a goal changes with each lease
            followsTime ? "" : String.format(Locale.ROOT, ", up to minibatch %,d", goal));
    if (!round.equals(heading)) {
      heading = round;
      sink.accept(round);
    }
    long candidate = number(event, "candidate").longValue();
    long done = number(event, "minibatches").longValue();
    sink.accept(
        String.format(
            Locale.ROOT,
            "  %-14s %s%s",
            candidate < 0
                ? "baseline model"
                : (isContest ? "finalist " : "model ") + text(event, "finalist").orElseThrow(),
            result(number(event, "perplexity").doubleValue(), done, goal, followsTime),
            text(event, "settings")
                .map(settings -> "  (" + inNotation(event, settings) + ")")
                .orElse("")));
  }

  /** Rewrites the decisions with which the settings of a finalist begin. */
  private String inNotation(ILoggingEvent event, String settings) {
    Function<Architecture, String> notation = presentation.notation().orElse(Architecture::text);
    return text(event, "architecture")
        .map(
            decisions ->
                notation.apply(Architecture.parse(decisions))
                    + settings.substring(decisions.length()))
        .orElse(settings);
  }

  private static Optional<String> text(ILoggingEvent event, String key) {
    return event.getKeyValuePairs().stream()
        .filter(pair -> pair.key.equals(key))
        .map(pair -> pair.value.toString())
        .findAny();
  }

  /** Only the value at the end of a round counts. Before that, it may be an old validation. */
  private String result(double value, long done, long goal, boolean followsTime) {
    if (!Double.isFinite(value)) {
      return "diverged or failed; it may start again at a lower learning rate";
    }
    // the share of a goal that grows could go backwards
    return (followsTime
            ? String.format(Locale.ROOT, "minibatch %,d", done)
            : String.format(Locale.ROOT, "%3d %%", 100 * done / goal))
        + (done == goal ? "  " + Printable.of(objective.name()) + " " + objective.text(value) : "");
  }

  /** Looks a value up by its position, because the objective's key has the objective's name. */
  static Number number(ILoggingEvent event, String key) {
    return (Number)
        event.getKeyValuePairs().get(LogEvent.FINALIST_TRAINED.keys().indexOf(key)).value;
  }
}
