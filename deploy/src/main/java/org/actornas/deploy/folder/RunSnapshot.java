package org.actornas.deploy.folder;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.controller.recorder.EpochsFile;
import org.actornas.controller.search.Metric;
import org.actornas.deploy.config.SearchConfig;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;

/**
 * What {@link Run} has read at one moment.
 *
 * @param corpus the facts about the corpus; empty until the search has read it
 * @param epochs the finished epochs
 * @param history all evaluated architectures
 * @param epochEnded when the last finished epoch ended; if none has finished, when the search
 *     started
 * @param changed when the search wrote its last result
 */
public record RunSnapshot(
    RunState state,
    SearchConfig config,
    Optional<CorpusFacts> corpus,
    List<EpochsFile.Epoch> epochs,
    List<Trial> history,
    Instant epochEnded,
    Instant changed) {
  /**
   * Whether a program evaluates the architectures. Otherwise they are evaluated with shared
   * weights.
   */
  public boolean isByProgram() {
    return config.evaluation().isByProgram();
  }

  /**
   * The corpus that the shared weights learn from; empty if a program evaluates the architectures.
   */
  public Optional<CorpusFacts> sharedCorpus() {
    return isByProgram() ? Optional.empty() : corpus;
  }

  /**
   * The metric that shows whether the search is improving: the mean reward or the mean perplexity.
   */
  public Metric quality() {
    return isByProgram() ? Metric.MEAN_REWARD : Metric.MEAN_PERPLEXITY;
  }

  /** Returns a metric of the last finished epoch; NaN if no epoch has finished. */
  public double latest(Metric metric) {
    return epochs.isEmpty() ? Double.NaN : epochs.get(epochs.size() - 1).value(metric);
  }

  /**
   * The candidates that were scored on the whole validation split after the last epoch. If a
   * finished search was resumed with more epochs, the candidates from before the resume are
   * omitted.
   */
  public Stream<Trial> candidates() {
    int last =
        history.isEmpty() ? 0 : Math.max(epochs.size(), history.get(history.size() - 1).epoch());
    return history.stream()
        .filter(cell -> cell.stage() == Phase.DERIVATION && cell.epoch() == last);
  }

  /**
   * The number of candidates to train from scratch. Until all candidates are scored, this is an
   * upper limit.
   */
  public int cellsToRetrain() {
    int most = config.search().candidates().retrained();
    long distinct =
        candidates().filter(Trial::succeeded).map(Trial::architecture).distinct().count();
    return scoringLeft() > 0 ? most : (int) Math.min(most, distinct);
  }

  /** The number of candidates that were trained from scratch after the last epoch. */
  public int retrained() {
    return (int)
        history.stream()
            .filter(cell -> cell.stage() == Phase.RETRAINING && cell.epoch() == epochs.size())
            .count();
  }

  /**
   * Returns the best candidate. If there are no candidates yet, returns the best cell of the latest
   * epoch. If a program evaluates the architectures, returns the first of the {@link Ranking}, with
   * the mean of its repeats. Empty before the first evaluation, or if the program always failed.
   */
  public Optional<Trial> best() {
    if (isByProgram()) {
      return Trial.best(history, 1).stream().findFirst();
    }
    Comparator<Trial> order = Trial.BEST_FIRST;
    Optional<Trial> candidate = candidates().min(order);
    if (candidate.isPresent() || history.isEmpty()) {
      return candidate;
    }
    int epoch = history.get(history.size() - 1).epoch();
    return history.stream().filter(line -> line.epoch() == epoch).min(order);
  }

  /**
   * The finished epochs, each with the reward of the architecture that was the {@link #best} at its
   * end. The epochs.csv of a stored run may have the reward of a stopped trial or a lucky repeat.
   */
  public List<EpochsFile.Epoch> rankedEpochs() {
    if (!isByProgram()) {
      return epochs;
    }
    Ranking ranking = new Ranking(Objectives.REWARD);
    Map<Integer, List<Trial>> lines = history.stream().collect(Collectors.groupingBy(Trial::epoch));
    List<EpochsFile.Epoch> ranked = new ArrayList<>();
    for (EpochsFile.Epoch epoch : epochs) {
      for (Trial line : lines.getOrDefault(epoch.epoch(), List.of())) {
        var unused = ranking.add(line);
      }
      Map<Metric, Double> values = new HashMap<>(epoch.values());
      values.put(
          Metric.BEST_REWARD,
          ranking.best().map(best -> best.report().reward()).orElse(Double.NaN));
      ranked.add(new EpochsFile.Epoch(epoch.epoch(), values, epoch.seconds()));
    }
    return ranked;
  }

  /** The number of evaluations that were stopped early. */
  public long stopped() {
    return history.stream()
        .flatMap(line -> line.report().stream())
        .filter(Report::isPartial)
        .count();
  }

  /** The number of epochs in all. A search whose space is exhausted has ended sooner. */
  public int epochsPlanned() {
    return state == RunState.FINISHED ? epochs.size() : config.search().epochs();
  }

  /** The fraction of the candidates that are not scored yet. */
  double scoringLeft() {
    return 1 - (double) candidates().count() / config.search().candidates().count();
  }
}
