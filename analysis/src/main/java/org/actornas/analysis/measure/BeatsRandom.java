package org.actornas.analysis.measure;

import java.util.List;
import java.util.Optional;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.analysis.evidence.StrategyRuns;
import org.actornas.analysis.measure.RankTests.MannWhitney;

/**
 * Tests whether a trained strategy beats random search. Each seed is tested separately.
 *
 * <p>For a single seed, the Mann-Whitney test shows only whether two sets of candidates differ. The
 * candidates of a run share a controller and its weights, so they are not independent evidence
 * about the strategy. A strategy is therefore called better only if it is better in every seed.
 *
 * @param label the trained strategy
 * @param seeds the comparison for each seed. A seed is included only if both strategies have a
 *     candidate with a finite value
 * @param missing the reason why there is nothing to compare, if {@code seeds} is empty
 * @param equalBudget whether the runs of each seed have the same number of epochs
 */
record BeatsRandom(
    SearchTerms terms,
    String label,
    Subject subject,
    List<Seed> seeds,
    String missing,
    boolean equalBudget) {
  static final double SIGNIFICANT = 0.05;

  enum Subject {
    SHARED_WEIGHTS("under the shared weights of their own runs"),
    FROM_SCRATCH("after {training}");

    private final String words;

    Subject(String words) {
      this.words = words;
    }

    private double[] values(RunEvidence run) {
      return run.values(this == SHARED_WEIGHTS ? run.candidates() : run.retrained());
    }
  }

  String subjectWords() {
    return terms.say(subject.words);
  }

  enum Outcome {
    BETTER,
    WORSE,
    /** The data show no difference, which does not prove that there is none. */
    NOT_SHOWN
  }

  /** The comparison for one seed. */
  record Seed(long seed, Distribution trained, Distribution random, MannWhitney test) {

    Outcome outcome() {
      if (test.pValue() > SIGNIFICANT) {
        return Outcome.NOT_SHOWN;
      }
      return test.cliffsDelta() > 0 ? Outcome.BETTER : Outcome.WORSE;
    }

    boolean hasBetterMedian(SearchTerms terms) {
      return terms.cost(trained.medianOfAll()) < terms.cost(random.medianOfAll());
    }

    boolean hasEqualMedians() {
      return trained.medianOfAll() == random.medianOfAll();
    }
  }

  private record Pair(RunEvidence trained, RunEvidence random) {}

  static BeatsRandom of(Subject subject, StrategyRuns trained, List<RunEvidence> random) {
    List<Pair> pairs =
        trained.seeds().stream()
            .flatMap(run -> run.closest(random).stream().map(other -> new Pair(run, other)))
            .toList();
    String missing =
        pairs.isEmpty()
            ? "no random run has the same seed"
            : subject == Subject.FROM_SCRATCH
                ? "there is no seed for which both strategies have {nouns} retrained outside the finals, as in nas study"
                : "there is no seed for which both strategies have {nouns} with a finite {objective}";
    return new BeatsRandom(
        trained.terms(),
        trained.label(),
        subject,
        pairs.stream().flatMap(pair -> compare(subject, pair).stream()).toList(),
        trained.terms().say(missing),
        pairs.stream()
            .allMatch(pair -> pair.trained.epochs().size() == pair.random.epochs().size()));
  }

  private static Optional<Seed> compare(Subject subject, Pair pair) {
    SearchTerms terms = pair.trained.terms();
    double[] trained = subject.values(pair.trained);
    double[] random = subject.values(pair.random);
    return Distribution.of(terms, trained)
        .flatMap(
            ours ->
                Distribution.of(terms, random)
                    .map(
                        theirs ->
                            new Seed(
                                pair.trained.seed(),
                                ours,
                                theirs,
                                RankTests.mannWhitney(terms.costs(trained), terms.costs(random)))));
  }

  /** Returns the outcome that all seeds share, or {@link Outcome#NOT_SHOWN} if they disagree. */
  Outcome outcome() {
    List<Outcome> outcomes = seeds.stream().map(Seed::outcome).distinct().toList();
    return outcomes.size() == 1 ? outcomes.get(0) : Outcome.NOT_SHOWN;
  }
}
