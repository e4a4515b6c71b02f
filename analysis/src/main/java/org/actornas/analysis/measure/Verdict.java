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
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.analysis.evidence.StrategyRuns;
import org.actornas.analysis.measure.BeatsRandom.Outcome;
import org.actornas.analysis.measure.BeatsRandom.Seed;
import org.actornas.analysis.measure.BeatsRandom.Subject;
import org.actornas.analysis.measure.ControllerState.Conditioning;

/** States in plain sentences whether the controllers learned anything, with supporting numbers. */
final class Verdict {
  private Verdict() {}

  /**
   * Returns the conclusions about all strategies, in order of importance.
   *
   * @param finalState a function that returns the measures of a run's final controller
   */
  static List<String> of(
      List<StrategyRuns> strategies, Function<RunEvidence, ControllerState> finalState) {
    List<StrategyRuns> trained =
        strategies.stream().filter(strategy -> !strategy.isRandom()).toList();
    List<RunEvidence> random = StrategyRuns.random(strategies);
    List<BeatsRandom> comparisons =
        Stream.of(Subject.values())
            .flatMap(subject -> trained.stream().map(s -> BeatsRandom.of(subject, s, random)))
            .toList();
    SearchTerms terms = strategies.get(0).terms();
    List<String> sentences = new ArrayList<>();
    comparisons.forEach(comparison -> sentences.add(sentence(comparison)));
    if (comparisons.stream()
        .anyMatch(c -> c.subject() == Subject.SHARED_WEIGHTS && !c.seeds().isEmpty())) {
      sentences.add(
          terms.say(
              "{Objective} under shared weights judges a controller together with the weights that it"
                  + " trained. Only {training} judges the {nouns} alone."));
    }
    if (trained.isEmpty()) {
      sentences.add("There is no run of a strategy that learns to compare with random.");
    }
    strategies.forEach(strategy -> sentences.addAll(repeatedSeeds(strategy)));
    for (StrategyRuns strategy : trained.stream().filter(StrategyRuns::hasPolicy).toList()) {
      List<ControllerState> states =
          strategy.seeds().stream()
              .filter(run -> !Doubts.isNearlyUntrained(run))
              .map(finalState)
              .toList();
      if (!states.isEmpty()) {
        sentences.add(conditioning(terms, strategy.label(), states));
      }
    }
    return sentences;
  }

  static String sentence(BeatsRandom comparison) {
    List<Seed> seeds = comparison.seeds();
    if (seeds.isEmpty()) {
      return "It is not known whether %s beats random %s: %s."
          .formatted(comparison.label(), comparison.subjectWords(), comparison.missing());
    }
    return (seeds.size() == 1 ? oneSeed(comparison, seeds.get(0)) : severalSeeds(comparison))
        + (comparison.equalBudget()
            ? ""
            : " The budgets were not equal: the runs differ in their number of epochs.");
  }

  private static String claim(BeatsRandom comparison) {
    String claim =
        switch (comparison.outcome()) {
          case BETTER -> "{nouns} of %s have a {better} {objective} than random {nouns} %s";
          case WORSE -> "{nouns} of %s have a {worse} {objective} than random {nouns} %s";
          case NOT_SHOWN -> "no difference is shown between {nouns} of %s and random {nouns} %s";
        };
    return comparison.terms().say(claim, comparison.label(), comparison.subjectWords());
  }

  private static String oneSeed(BeatsRandom comparison, Seed seed) {
    SearchTerms terms = comparison.terms();
    Distribution trained = seed.trained();
    Distribution random = seed.random();
    boolean allEqual =
        trained.notFinite() + random.notFinite() == 0
            && Math.min(trained.min(), random.min()) == Math.max(trained.max(), random.max());
    String result =
        allEqual
            ? terms.say(
                "all {nouns} of %s and all random {nouns} have the {objective} %s %s",
                comparison.label(),
                terms.objective().text(trained.min()),
                comparison.subjectWords())
            : "%s (medians %s and %s, sample sizes %s and %s, Mann-Whitney %s, Cliff's delta %s)"
                .formatted(
                    claim(comparison),
                    terms.objective().text(trained.medianOfAll()),
                    terms.objective().text(random.medianOfAll()),
                    trained.count(),
                    random.count(),
                    pValue(seed.test().pValue()),
                    twoDecimals(seed.test().cliffsDelta()));
    return terms.say(
        "Seed %s: %s. One seed does not show that another run would give the same result, because the {nouns} of a run share a controller and its weights.",
        seed.seed(), result);
  }

  private static String severalSeeds(BeatsRandom comparison) {
    List<Seed> seeds = comparison.seeds();
    SearchTerms terms = comparison.terms();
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
    return terms.say(
        "%s%s (medians, averaged over seeds, %s and %s; largest Mann-Whitney %s; Cliff's delta %s; %s {nouns} per seed and strategy%s). %s",
        claim.substring(0, 1).toUpperCase(Locale.ROOT) + claim.substring(1),
        agreement,
        terms.objective().text(mean(seeds, seed -> seed.trained().medianOfAll())),
        terms.objective().text(mean(seeds, seed -> seed.random().medianOfAll())),
        pValue(seeds.stream().mapToDouble(seed -> seed.test().pValue()).max().orElseThrow()),
        range(seeds, seed -> seed.test().cliffsDelta(), Verdict::twoDecimals),
        range(sides, Distribution::n, n -> Integer.toString((int) n)),
        notFinite == 0 ? "" : terms.say("; %d {nouns} are infinite and rank last", notFinite),
        signTest(terms, seeds));
  }

  private static String signTest(SearchTerms terms, List<Seed> seeds) {
    int different = (int) count(seeds, seed -> !seed.hasEqualMedians());
    int better = (int) count(seeds, seed -> seed.hasBetterMedian(terms));
    if (different == 0) {
      return "The medians are equal in all seeds.";
    }
    double smallest = RankTests.signTest(different, different);
    return terms.say(
        "The median is {better} in %d of %d independent seeds (sign test %s).%s",
        better,
        different,
        pValue(RankTests.signTest(different, better)),
        smallest > BeatsRandom.SIGNIFICANT
            ? " With so few seeds the test gives %s at best, so it cannot show a difference."
                .formatted(pValue(smallest))
            : "");
  }

  private static List<String> repeatedSeeds(StrategyRuns strategy) {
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

  private static String conditioning(
      SearchTerms terms, String label, List<ControllerState> states) {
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
                  terms.say(
                      "there are too few distinct {nouns} or finite numbers to say whether the controller's decisions depend on its earlier choices");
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

  private static String twoDecimals(double value) {
    return String.format(Locale.ROOT, "%.2f", value);
  }

  static String pValue(double p) {
    return p < 0.001 ? "p < 0.001" : String.format(Locale.ROOT, "p = %.3f", p);
  }
}
