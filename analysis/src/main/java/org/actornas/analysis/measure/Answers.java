package org.actornas.analysis.measure;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.StrategyRuns;
import org.actornas.analysis.measure.BeatsRandom.Subject;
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
   * @param betterShared whether the strategy's cells are better than random cells, under shared
   *     weights
   * @param betterFromScratch whether the strategy's cells are better than random cells, after
   *     training from scratch
   * @param remembers whether the controller's decisions depend on its earlier choices
   */
  public record OfStrategy(
      String label, int seeds, Answer betterShared, Answer betterFromScratch, Answer remembers) {}

  static Answers of(
      List<StrategyRuns<RunEvidence>> strategies,
      Function<RunEvidence, ControllerState> finalState) {
    List<RunEvidence> random = StrategyRuns.random(strategies);
    List<OfStrategy> answers =
        strategies.stream()
            .filter(strategy -> !strategy.isRandom())
            .map(
                strategy ->
                    new OfStrategy(
                        strategy.label(),
                        strategy.seeds().size(),
                        better(Subject.SHARED_WEIGHTS, strategy, random),
                        better(Subject.FROM_SCRATCH, strategy, random),
                        remembers(strategy, finalState)))
            .toList();
    return new Answers(summary(answers, random.isEmpty()), answers);
  }

  private static Answer better(
      Subject subject, StrategyRuns<RunEvidence> strategy, List<RunEvidence> random) {
    BeatsRandom comparison = BeatsRandom.of(subject, strategy, random);
    if (comparison.seeds().isEmpty() || isNearlyUntrained(strategy)) {
      return Answer.UNKNOWN;
    }
    return switch (comparison.outcome()) {
      case BETTER -> Answer.YES;
      case WORSE -> Answer.NO;
      case NOT_SHOWN -> Answer.UNKNOWN;
    };
  }

  private static Answer remembers(
      StrategyRuns<RunEvidence> strategy, Function<RunEvidence, ControllerState> finalState) {
    List<Conditioning> found =
        strategy.seeds().stream()
            .map(run -> finalState.apply(run).conditioning())
            .distinct()
            .toList();
    if (!strategy.hasPolicy() || found.size() != 1 || isNearlyUntrained(strategy)) {
      return Answer.UNKNOWN;
    }
    return switch (found.get(0)) {
      case EARLIER_CHOICES -> Answer.YES;
      case NOTHING, STATE_ONLY -> Answer.NO;
      case UNKNOWN -> Answer.UNKNOWN;
    };
  }

  private static boolean isNearlyUntrained(StrategyRuns<RunEvidence> strategy) {
    return strategy.seeds().stream().anyMatch(Doubts::isNearlyUntrained);
  }

  private static String summary(List<OfStrategy> answers, boolean noRandom) {
    if (answers.isEmpty()) {
      return "All runs sampled cells at random, so there is no controller to judge.";
    }
    if (noRandom) {
      return "Whether the controller finds better cells than random sampling is unknown, because there is no random run to compare with.";
    }
    String fromScratch = labels(answers, answer -> answer.betterFromScratch() == Answer.YES);
    String doubt =
        answers.stream().allMatch(answer -> answer.seeds() == 1)
            ? " One seed does not show that another run would give the same result."
            : "";
    if (!fromScratch.isEmpty()) {
      return "Cells of %s are better than random ones.%s".formatted(fromScratch, doubt);
    }
    String shared = labels(answers, answer -> answer.betterShared() == Answer.YES);
    return shared.isEmpty()
        ? "No controller is shown to find better cells than random sampling."
        : "Cells of %s are better than random ones under the weights of their own search, but this is not shown after training from scratch.%s"
            .formatted(shared, doubt);
  }

  private static String labels(List<OfStrategy> answers, Predicate<OfStrategy> condition) {
    return answers.stream().filter(condition).map(OfStrategy::label).collect(joining(" and "));
  }
}
