package org.actornas.analysis.measure;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.StrategyRuns;
import org.actornas.analysis.measure.BeatsRandom.Outcome;
import org.actornas.analysis.measure.BeatsRandom.Seed;
import org.actornas.analysis.measure.BeatsRandom.Subject;
import org.actornas.analysis.measure.ControllerState.Conditioning;
import org.actornas.protocol.status.NumberText;

/** States in plain sentences whether the controllers learned anything, with supporting numbers. */
final class Verdict {
  private Verdict() {}

  /**
   * Returns the conclusions about all strategies, in order of importance.
   *
   * @param finalState a function that returns the measures of a run's final controller
   */
  static List<String> of(
      List<StrategyRuns<RunEvidence>> strategies,
      Function<RunEvidence, ControllerState> finalState) {
    List<StrategyRuns<RunEvidence>> trained =
        strategies.stream().filter(strategy -> !strategy.isRandom()).toList();
    List<RunEvidence> random = StrategyRuns.random(strategies);
    List<BeatsRandom> comparisons =
        Stream.of(Subject.values())
            .flatMap(subject -> trained.stream().map(s -> BeatsRandom.of(subject, s, random)))
            .toList();
    List<String> sentences = new ArrayList<>();
    comparisons.forEach(comparison -> sentences.add(sentence(comparison)));
    if (comparisons.stream()
        .anyMatch(c -> c.subject() == Subject.SHARED_WEIGHTS && !c.seeds().isEmpty())) {
      sentences.add(
          "Perplexity under shared weights judges a controller together with the weights that it"
              + " trained. Only training from scratch judges the cells alone.");
    }
    if (trained.isEmpty()) {
      sentences.add("There is no run of a strategy that learns to compare with random.");
    }
    strategies.forEach(strategy -> sentences.addAll(repeatedSeeds(strategy)));
    for (StrategyRuns<RunEvidence> strategy :
        trained.stream().filter(StrategyRuns::hasPolicy).toList()) {
      List<ControllerState> states =
          strategy.seeds().stream()
              .filter(run -> !Doubts.isNearlyUntrained(run))
              .map(finalState)
              .toList();
      if (!states.isEmpty()) {
        sentences.add(conditioning(strategy.label(), states));
      }
    }
    return sentences;
  }

  static String sentence(BeatsRandom comparison) {
    List<Seed> seeds = comparison.seeds();
    if (seeds.isEmpty()) {
      return "It is not known whether %s beats random %s: %s."
          .formatted(comparison.label(), comparison.subject().words(), comparison.missing());
    }
    return (seeds.size() == 1 ? oneSeed(comparison, seeds.get(0)) : severalSeeds(comparison))
        + (comparison.equalBudget()
            ? ""
            : " The budgets were not equal: the runs differ in their number of epochs.");
  }

  private static String claim(BeatsRandom comparison) {
    String claim =
        switch (comparison.outcome()) {
          case BETTER -> "cells of %s have a lower perplexity than random cells %s";
          case WORSE -> "cells of %s have a higher perplexity than random cells %s";
          case NOT_SHOWN -> "no difference is shown between cells of %s and random cells %s";
        };
    return claim.formatted(comparison.label(), comparison.subject().words());
  }

  private static String oneSeed(BeatsRandom comparison, Seed seed) {
    Distribution trained = seed.trained();
    Distribution random = seed.random();
    boolean allEqual =
        trained.notFinite() + random.notFinite() == 0
            && Math.min(trained.min(), random.min()) == Math.max(trained.max(), random.max());
    String result =
        allEqual
            ? "all cells of %s and all random cells have the perplexity %s %s"
                .formatted(
                    comparison.label(), perplexity(trained.min()), comparison.subject().words())
            : "%s (medians %s and %s, sample sizes %s and %s, Mann-Whitney %s, Cliff's delta %s)"
                .formatted(
                    claim(comparison),
                    perplexity(trained.medianOfAll()),
                    perplexity(random.medianOfAll()),
                    trained.count(),
                    random.count(),
                    pValue(seed.test().pValue()),
                    twoDecimals(seed.test().cliffsDelta()));
    return "Seed %s: %s. One seed does not show that another run would give the same result, because the cells of a run share a controller and its weights."
        .formatted(seed.seed(), result);
  }

