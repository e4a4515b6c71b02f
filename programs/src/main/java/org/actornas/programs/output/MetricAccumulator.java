package org.actornas.programs.output;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.programs.trial.EvaluationMethod;
import org.actornas.programs.trial.Scoring;
import org.actornas.programs.trial.TrialSettings;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.work.Report;

/**
 * Collects the numbers that one attempt reports over time, and makes its result. Each name counts
 * by its last value, or by its value at the best step.
 */
public final class MetricAccumulator {
  /** Limits the size of a report. Objectives and constraints are recorded beyond it. */
  private static final int MOST_NUMBERS = 100;

  private static final int MOST_QUOTED = 20;

  /** The numbers of one step, or of a result without a step. */
  private record Row(
      OptionalDouble step, Map<String, Double> numbers, Map<String, SourceLine> sources) {
    Row(OptionalDouble step) {
      this(step, new LinkedHashMap<>(), new HashMap<>());
    }
  }

  private final Scoring scoring;
  private final String source;
  private final EvaluationMethod.StepListener listener;
  private final Set<String> needed;
  private final Map<String, Double> latest = new LinkedHashMap<>();
  private final Map<String, SourceLine> latestSources = new HashMap<>();
  private final Set<String> seen = new LinkedHashSet<>();
  private final Set<String> changing = new HashSet<>();
  private Row current = new Row(OptionalDouble.empty());
  private StepOrder order;
  private Optional<Row> earlierBest = Optional.empty();
  private volatile boolean hasSteps;
  private volatile boolean hasHeadings;

  /** Whether the listener still waits for the result of the current step. */
  private boolean isPending;

  /**
   * @param source begins a message, such as {@code The program printed}
   */
  public MetricAccumulator(Scoring scoring, String source, EvaluationMethod.StepListener listener) {
    this.scoring = scoring;
    this.source = source;
    this.listener = listener;
    this.order = new StepOrder(scoring, listener);
    this.needed = scoring.wanted();
  }

  /** Adds numbers that were reported together. They need not be finite. */
  public synchronized void add(OptionalDouble step, Map<String, Double> numbers) {
    addPart(step, numbers, Map.of());
    finishStep();
  }

  /** Notes that the program has named a step, which finishes any other one. */
  synchronized void beginStep(OptionalDouble step) {
    hasHeadings = true;
    if (!step.equals(current.step())) {
      finishStep();
    }
  }

  /** The result so far, which needs only the first objective; empty without a step. */
  synchronized Optional<Report> lastStep() {
    return hasSteps ? Optional.of(report(counted(), List.of())) : Optional.empty();
  }

  synchronized void finishStep() {
    if (isPending) {
      isPending = false;
      needed.forEach(name -> source(name).ifPresent(line -> line.reportUnit(name, listener)));
      listener.reached((long) current.step().orElseThrow(), report(counted(), List.of()));
    }
  }

  /** Adds numbers that later ones may replace before their step is compared. */
  synchronized void addPart(
      OptionalDouble step, Map<String, Double> numbers, Map<String, SourceLine> sources) {
    if (!step.equals(current.step())) {
      finishStep();
    }
    mention(numbers.keySet());
    latestSources.putAll(sources);
    Map<String, Double> recorded = new LinkedHashMap<>();
    numbers.forEach(
        (name, value) -> {
          if (latest.size() < MOST_NUMBERS || latest.containsKey(name) || needed.contains(name)) {
            if (!latest.getOrDefault(name, value).equals(value)) {
              changing.add(name);
            }
            latest.put(name, value);
            recorded.put(name, value);
          }
        });
    boolean hasMain = numbers.containsKey(scoring.mainName(latest));
    if (step.isEmpty() && !hasMain) {
      recorded.forEach(current.numbers()::putIfAbsent);
      sources.forEach(current.sources()::putIfAbsent);
      return;
    }
    if (step.isEmpty() || !step.equals(current.step())) {
      earlierBest = best();
      current = new Row(step);
    }
    current.numbers().putAll(recorded);
    current.sources().putAll(sources);
    if (hasMain) {
      if (step.isPresent()) {
        hasSteps = true;
        order.measured(step.getAsDouble(), scoring.reward(numbers));
        isPending = true;
      } else {
        listener.printed(report(counted(), List.of()));
      }
    }
  }

