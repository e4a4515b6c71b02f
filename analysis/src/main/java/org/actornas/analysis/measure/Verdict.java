package org.actornas.analysis.measure;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.analysis.evidence.StrategyRuns;
import org.actornas.analysis.measure.ControllerState.Conditioning;

/** States the results of a study in plain sentences, with supporting numbers. */
final class Verdict {
  private Verdict() {}

  /** Returns the conclusions from the comparisons, in order of importance. */
  static List<String> of(List<StrategyRuns> strategies, List<Comparison> comparisons) {
    SearchTerms terms = strategies.get(0).terms();
    List<String> sentences = new ArrayList<>();
    List<Comparison> deciding =
        comparisons.stream().filter(one -> one.criterion().decides()).toList();
    deciding.forEach(comparison -> sentences.add(sentence(comparison)));
    sentences.addAll(undecided(strategies, deciding));
    List<Comparison> shared =
        comparisons.stream().filter(one -> !one.criterion().decides()).toList();
    // the report's table has those with other rows too
    shared.stream()
        .filter(one -> deciding.isEmpty() || one.against().isRandom())
        .forEach(comparison -> sentences.add(sentence(comparison)));
    if (!shared.isEmpty()) {
      sentences.add(
          terms.say(
              "Shared weights favour the {nouns} that their search has repeated, good or not. So only {training} decides whether a strategy is better."));
    }
    sentences.addAll(caveats(strategies, comparisons));
    return sentences;
  }

  /** Says which rows lack the seeds or the runs for a verdict. */
  static List<String> undecided(List<StrategyRuns> strategies, List<Comparison> deciding) {
    return Stream.concat(tooFewSeeds(deciding).stream(), missing(strategies, deciding).stream())
        .toList();
  }

  /** Names the unfair comparisons, and the runs that do not count. */
  static List<String> caveats(List<StrategyRuns> strategies, List<Comparison> comparisons) {
    List<String> sentences = new ArrayList<>();
    comparisons.stream().flatMap(one -> caveat(one).stream()).distinct().forEach(sentences::add);
    strategies.forEach(strategy -> sentences.addAll(repeatedSeeds(strategy)));
    return sentences;
  }

  /**
   * Says of each trained controller whether it remembers its choices.
   *
   * @param finalState a function that returns the measures of a run's final controller
   */
  static List<String> ofControllers(
      List<StrategyRuns> strategies, Function<RunEvidence, ControllerState> finalState) {
    List<String> sentences = new ArrayList<>();
    for (StrategyRuns strategy : strategies.stream().filter(StrategyRuns::hasPolicy).toList()) {
      List<ControllerState> states =
          strategy.seeds().stream()
              .filter(run -> !Doubts.isNearlyUntrained(run))
              .map(finalState)
              .toList();
      if (!states.isEmpty()) {
        sentences.add(conditioning(strategy.terms(), strategy.plainLabel(), states));
      }
    }
    return sentences;
  }

  private static String sentence(Comparison comparison) {
    SearchTerms terms = comparison.row().terms();
    String subject =
        "%s, %s"
            .formatted(
                SearchTerms.capitalized(comparison.criterion().occasion(terms)),
                comparison.criterion().number(terms, comparison.row().plainLabel()));
    String value = number(terms, comparison.median(Comparison.Seed::value));
    String other = number(terms, comparison.median(Comparison.Seed::other));
    if (comparison.seeds().size() == 1) {
      return "%s was %s, and that of %s %s."
          .formatted(subject, value, name(comparison.against()), other);
    }
    return terms.say(
        "%s was {better} than that of %s in %d of %d seeds, equal in %d, and {worse} in %d (medians %s and %s%s).%s",
        subject,
        name(comparison.against()),
        comparison.better(),
        comparison.seeds().size(),
        comparison.equal(),
        comparison.worse(),
        value,
        other,
        test(comparison),
        conclusion(comparison));
  }

  static String number(SearchTerms terms, double value) {
    return Double.isFinite(value) ? terms.objective().text(value) : "not finite";
  }