  private static String severalSeeds(BeatsRandom comparison) {
    List<Seed> seeds = comparison.seeds();
    String claim = claim(comparison);
    String agreement =
        comparison.outcome() == Outcome.NOT_SHOWN
            ? ": better in %d, worse in %d, neither in %d of %d seeds"
                .formatted(
                    count(seeds, seed -> seed.outcome() == Outcome.BETTER),
                    count(seeds, seed -> seed.outcome() == Outcome.WORSE),
                    count(seeds, seed -> seed.outcome() == Outcome.NOT_SHOWN),
                    seeds.size())
            : " in each of %d seeds".formatted(seeds.size());
    List<Distribution> sides =
        seeds.stream().flatMap(seed -> Stream.of(seed.trained(), seed.random())).toList();
    int notFinite = sides.stream().mapToInt(Distribution::notFinite).sum();
    return "%s%s (medians, averaged over seeds, %s and %s; largest Mann-Whitney %s; Cliff's delta %s; %s cells per seed and strategy%s). %s"
        .formatted(
            claim.substring(0, 1).toUpperCase(Locale.ROOT) + claim.substring(1),
            agreement,
            perplexity(mean(seeds, seed -> seed.trained().medianOfAll())),
            perplexity(mean(seeds, seed -> seed.random().medianOfAll())),
            pValue(seeds.stream().mapToDouble(seed -> seed.test().pValue()).max().orElseThrow()),
            range(seeds, seed -> seed.test().cliffsDelta(), Verdict::twoDecimals),
            range(sides, Distribution::n, n -> Integer.toString((int) n)),
            notFinite == 0 ? "" : "; %d cells are infinite and rank last".formatted(notFinite),
            signTest(seeds));
  }

  private static String signTest(List<Seed> seeds) {
    int different = (int) count(seeds, seed -> !seed.hasEqualMedians());
    int lower = (int) count(seeds, Seed::hasLowerMedian);
    if (different == 0) {
      return "The medians are equal in all seeds.";
    }
    return "The median is lower in %d of %d independent seeds (%s"
        .formatted(lower, different, signTest(different, lower));
  }

  /**
   * Formats the result of a sign test. The text closes a parenthesis that the caller has opened.
   */
  private static String signTest(int trials, int successes) {
    double smallest = RankTests.signTest(trials, trials);
    return "sign test %s).%s"
        .formatted(
            pValue(RankTests.signTest(trials, successes)),
            smallest > BeatsRandom.SIGNIFICANT
                ? " With so few seeds the test gives %s at best, so it cannot show a difference."
                    .formatted(pValue(smallest))
                : "");
  }

  private static List<String> repeatedSeeds(StrategyRuns<RunEvidence> strategy) {
    return strategy.seeds().stream()
        .flatMap(
            first -> {
              long runs = count(strategy.runs(), run -> run.seed() == first.seed());
              return runs == 1
                  ? Stream.of()
                  : Stream.of(
                      "%s has %d runs with seed %d, which are not independent. Only the first, %s, counts in means, spreads and tests."
                          .formatted(strategy.label(), runs, first.seed(), first.id()));
            })
        .toList();
  }

  private static String conditioning(String label, List<ControllerState> states) {
    String result =
        states.size() > 1
            ? "the controller's decisions depend on its earlier choices in %d of %d seeds, only its state does in %d, and neither does in %d"
                .formatted(
                    count(states, state -> state.conditioning() == Conditioning.EARLIER_CHOICES),
                    states.size(),
                    count(states, state -> state.conditioning() == Conditioning.STATE_ONLY),
                    count(states, state -> state.conditioning() == Conditioning.NOTHING))
            : switch (states.get(0).conditioning()) {
              case NOTHING ->
                  "neither the controller's decisions nor its state depend on its earlier choices";
              case STATE_ONLY ->
                  "the controller's state depends on its earlier choices, but its decisions hardly do";
              case EARLIER_CHOICES -> "the controller's decisions depend on its earlier choices";
              case UNKNOWN ->
                  "there are too few distinct cells or finite numbers to say whether the controller's decisions depend on its earlier choices";
            };
    return "%s: %s (collapse index %s, dependence %s)."
        .formatted(
            label,
            result,
            small(mean(states, ControllerState::index)),
            small(mean(states, ControllerState::dependence)));
  }

  private static <T> long count(List<T> items, Predicate<T> condition) {
    return items.stream().filter(condition).count();
  }

  /** Returns the mean, ignoring NaN. */
  private static <T> double mean(List<T> items, ToDoubleFunction<T> value) {
    return items.stream()
        .mapToDouble(value)
        .filter(number -> !Double.isNaN(number))
        .average()
        .orElse(Double.NaN);
  }

  private static <T> String range(
      List<T> items, ToDoubleFunction<T> value, DoubleFunction<String> form) {
    String lowest = form.apply(items.stream().mapToDouble(value).min().orElseThrow());
    String highest = form.apply(items.stream().mapToDouble(value).max().orElseThrow());
    return lowest.equals(highest) ? lowest : lowest + " to " + highest;
  }

  private static String small(double value) {
    if (Double.isNaN(value)) {
      return "unknown";
    }
    boolean tooSmall = value != 0 && Math.abs(value) < 5e-5;
    return String.format(Locale.ROOT, tooSmall ? "%.1e" : "%.4f", value);
  }

  private static String perplexity(double value) {
    return NumberText.perplexity(value);
  }

  private static String twoDecimals(double value) {
    return String.format(Locale.ROOT, "%.2f", value);
  }

  static String pValue(double p) {
    return p < 0.001 ? "p < 0.001" : String.format(Locale.ROOT, "p = %.3f", p);
  }
}