  /** Notes names for the message about a missing number. The latest ones are the most helpful. */
  synchronized void mention(Set<String> names) {
    for (String name : names) {
      seen.remove(name);
      seen.add(name);
      if (seen.size() > MOST_QUOTED) {
        seen.remove(seen.iterator().next());
      }
    }
  }

  /** Lets no step so far be the best one. */
  synchronized void forgetSteps() {
    earlierBest = Optional.empty();
    current.numbers().clear();
    current.sources().clear();
    order = new StepOrder(scoring, listener);
    isPending = false;
  }

  boolean hasSteps() {
    return hasSteps;
  }

  private Optional<Row> best() {
    String main = scoring.mainName(latest);
    return Stream.concat(earlierBest.stream(), Stream.of(current))
        .filter(row -> Double.isFinite(row.numbers().getOrDefault(main, Double.NaN)))
        .min(
            Comparator.comparing((Row row) -> row.step().isEmpty())
                .thenComparingDouble(this::violation)
                .thenComparingDouble(row -> -scoring.reward(row.numbers())));
  }

  /** A step without the number of a constraint has its latest value, as in the result. */
  private double violation(Row row) {
    double sum = 0;
    for (Constraint constraint : scoring.objectives().constraints()) {
      Double last = latest.get(constraint.name());
      if (last != null) {
        sum += constraint.violation(row.numbers().getOrDefault(constraint.name(), last));
      }
    }
    return sum;
  }

  synchronized Map<String, Double> counted() {
    Map<String, Double> numbers = new LinkedHashMap<>(latest);
    if (scoring.score() == TrialSettings.Score.BEST) {
      best().ifPresent(row -> numbers.putAll(row.numbers()));
    }
    return numbers;
  }

  /** The line of the value that counts. */
  synchronized Optional<SourceLine> source(String name) {
    return best()
        .filter(row -> scoring.score() == TrialSettings.Score.BEST)
        .map(row -> row.sources().get(name))
        .or(() -> Optional.ofNullable(latestSources.get(name)));
  }

  private synchronized Set<String> seen() {
    return new LinkedHashSet<>(seen);
  }

  /** Returns the result. It is a failure unless each objective and constraint is finite. */
  public synchronized Report result() {
    return report(counted(), scoring.names());
  }

  /** Returns the result, with the numbers of another tally where this one has none. */
  synchronized Report result(MetricAccumulator fallback) {
    Map<String, Double> numbers = counted();
    fallback.counted().forEach(numbers::putIfAbsent);
    seen.addAll(fallback.seen());
    return report(numbers, scoring.names());
  }

  synchronized boolean changes(String name) {
    return changing.contains(name);
  }

  /** Whether one stream has the steps, and the other one the values of the main objective. */
  synchronized boolean hasStepsApart(MetricAccumulator stderr) {
    MetricAccumulator main = withMain(stderr);
    return !main.hasHeadings
        && (hasHeadings || stderr.hasHeadings)
        && scoring.mainNames().stream().anyMatch(main::changes);
  }

  MetricAccumulator withMain(MetricAccumulator stderr) {
    return latest.containsKey(scoring.mainName(latest)) ? this : stderr;
  }

  /** Whether the last value came with a step, and the steps have started again before. */
  synchronized boolean endsInRepeatedSteps() {
    return order.hasRestarted() && current.step().isPresent();
  }

  private Report report(Map<String, Double> numbers, List<String> required) {
    String main = scoring.mainName(numbers);
    for (String name : Stream.concat(Stream.of(main), required.stream()).toList()) {
      Double value = numbers.get(name);
      if (value == null) {
        return Report.failed(
            "%s no number %s%s"
                .formatted(
                    source,
                    quoted(name.equals(main) ? scoring.mainNames() : List.of(name), " or "),
                    seen.isEmpty()
                        ? ". Expected a result like {\"%s\": 0.5}".formatted(name)
                        : ", but " + quoted(seen, ", ")));
      }
      if (!Double.isFinite(value)) {
        return Report.failed(
                "%s the %s %s, which is not a finite number".formatted(source, name, value))
            .asInvalid();
      }
    }
    return Report.of(
        scoring.reward(numbers),
        Report.NamedNumber.all(numbers).stream()
            .filter(one -> Double.isFinite(one.value()) && !one.name().equals(Scoring.REWARD))
            .toList());
  }

  private static String quoted(Collection<String> names, String separator) {
    return names.stream()
        .map(name -> "\"%.60s\"".formatted(name.replaceAll("\\p{Cc}", " ")))
        .collect(Collectors.joining(separator));
  }
}
