package org.actornas.deploy.folder;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.actornas.analysis.evidence.CorpusEvidence;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.status.Quality;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;

/**
 * The result of a search. A perplexity that was not measured is NaN.
 *
 * @param best the best architecture; empty if none was evaluated
 * @param trials what a program's evaluations have found; {@link Trials#NONE} with shared weights
 * @param samples the statistics of the cells that were sampled at the end. If a program evaluates
 *     the architectures, the statistics cover all of them
 * @param corpus the corpus details; empty if a program evaluates the architectures
 * @param doubts a sentence for each reason to doubt the result. Some also say what to change
 */
public record Summary(
    Run run,
    Optional<Trial> best,
    Trials trials,
    Samples samples,
    Optional<CorpusEvidence> corpus,
    Cost cost,
    List<String> doubts) {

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
   * @param files the main output files, keyed by label, in display order
   */
  public record Run(
      String id,
      String strategy,
      long seed,
      int epochs,
      boolean complete,
      Path folder,
      Map<String, Path> files) {
    public Run {
      files = Collections.unmodifiableMap(new LinkedHashMap<>(files));
    }
  }

  /**
   * An architecture that a program has evaluated.
   *
   * @param choices the choices keyed by decision name
   * @param report the mean of the evaluations that count
   * @param evaluations the number of its evaluations
   * @param counted how many of them count. The others failed or were stopped early
   */
  public record Ranked(Map<String, Object> choices, Report report, int evaluations, int counted) {
    public Ranked {
      choices = Collections.unmodifiableMap(new LinkedHashMap<>(choices));
    }
  }

  /**
   * The evaluations of a program.
   *
   * @param ranked the top architectures without duplicates, best first
   * @param stopped the number of evaluations that were stopped early
   * @param complete the number of architectures with a complete evaluation
   * @param exhausted whether each architecture of the search space was evaluated
   */
  public record Trials(List<Ranked> ranked, int stopped, int complete, boolean exhausted) {
    public static final Trials NONE = new Trials(List.of(), 0, 0, false);

    /** The number of top architectures. */
    private static final int RANKED = 10;

    public Trials {
      ranked = List.copyOf(ranked);
    }

    public static Trials of(List<Trial> history, SearchSpace space) {
      Ranking results = Objectives.REWARD.rank(history);
      return new Trials(
          results.best(RANKED).stream()
              .map(
                  one ->
                      new Ranked(
                          space.choicesOf(one.architecture()),
                          one.report(),
                          one.evaluations(),
                          one.counted()))
              .toList(),
          (int)
              history.stream()
                  .flatMap(line -> line.report().stream())
                  .filter(Report::isPartial)
                  .count(),
          (int) results.all().stream().filter(one -> one.report().isComplete()).count(),
          results.covers(space));
    }
  }

  /**
   * Statistics of evaluated architectures. Their results are perplexities on the whole validation
   * split, or the mean rewards of complete evaluations.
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
    public static Samples of(List<Trial> candidates, int planned, boolean estimated) {
      Map<Architecture, Double> cells = new HashMap<>();
      candidates.forEach(cell -> cells.put(cell.architecture(), cell.perplexity()));
      Set<Architecture> stopped = new HashSet<>();
      for (Ranking.Entry entry : Objectives.REWARD.rank(candidates).all()) {
        cells.put(entry.architecture(), entry.report().reward());
        if (entry.report().isPartial()) {
          stopped.add(entry.architecture());
        }
      }
      double[] finite =
          cells.entrySet().stream()
              .filter(cell -> !stopped.contains(cell.getKey()))
              .mapToDouble(Map.Entry::getValue)
              .filter(Double::isFinite)
              .sorted()
              .toArray();
      return new Samples(
          candidates.size(),
          planned,
          cells.size(),
          cells.size() - stopped.size() - finite.length,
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
    doubts = List.copyOf(doubts);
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
   * The choices of the best architecture keyed by decision name; empty unless a program evaluates
   * the architectures.
   */
  public Map<String, Object> choices() {
    return trials.ranked().isEmpty() ? Map.of() : trials.ranked().get(0).choices();
  }

  public double bestPerplexity() {
    return best.map(Trial::perplexity).orElse(Double.NaN);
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