  private static String name(StrategyRuns row) {
    return row.label().equals("random") ? "random search" : row.plainLabel();
  }

  private static String test(Comparison comparison) {
    if (Double.isNaN(comparison.pValue()) || !comparison.criterion().decides()) {
      return "";
    }
    return "; Wilcoxon test "
        + pValue(comparison.pValue())
        + (comparison.family() == 1
            ? ""
            : ", corrected for %d comparisons".formatted(comparison.family()));
  }

  private static String conclusion(Comparison comparison) {
    if (!comparison.criterion().decides()
        || comparison.unfair().isPresent()
        || lacksSeeds(comparison)) {
      return "";
    }
    return switch (comparison.outcome()) {
      case BETTER -> " So it is better.";
      case WORSE -> " So it is worse.";
      case NOT_SHOWN -> " That may be chance.";
    };
  }

  static boolean lacksSeeds(Comparison comparison) {
    return comparison.outcome() == Comparison.Outcome.NOT_SHOWN
        && comparison.unfair().isEmpty()
        && comparison.better() + comparison.worse() < comparison.seedsNeeded();
  }

  private static Optional<String> tooFewSeeds(List<Comparison> comparisons) {
    List<Comparison> open = comparisons.stream().filter(Verdict::lacksSeeds).toList();
    List<String> rows =
        open.stream()
            .map(
                one ->
                    one.row().plainLabel()
                        + (one.against().isRandom() ? "" : " against " + name(one.against())))
            .distinct()
            .toList();
    String untied = open.stream().anyMatch(one -> one.equal() > 0) ? " without a tie" : "";
    return open.stream()
        .map(Comparison::seedsNeeded)
        .max(Integer::compare)
        .map(
            needed ->
                "There are too few seeds for a verdict on %s. The test needs at least %d%s; add them with nas study --run-id NAME --seeds."
                    .formatted(String.join(", ", rows), needed, untied));
  }

  /** Says which rows have no deciding comparison with random search, and why. */
  private static List<String> missing(List<StrategyRuns> strategies, List<Comparison> deciding) {
    List<StrategyRuns> random = strategies.stream().filter(StrategyRuns::isRandom).toList();
    Map<String, List<String>> byReason = new LinkedHashMap<>();
    for (StrategyRuns row : strategies) {
      if (!row.isRandom()
          && deciding.stream()
              .noneMatch(
                  one -> one.row().label().equals(row.label()) && one.against().isRandom())) {
        String reason =
            row.closest(random).isEmpty()
                ? "no random run has the same seed. nas study --strategies random makes such runs"
                : "the searches have not both retrained their chosen {noun}. nas study does so, unless study.retrained-cells is 0";
        byReason.computeIfAbsent(reason, any -> new ArrayList<>()).add(row.plainLabel());
      }
    }
    SearchTerms terms = strategies.get(0).terms();
    return byReason.entrySet().stream()
        .map(
            same ->
                terms.say(
                    "It is not known whether %s finds better {nouns} than random search%s, because %s.",
                    String.join(" or ", same.getValue()),
                    terms.objectives().comparesAllTrials() ? "" : terms.say(" after {training}"),
                    terms.say(same.getKey())))
        .toList();
  }

  private static Optional<String> caveat(Comparison comparison) {
    return comparison
        .unfair()
        .map(
            reason ->
                "There is no verdict on %s and %s, because they differ in %s."
                    .formatted(comparison.row().plainLabel(), name(comparison.against()), reason));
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
                          .formatted(strategy.plainLabel(), runs, first.seed(), first.id()));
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
            : ControllerVerdict.memory(terms, states.get(0));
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

  private static String small(double value) {
    if (Double.isNaN(value)) {
      return "unknown";
    }
    boolean tooSmall = value != 0 && Math.abs(value) < 5e-5;
    return String.format(Locale.ROOT, tooSmall ? "%.1e" : "%.4f", value);
  }

  static String pValue(double p) {
    return p < 0.001 ? "p < 0.001" : String.format(Locale.ROOT, "p = %.3f", p);
  }
}
