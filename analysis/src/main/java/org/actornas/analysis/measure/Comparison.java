package org.actornas.analysis.measure;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.analysis.evidence.StrategyRuns;

/**
 * Compares one row of a report with another, seed by seed. The test is Wilcoxon's signed-rank test.
 *
 * @param seeds the seeds for which both rows have the criterion's number; at least one
 * @param pValue the two-sided p-value, corrected by Holm's method. It is NaN if the comparison is
 *     unfair, or if fewer than two seeds differ
 * @param family the number of comparisons that the p-value is corrected for
 */
public record Comparison(
    StrategyRuns row,
    StrategyRuns against,
    Criterion criterion,
    List<Seed> seeds,
    double pValue,
    int family) {
  /** The largest share of studies in which chance alone may decide any comparison of a family. */
  static final double LEVEL = 0.05;

  /** The keys that belong to a strategy, and those whose effect is checked by itself. */
  private static final String MAY_DIFFER =
      "(policy|memory-buffer|reconstruction|budget)\\..*|run\\.strategy-class"
          + "|search\\.(epochs|controller-steps|baseline-decay|final-selection|retrained-cells)";

  /** What a comparison shows about its row. */
  public enum Outcome {
    BETTER,
    WORSE,
    /** The runs show no difference, which does not prove that there is none. */
    NOT_SHOWN
  }

  /**
   * The numbers of both rows for one seed.
   *
   * @param unfair what only one of the two searches could use
   */
  public record Seed(double value, double other, Optional<String> unfair) {}

  /**
   * Compares each row with random search, and then with the rows that the user has named.
   *
   * @param against the names of rows, as in {@link StrategyRuns#isCalled}
   */
  static List<Comparison> of(
      List<StrategyRuns> rows, List<String> against, Criterion.Kind criterion) {
    List<Comparison> all =
        new ArrayList<>(family(rows, StrategyRuns::isRandom, criterion, List.of()));
    for (String name : against) {
      all.addAll(family(rows, row -> row.isCalled(name), criterion, all));
    }
    return List.copyOf(all);
  }

  /**
   * Compares each other row with the closest reference.
   *
   * @param earlier comparisons that are not made again, in either direction
   */
  private static List<Comparison> family(
      List<StrategyRuns> rows,
      Predicate<StrategyRuns> isReference,
      Criterion.Kind criterion,
      List<Comparison> earlier) {
    List<StrategyRuns> references = rows.stream().filter(isReference).toList();
    List<Comparison> single =
        rows.stream()
            .filter(isReference.negate())
            .flatMap(
                row ->
                    row.closest(references).stream().map(other -> untested(row, other, criterion)))
            .filter(one -> !one.seeds.isEmpty())
            .filter(one -> earlier.stream().noneMatch(other -> other.labels().equals(one.labels())))
            .toList();
    double[] pValues =
        RankTests.holm(single.stream().mapToDouble(Comparison::uncorrected).toArray());
    int tested = (int) Arrays.stream(pValues).filter(p -> !Double.isNaN(p)).count();
    return IntStream.range(0, single.size())
        .mapToObj(
            i -> single.get(i).with(pValues[i], Double.isNaN(pValues[i]) ? single.size() : tested))
        .toList();
  }

  private static Comparison untested(StrategyRuns row, StrategyRuns against, Criterion.Kind kind) {
    Criterion criterion =
        new Criterion(
            kind,
            BestSoFar.commonLength(
                Stream.concat(row.seeds().stream(), against.seeds().stream()).toList()));
    List<Seed> seeds = new ArrayList<>();
    for (RunEvidence run : row.seeds()) {
      against
          .withSeed(run.seed())
          .filter(other -> criterion.appliesTo(run) && criterion.appliesTo(other))
          .ifPresent(other -> seeds.add(seed(run, other, criterion)));
    }
    return new Comparison(row, against, criterion, List.copyOf(seeds), Double.NaN, 1);
  }

  private static Seed seed(RunEvidence run, RunEvidence other, Criterion criterion) {
    // the best trial is taken from the same number of trials, however long the searches were
    Optional<String> unfair =
        criterion.kind() == Criterion.Kind.BEST_TRIAL
            ? Optional.empty()
            : run.search().allowance().difference(other.search().allowance());
    return new Seed(
        criterion.of(run), criterion.of(other), unfair.or(() -> otherSettings(run, other)));
  }

  /** Names the settings that could make one of two different strategies look better. */
  private static Optional<String> otherSettings(RunEvidence run, RunEvidence other) {
    List<String> keys =
        run.search().variant().differences(other.search().variant()).stream()
            .filter(key -> !key.matches(MAY_DIFFER))
            .toList();
    return keys.isEmpty() || run.strategy().equals(other.strategy())
        ? Optional.empty()
        : Optional.of(String.join(", ", keys));
  }

  private Comparison with(double corrected, int among) {
    return new Comparison(row, against, criterion, seeds, corrected, among);
  }

  private Set<String> labels() {
    return Set.of(row.label(), against.label());
  }

  private double uncorrected() {
    return unfair().isPresent() || better() + worse() < 2
        ? Double.NaN
        : RankTests.wilcoxon(leads()).pValue();
  }

  /** By how much the row is better in each seed. */
  private double[] leads() {
    SearchTerms terms = row.terms();
    return seeds.stream()
        .mapToDouble(seed -> terms.cost(seed.other) - terms.cost(seed.value))
        .map(lead -> Double.isNaN(lead) ? 0 : lead) // neither run has a result
        .toArray();
  }

  /** What the searches of a seed differ in, if that makes the comparison unfair. */
  public Optional<String> unfair() {
    return seeds.stream().flatMap(seed -> seed.unfair.stream()).findFirst();
  }

  /** The number of seeds in which the row is better. */
  public int better() {
    return (int) Arrays.stream(leads()).filter(lead -> lead > 0).count();
  }

  /** The number of seeds in which the row is worse. */
  public int worse() {
    return (int) Arrays.stream(leads()).filter(lead -> lead < 0).count();
  }

  public int equal() {
    return seeds.size() - better() - worse();
  }

  /** The median over the seeds of one side. A run without a result ranks last. */
  public double median(ToDoubleFunction<Seed> side) {
    return Distribution.of(row.terms(), seeds.stream().mapToDouble(side).toArray())
        .map(Distribution::medianOfAll)
        .orElse(Double.NaN);
  }

  /** The matched-pairs rank-biserial correlation, which is 1 if the row is better in all seeds. */
  public double effect() {
    return RankTests.wilcoxon(leads()).effect();
  }

  public Outcome outcome() {
    if (Double.isNaN(pValue) || pValue > LEVEL) {
      return Outcome.NOT_SHOWN;
    }
    return effect() > 0 ? Outcome.BETTER : Outcome.WORSE;
  }

  /** The fewest seeds with which a row that wins them all reaches the level. */
  int seedsNeeded() {
    return (int) Math.ceil(Math.log(2 * family / LEVEL) / Math.log(2));
  }

  /** Finds the comparison of a row with random search. */
  public static Optional<Comparison> withRandom(
      List<Comparison> all, String label, Criterion.Kind kind) {
    return all.stream()
        .filter(
            one ->
                one.row.label().equals(label)
                    && !one.row.isRandom()
                    && one.against.isRandom()
                    && one.criterion.kind() == kind)
        .findFirst();
  }
}
