package org.actornas.deploy.terminal;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.Candidate;
import org.actornas.analysis.evidence.CorpusEvidence;
import org.actornas.controller.search.EvaluatedArchitecture;
import org.actornas.controller.search.Phase;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.status.NumberText;
import org.actornas.protocol.status.Quality;
import org.actornas.protocol.work.Report;

/**
 * The result of a search. A perplexity that was not measured is NaN.
 *
 * @param best the best architecture; empty if none was evaluated
 * @param ranked the top architectures without duplicates, best first. The list is empty unless a
 *     program evaluates the architectures
 * @param samples the statistics of the cells that were sampled at the end. If a program evaluates
 *     the architectures, the statistics cover all of them
 * @param corpus the corpus details; empty if a program evaluates the architectures
 * @param files the main output files, keyed by label, in display order
 */
public record Summary(
    Run run,
    Optional<EvaluatedArchitecture> best,
    List<Ranked> ranked,
    Samples samples,
    Optional<CorpusEvidence> corpus,
    Cost cost,
    Map<String, Path> files) {

  /**
   * The work and the time that a search took.
   *
   * @param tokens the number of training and evaluation tokens processed
   * @param phases the time of each phase, in display order. The sum is the duration of the search
   */
  public record Cost(long tokens, Map<ShownPhase, Duration> phases) {
    public Cost {
      phases = Collections.unmodifiableMap(new LinkedHashMap<>(phases));
    }
  }

  /**
   * The key in {@code files} for the drawing of the best cell. Only searches for cells produce this
   * file.
   */
  public static final String CELL_PICTURE = "best cell";

  /**
   * The identity and completion state of a run.
   *
   * @param strategy the name of the strategy, as in the configuration
   * @param epochs the number of finished epochs
   * @param complete true if the search ran to its end; false if it was stopped
   */
  public record Run(
      String id, String strategy, long seed, int epochs, boolean complete, Path folder) {}

  /**
   * An architecture that a program has evaluated.
   *
   * @param choices the choices keyed by decision name
   */
  public record Ranked(Map<String, Object> choices, Report report) {
    public Ranked {
      choices = Collections.unmodifiableMap(new LinkedHashMap<>(choices));
    }
  }

  /**
   * Statistics of evaluated architectures. Their results are perplexities on the whole validation
   * split, or rewards.
   *
   * @param scored the number of architectures that were evaluated
   * @param planned the number of architectures that should have been evaluated
   * @param distinct the number of distinct architectures evaluated
   * @param infinite the number of distinct architectures without a finite result
   * @param estimated whether a race has estimated the results of cells that could not win
   */
  public record Samples(
      int scored, int planned, int distinct, int infinite, Results results, boolean estimated) {

    /** Summarises the architectures that were evaluated. */
    public static Samples of(
        List<EvaluatedArchitecture> candidates, int planned, boolean estimated) {
      Map<Architecture, Double> cells = new HashMap<>();
      for (EvaluatedArchitecture cell : candidates) {
        if (cell.report().isEmpty()) {
          cells.put(cell.architecture(), cell.perplexity());
        } else { // a program may evaluate an architecture several times; keep the best reward
          cells.merge(
              cell.architecture(),
              cell.reward(),
              (one, other) -> Double.isNaN(one) || other > one ? other : one);
        }
      }
      double[] finite =
          cells.values().stream()
              .mapToDouble(Double::doubleValue)
              .filter(Double::isFinite)
              .sorted()
              .toArray();
      return new Samples(
          candidates.size(),
          planned,
          cells.size(),
          cells.size() - finite.length,
          Results.of(finite),
          estimated);
    }
  }

  /**
   * Statistics of the results. Each architecture counts once, and non-finite results are ignored.
   * All values are NaN if no result is finite.
   */
  public record Results(double mean, double median, double min, double max) {
    static Results of(double[] sorted) {
      int count = sorted.length;
      return count == 0
          ? new Results(Double.NaN, Double.NaN, Double.NaN, Double.NaN)
          : new Results(
              Arrays.stream(sorted).average().orElseThrow(),
              (sorted[(count - 1) / 2] + sorted[count / 2]) / 2,
              sorted[0],
              sorted[count - 1]);
    }
  }

  public Summary {
    ranked = List.copyOf(ranked);
    files = Collections.unmodifiableMap(new LinkedHashMap<>(files));
  }

  /** Rates the best cell by its perplexity; empty if there is no cell. */
  public Optional<Quality> quality() {
    return corpus.flatMap(
        text ->
            best.map(
                cell ->
                    Quality.of(cell.perplexity(), text.unigramPerplexity(), text.vocabulary())));
  }

  /**
   * Returns a sentence for each reason to doubt the result. Some sentences also say what to change.
   */
  List<String> doubts() {
    if (corpus.isEmpty()) {
      return samples.infinite() == 0
          ? List.of()
          : List.of(
              "The program failed for %d of %d architectures. The log says why."
                  .formatted(samples.infinite(), samples.distinct()));
    }
    Optional<String> leftOut =
        samples.infinite() == 0
            ? Optional.empty()
            : Optional.of(
                "%d of %d cells have an infinite perplexity. The mean leaves them out."
                    .formatted(samples.infinite(), samples.distinct()));
    return Stream.of(
            corpus.get().unknownWords().warning(),
            quality().flatMap(found -> found.doubt(NumberText.perplexity(bestPerplexity()))),
            Candidate.repetition(samples.scored(), samples.distinct()),
            leftOut)
        .flatMap(Optional::stream)
        .map(doubt -> Character.toUpperCase(doubt.charAt(0)) + doubt.substring(1))
        .toList();
  }

  /**
   * The choices of the best architecture keyed by decision name; empty unless a program evaluates
   * the architectures.
   */
  public Map<String, Object> choices() {
    return ranked.isEmpty() ? Map.of() : ranked.get(0).choices();
  }

  double bestPerplexity() {
    return best.map(EvaluatedArchitecture::perplexity).orElse(Double.NaN);
  }

  /**
   * The data that the best cell was measured on: {@code whole-split}, {@code minibatch} or {@code
   * none}. A score on a single minibatch may be optimistic.
   */
  public String bestMeasuredOn() {
    return best.map(cell -> cell.stage() == Phase.DERIVATION ? "whole-split" : "minibatch")
        .orElse("none");
  }

  public Duration elapsed() {
    return cost.phases().values().stream().reduce(Duration.ZERO, Duration::plus);
  }
}
