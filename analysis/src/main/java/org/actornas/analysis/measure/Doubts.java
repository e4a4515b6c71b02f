package org.actornas.analysis.measure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.Candidate;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.StrategyRuns;
import org.actornas.protocol.status.NumberText;
import org.actornas.protocol.status.Quality;
import org.actornas.protocol.status.Remedy;

/**
 * Produces warnings about problems that make a run's results unreliable: a language model that
 * learned nothing, a policy that samples only one cell, or a policy that still samples at random.
 */
final class Doubts {
  /**
   * A controller is nearly untrained if its entropy exceeds this fraction of the maximum entropy.
   */
  private static final double NEARLY_RANDOM = 0.98;

  private Doubts() {}

  /** Returns the warnings for the first run of each seed. Warnings about the corpus come first. */
  static List<String> of(List<StrategyRuns<RunEvidence>> strategies) {
    List<String> sentences = new ArrayList<>();
    List<RunEvidence> runs =
        strategies.stream().flatMap(strategy -> strategy.seeds().stream()).toList();
    runs.stream()
        .flatMap(run -> run.corpus().unknownWords().warning().stream())
        .distinct()
        .forEach(sentences::add);
    for (RunEvidence run : runs) {
      Stream.of(quality(run), repetition(run), training(run))
          .flatMap(Optional::stream)
          .map(doubt -> "%s, seed %s: %s".formatted(run.label(), run.seed(), doubt))
          .forEach(sentences::add);
    }
    return sentences;
  }

  private static Optional<String> quality(RunEvidence run) {
    return run.candidates().stream()
        .min(Comparator.comparingDouble(Candidate::perplexity))
        .flatMap(
            best ->
                Quality.of(best.perplexity(), run.unigramPerplexity(), run.corpus().vocabulary())
                    .doubt(NumberText.perplexity(best.perplexity())));
  }

  private static Optional<String> repetition(RunEvidence run) {
    return Candidate.repetition(
        run.candidates().stream().mapToInt(Candidate::times).sum(), run.candidates().size());
  }

  private static Optional<String> training(RunEvidence run) {
    return isNearlyUntrained(run)
        ? Optional.of(
            "the controller is nearly untrained: it still samples almost at random. So it has not learned enough to explain any difference from random cells. "
                + Remedy.SHORT_POLICY_TRAINING.sentence())
        : Optional.empty();
  }

  /** Whether a controller with a policy network still samples almost at random. */
  static boolean isNearlyUntrained(RunEvidence run) {
    if (!run.hasPolicy() || run.epochs().isEmpty() || run.candidates().isEmpty()) {
      return false;
    }
    double entropy = run.epochs().get(run.epochs().size() - 1).meanEntropy();
    return entropy > NEARLY_RANDOM * run.space().maxEntropy();
  }
}
