package org.actornas.analysis.measure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ReportAdditions.Passage;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.analysis.evidence.StrategyRuns;
import org.actornas.protocol.status.Remedy;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;

/**
 * Produces warnings about problems that make a run's results unreliable: bad data, a model that
 * learned nothing, a policy that samples only one architecture, or a policy that still samples at
 * random.
 */
public final class Doubts {
  /** The warning about a search of enas-memory that was too short for its loss. */
  public static final String UNUSED_MEMORY =
      "the search never used its reconstruction loss, so it was plain enas. Search longer, or start a new search with memory-buffer.first-epoch = 0 and memory-buffer.reconstruct-from-epoch = 1.";

  /**
   * A controller is nearly untrained if its entropy exceeds this fraction of the maximum entropy.
   */
  static final double NEARLY_RANDOM = 0.98;

  /** The minimum number of candidates needed to diagnose a collapsed policy. */
  private static final int ENOUGH = 5;

  private Doubts() {}

  /** Returns the warnings for the first run of each seed. Warnings about the data come first. */
  static List<String> of(List<StrategyRuns> strategies) {
    return ofGroups(strategies.stream().map(StrategyRuns::seeds).toList());
  }

  /** Returns each kind of warning once for all strategies. */
  static List<String> merged(List<StrategyRuns> strategies) {
    return ofGroups(List.of(strategies.stream().flatMap(one -> one.seeds().stream()).toList()));
  }

  private static List<String> ofGroups(List<List<RunEvidence>> groups) {
    List<String> sentences = new ArrayList<>();
    groups.stream()
        .flatMap(List::stream)
        .flatMap(run -> Stream.ofNullable(run.additions().texts().get(Passage.DATA_DOUBT)))
        .distinct()
        .forEach(sentences::add);
    List<Function<RunEvidence, Optional<String>>> checks =
        List.of(
            Doubts::memory,
            Doubts::quality,
            Doubts::duplicates,
            Doubts::training,
            run -> replacements(run.trials(Phase.CONTROLLER)));
    for (List<RunEvidence> runs : groups) {
      checks.forEach(check -> once(runs, check).ifPresent(sentences::add));
    }
    return sentences;
  }

  /** Gives the warning of the first run that has one, and counts the other runs. */
  private static Optional<String> once(
      List<RunEvidence> runs, Function<RunEvidence, Optional<String>> check) {
    List<RunEvidence> doubted = runs.stream().filter(run -> check.apply(run).isPresent()).toList();
    String others = doubted.size() > 1 ? " (and %d more)".formatted(doubted.size() - 1) : "";
    return doubted.stream()
        .findFirst()
        .map(
            run ->
                "%s, seed %s%s: %s"
                    .formatted(
                        run.plainLabel(), run.seed(), others, check.apply(run).orElseThrow()));
  }

  /** Whether the shared weights of all seeds have learned enough to judge architectures. */
  static boolean canJudge(StrategyRuns strategy) {
    return strategy.seeds().stream().allMatch(run -> quality(run).isEmpty());
  }

  private static Optional<String> memory(RunEvidence run) {
    boolean isUnused =
        run.search().reconstruction().isPresent()
            && !run.epochs().isEmpty()
            && run.terms().space().maxEntropy() > 0
            && run.epochs().stream()
                .allMatch(epoch -> Double.isNaN(epoch.losses().reconstruction()));
    return isUnused ? Optional.of(UNUSED_MEMORY) : Optional.empty();
  }

  /** Says how many trials were not the strategy's own; empty if all were. */
  public static Optional<String> replacements(List<Trial> trials) {
    long count = trials.stream().filter(one -> one.origin().replacement()).count();
    return Optional.of(
            "the search chose %d of %d trials itself, because the strategy repeated its proposals (search.replacement)."
                .formatted(count, trials.size()))
        .filter(any -> count > 0);
  }

  private static Optional<String> duplicates(RunEvidence run) {
    return repetition(
            run.trials(Phase.DERIVATION).size(), run.candidates().size(), run.terms().noun())
        .filter(any -> !run.terms().space().hasFewArchitectures())
        // a few copies are usual, and change no verdict
        .filter(any -> run.candidates().size() < 0.8 * run.trials(Phase.DERIVATION).size());
  }

  private static Optional<String> quality(RunEvidence run) {
    return run.candidates().stream()
        .min(run.terms().objectives().bestFirst())
        .flatMap(best -> run.additions().doubt(run.value(best)));
  }

  /**
   * Describes the duplicates among the candidates. Returns empty if all candidates are distinct.
   *
   * @param sampled the number of candidates
   * @param distinct the number of distinct architectures among the candidates
   * @param noun the word for an architecture
   */
  public static Optional<String> repetition(int sampled, int distinct, String noun) {
    if (distinct == sampled) {
      return Optional.empty();
    }
    return Optional.of(
        distinct == 1 && sampled >= ENOUGH
            ? "all %s candidates are the same %s, so the policy has collapsed. %s"
                .formatted(sampled, noun, Remedy.COLLAPSED_POLICY.sentence())
            : "the %s candidates are %s distinct %s. Each %s counts once."
                .formatted(
                    sampled, distinct, distinct == 1 ? noun : SearchTerms.plural(noun), noun));
  }

  private static Optional<String> training(RunEvidence run) {
    return isNearlyUntrained(run)
        ? Optional.of(
            run.terms()
                    .say(
                        "the controller is nearly untrained: it still samples almost at random. So it has not learned enough to explain any difference from random {nouns}. ")
                + Remedy.SHORT_POLICY_TRAINING.sentence())
        : Optional.empty();
  }

  /** Whether a controller with a policy network still samples almost at random. */
  static boolean isNearlyUntrained(RunEvidence run) {
    if (!run.hasPolicy() || run.epochs().isEmpty() || run.candidates().isEmpty()) {
      return false;
    }
    return entropyShare(run) > NEARLY_RANDOM;
  }

  /** The entropy of the last epoch's samples, as a share of that of random ones. */
  static double entropyShare(RunEvidence run) {
    return run.epochs().getLast().meanEntropy() / run.terms().space().maxEntropy();
  }
}
