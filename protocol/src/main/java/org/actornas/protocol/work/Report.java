package org.actornas.protocol.work;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of evaluating an architecture, by a user's program or with shared weights.
 *
 * @param reward the reward, or NaN if the program failed. Higher is better
 * @param numbers any other results, by name
 * @param failure why the program failed, and where its output is; empty if it succeeded
 * @param stopped whether the program was stopped early, because other architectures had better
 *     rewards
 * @param promotions the number of {@linkplain Rungs rungs} that the program has passed
 * @param course empty unless a program or a Java method has given the report
 * @param cause empty unless the failure has one of these causes
 * @param facts empty unless it is about a finalist of a supernet
 */
public record Report(
    double reward,
    List<NamedNumber> numbers,
    String failure,
    boolean stopped,
    int promotions,
    Optional<Course> course,
    Optional<FailureCause> cause,
    Optional<TrainingFacts> facts) {
  /**
   * Orders reports from worst to best: the failed ones, then those that were stopped early, then
   * the complete ones. An early reward can be compared only with rewards at the same rung.
   */
  public static final Comparator<Report> WORST_FIRST =
      Comparator.comparingInt(Report::progress)
          .thenComparingDouble(report -> report.hasFailed() ? 0 : report.reward());

  public Report {
    numbers = List.copyOf(numbers);
  }

  public Report(
      double reward, List<NamedNumber> numbers, String failure, boolean stopped, int promotions) {
    this(
        reward,
        numbers,
        failure,
        stopped,
        promotions,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns a copy of this report in which the numbers that are facts have become its facts. */
  public Report withFactsApart() {
    List<NamedNumber> plain =
        numbers.stream().filter(one -> !TrainingFacts.NAMES.contains(one.name())).toList();
    return plain.size() == numbers.size()
        ? this
        : withNumbers(plain).with(TrainingFacts.among(this));
  }

  public Report with(TrainingFacts known) {
    return new Report(
        reward, numbers, failure, stopped, promotions, course, cause, Optional.of(known));
  }

  public TrainingFacts training() {
    return facts.orElse(TrainingFacts.UNKNOWN);
  }

  /** The report of a program that was not stopped. */
  public Report(double reward, List<NamedNumber> numbers, String failure) {
    this(reward, numbers, failure, false, 0);
  }

  /** Returns a copy of this report, marked as stopped early. */
  public Report asLast() {
    return new Report(reward, numbers, failure, true, promotions, course, cause, facts);
  }

  /** Returns a copy of this report with the given number of passed rungs. */
  public Report promoted(int rungs) {
    return new Report(reward, numbers, failure, stopped, rungs, course, cause, facts);
  }

  /** Returns a copy of this report with another reward. */
  public Report rewarded(double other) {
    return new Report(other, numbers, failure, stopped, promotions, course, cause, facts);
  }

  public Report withNumbers(List<NamedNumber> others) {
    return new Report(reward, others, failure, stopped, promotions, course, cause, facts);
  }

  public Report with(Course taken) {
    return new Report(
        reward, numbers, failure, stopped, promotions, Optional.of(taken), cause, facts);
  }

  /** Returns a copy of this failure with a time limit as its cause. */
  public Report timedOut(Duration limit) {
    Optional<FailureCause> late = Optional.of(new FailureCause.TimedOut(limit));
    return new Report(reward, numbers, failure, stopped, promotions, course, late, facts);
  }

  /** Returns a copy of this failure with an invalid combination of choices as its cause. */
  public Report asInvalid() {
    Optional<FailureCause> invalid = Optional.of(new FailureCause.Invalid());
    return new Report(reward, numbers, failure, stopped, promotions, course, invalid, facts);
  }

  /** Whether the failure is the program's verdict on the choices. */
  public boolean isInvalid() {
    return cause.orElse(null) instanceof FailureCause.Invalid;
  }

  /** Returns this report as that of a program which has ended normally. */
  public Report ofNormalEnd() {
    Optional<FailureCause> lack = Optional.of(new FailureCause.NoResult());
    return hasMalfunctioned()
        ? new Report(reward, numbers, failure, stopped, promotions, course, lack, facts)
        : this;
  }

  /** Whether the program has ended normally, but without its numbers. */
  public boolean lacksResult() {
    return cause.orElse(null) instanceof FailureCause.NoResult;
  }

  /** Returns a failure with this report's course that ends the search. */
  public Report rejected(String reason) {
    Optional<FailureCause> rejected = Optional.of(new FailureCause.Rejected());
    return new Report(Double.NaN, List.of(), reason, false, promotions, course, rejected, facts);
  }

  /** Whether the failure ends the search. */
  public boolean endsSearch() {
    return cause.orElse(null) instanceof FailureCause.Rejected;
  }

  /** Whether another attempt or another node may succeed. */
  public boolean isWorthRepeating() {
    return hasMalfunctioned() && !lacksResult() && !endsSearch();
  }

  /** Whether the program itself has failed. */
  public boolean hasMalfunctioned() {
    return hasFailed() && !isInvalid();
  }

  public Remarks remarks() {
    return course.map(Course::remarks).orElse(Remarks.NONE);
  }

  /** Returns a copy of this report with another sentence about its failure. */
  public Report explained(String text) {
    return new Report(reward, numbers, text, stopped, promotions, course, cause, facts);
  }

  /** The course, unless it is {@linkplain Course#untimed untimed}. */
  public Optional<Course> timing() {
    return course.filter(one -> one.startMillis() != 0);
  }

  /** The version of the user's code that gave this report; empty if it is unknown. */
  public String code() {
    return course.map(Course::code).orElse("");
  }

  /** The time limit that has ended the evaluation; empty if none has. */
  public Optional<Duration> timeout() {
    return cause.orElse(null) instanceof FailureCause.TimedOut late
        ? Optional.of(late.limit())
        : Optional.empty();
  }

  /** The report of an evaluation that succeeded. */
  public static Report of(double reward, List<NamedNumber> numbers) {
    return new Report(reward, numbers, "");
  }

  /** The report of a program that failed. */
  public static Report failed(String failure) {
    return new Report(Double.NaN, List.of(), failure);
  }

  /** The report of a trial that ends the search before it runs. */
  public static Report rejection(String reason) {
    return failed(reason).rejected(reason);
  }

  public boolean hasFailed() {
    return Double.isNaN(reward);
  }

  /** Whether the program ran to its end and gave a reward. */
  public boolean isComplete() {
    return !hasFailed() && !stopped;
  }

  /** Whether the program was stopped early with a finite reward. */
  public boolean isPartial() {
    return !hasFailed() && stopped;
  }

  /**
   * How far the program got: -1 if it failed, the number of passed rungs if it was stopped early,
   * and {@link Integer#MAX_VALUE} if it is complete.
   */
  public int progress() {
    return hasFailed() ? -1 : stopped ? promotions : Integer.MAX_VALUE;
  }

  /**
   * Combines the reports on one architecture. Only those that got furthest count, by the means of
   * their rewards and numbers.
   *
   * @param repeats at least one report
   */
  public static Report mean(List<Report> repeats) {
    Report best = Collections.max(repeats, WORST_FIRST);
    if (repeats.size() == 1) { // the usual case, for each trial of a ranking
      return new Report(best.reward, best.numbers, best.failure, best.stopped, best.promotions);
    }
    List<Report> counted =
        repeats.stream().filter(one -> one.progress() == best.progress()).toList();
    Map<String, List<Double>> numbers =
        counted.stream()
            .flatMap(one -> one.numbers.stream())
            .collect(
                groupingBy(
                    NamedNumber::name, LinkedHashMap::new, mapping(NamedNumber::value, toList())));
    return new Report(
        average(counted.stream().map(Report::reward).toList()),
        numbers.entrySet().stream()
            .map(number -> new NamedNumber(number.getKey(), average(number.getValue())))
            .toList(),
        best.failure,
        best.stopped,
        best.promotions);
  }

  /**
   * The mean of equal values is exactly this value, and the mean of huge ones does not overflow.
   */
  private static double average(List<Double> values) {
    return values.stream().allMatch(values.get(0)::equals)
        ? values.get(0)
        : values.stream().mapToDouble(value -> value / values.size()).sum();
  }

  public record NamedNumber(String name, double value) {
    /** The entries of a map, in its order. */
    public static List<NamedNumber> all(Map<String, ? extends Number> numbers) {
      return numbers.entrySet().stream()
          .map(number -> new NamedNumber(number.getKey(), number.getValue().doubleValue()))
          .toList();
    }

    /** The value with a name; NaN if there is none. */
    public static double find(List<NamedNumber> numbers, String name) {
      for (NamedNumber number : numbers) {
        if (number.name.equals(name)) {
          return number.value;
        }
      }
      return Double.NaN;
    }
  }

  /** One of the numbers; NaN if the report lacks it. */
  public double number(String name) {
    return NamedNumber.find(numbers, name);
  }

  /** The reported numbers, keyed by name, in their original order. */
  public Map<String, Double> numbersByName() {
    Map<String, Double> named = new LinkedHashMap<>();
    numbers.forEach(number -> named.put(number.name(), number.value()));
    return named;
  }
}
