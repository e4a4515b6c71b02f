package org.actornas.analysis.measure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ReportAdditions.Passage;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.analysis.evidence.StrategyRuns;
import org.actornas.protocol.status.Remedy;
import org.actornas.protocol.trial.Phase;

/**
 * Produces warnings about problems that make a run's results unreliable: bad data, a model that
 * learned nothing, a policy that samples only one architecture, or a policy that still samples at
 * random.
 */
public final class Doubts {
  /**
   * A controller is nearly untrained if its entropy exceeds this fraction of the maximum entropy.
   */
  private static final double NEARLY_RANDOM = 0.98;

  /** The minimum number of candidates needed to diagnose a collapsed policy. */
  private static final int ENOUGH = 5;

  private Doubts() {}

  /** Returns the warnings for the first run of each seed. Warnings about the data come first. */
  static List<String> of(List<StrategyRuns> strategies) {
    List<String> sentences = new ArrayList<>();
    List<RunEvidence> runs =
        strategies.stream().flatMap(strategy -> strategy.seeds().stream()).toList();
    runs.stream()
        .flatMap(run -> Stream.ofNullable(run.additions().texts().get(Passage.DATA_DOUBT)))
        .distinct()
        .forEach(sentences::add);
    for (RunEvidence run : runs) {
      Stream.of(
              quality(run),
              repetition(
                      run.trials(Phase.DERIVATION).size(),
                      run.candidates().size(),
                      run.terms().noun())
                  .filter(any -> run.terms().space().maxEntropy() > 0),
              training(run))
          .flatMap(Optional::stream)
          .map(doubt -> "%s, seed %s: %s".formatted(run.label(), run.seed(), doubt))
          .forEach(sentences::add);
    }
    return sentences;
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
    double entropy = run.epochs().get(run.epochs().size() - 1).meanEntropy();
    return entropy > NEARLY_RANDOM * run.terms().space().maxEntropy();
  }
}
