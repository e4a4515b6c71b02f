package org.actornas.analysis.measure;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.analysis.evidence.StrategyRuns;
import org.actornas.analysis.measure.ControllerState.Conditioning;

/**
 * The short form of the verdict, without statistics.
 *
 * @param summary the overall conclusion
 * @param strategies the answers, with one entry per trained strategy
 */
public record Answers(String summary, List<OfStrategy> strategies) {

  /** An answer to a question about a strategy. */
  public enum Answer {
    YES,
    NO,
    /** The runs do not answer the question. */
    UNKNOWN
  }

  /**
   * The answers for one strategy.
   *
   * @param seeds the number of different seeds
   * @param betterShared whether the strategy's architectures are better than random ones, under
   *     shared weights. A strategy can achieve that by repeating itself, so a yes needs one from
   *     scratch too
   * @param betterFromScratch whether the strategy's architectures are better than random ones,
   *     after training from scratch
   * @param remembers whether the controller's decisions depend on its earlier choices
   */
  public record OfStrategy(
      String label, int seeds, Answer betterShared, Answer betterFromScratch, Answer remembers) {}

  static Answers of(
      List<StrategyRuns> strategies,
      List<Comparison> comparisons,
      Function<RunEvidence, ControllerState> finalState) {
    List<OfStrategy> answers = new ArrayList<>();
    List<String> winners = new ArrayList<>();
    for (StrategyRuns strategy : strategies.stream().filter(one -> !one.isRandom()).toList()) {
      Answer shared = better(comparisons, strategy, Criterion.Kind.SHARED_WEIGHTS);
      Answer fromScratch = better(comparisons, strategy, Criterion.Kind.RETRAINED);
      answers.add(
          new OfStrategy(
              strategy.label(),
              strategy.seeds().size(),
              shared == Answer.YES && fromScratch != Answer.YES ? Answer.UNKNOWN : shared,
              fromScratch,
              remembers(strategy, finalState)));
      if (fromScratch == Answer.YES) {
        winners.add(strategy.plainLabel());
      }
    }
    return new Answers(summary(strategies, winners), List.copyOf(answers));
  }

  private static Answer better(
      List<Comparison> comparisons, StrategyRuns strategy, Criterion.Kind kind) {
    return switch (Comparison.withRandom(comparisons, strategy.label(), kind)
        .map(Comparison::outcome)
        .orElse(Comparison.Outcome.NOT_SHOWN)) {
      case BETTER -> Answer.YES;
      case WORSE -> Answer.NO;
      case NOT_SHOWN -> Answer.UNKNOWN;
    };
  }

  private static Answer remembers(
      StrategyRuns strategy, Function<RunEvidence, ControllerState> finalState) {
    List<Answer> found =
        strategy.seeds().stream()
            .map(run -> remembers(finalState.apply(run).conditioning()))
            .distinct()
            .toList();
    return !strategy.hasPolicy() || found.size() != 1 || isNearlyUntrained(strategy)
        ? Answer.UNKNOWN
        : found.get(0);
  }

  private static Answer remembers(Conditioning conditioning) {
    return switch (conditioning) {
      case EARLIER_CHOICES -> Answer.YES;
      case NOTHING, STATE_ONLY -> Answer.NO;
      case UNKNOWN -> Answer.UNKNOWN;
    };
  }

  private static boolean isNearlyUntrained(StrategyRuns strategy) {
    return strategy.seeds().stream().anyMatch(Doubts::isNearlyUntrained);
  }

  private static String summary(List<StrategyRuns> strategies, List<String> winners) {
    SearchTerms terms = strategies.get(0).terms();
    if (strategies.stream().allMatch(StrategyRuns::isRandom)) {
      return terms.say("All runs sampled {nouns} at random, so there is no controller to judge.");
    }
    if (strategies.stream().noneMatch(StrategyRuns::isRandom)) {
      return terms.say(
          "Whether the search finds better {nouns} than random sampling is unknown, because there is no random run to compare with.");
    }
    return winners.isEmpty()
        ? terms.say("No strategy is shown to find better {nouns} than random search.")
        : terms.say(
            "The chosen {nouns} of %s are better than those of random search, after {training}.",
            String.join(" and ", winners));
  }
}
