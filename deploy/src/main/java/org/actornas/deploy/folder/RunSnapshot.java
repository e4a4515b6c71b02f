package org.actornas.deploy.folder;

import java.time.Instant;
import java.util.ArrayList;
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
import org.jspecify.annotations.Nullable;

/** What {@link Run} has read at one moment. Thread-safe. */
public final class RunSnapshot {
  private final RunState state;
  private final SearchConfig config;
  private final Plan plan;
  private final Optional<CorpusFacts> corpus;
  private final List<EpochsFile.Epoch> epochs;
  private final List<Trial> history;
  private final Instant epochEnded;
  private final Instant changed;
  private @Nullable Ranking ranking;

  public RunSnapshot(
      RunState state,
      SearchConfig config,
      Optional<CorpusFacts> corpus,
      List<EpochsFile.Epoch> epochs,
      List<Trial> history,
      Instant epochEnded,
      Instant changed) {
    this.state = state;
    this.config = config;
    this.plan = config.plan();
    this.corpus = corpus;
    this.epochs = epochs;
    this.history = history;
    this.epochEnded = epochEnded;
    this.changed = changed;
  }

  public RunState state() {
    return state;
  }

  public SearchConfig config() {
    return config;
  }

  public Plan plan() {
    return plan;
  }

  public Problem problem() {
    return plan.problem();
  }

  public Objectives objectives() {
    return problem().objectives();
  }

  public Presentation presentation() {
    return problem().presentation();
  }

  /** The facts about the corpus; empty if the problem has none, or until the search has read it. */
  public Optional<CorpusFacts> corpus() {
    return corpus;
  }

  /** The finished epochs. */
  public List<EpochsFile.Epoch> epochs() {
    return epochs;
  }

  /** All trials. */
  public List<Trial> history() {
    return history;
  }

  /** When the last finished epoch ended; if none has finished, when the search started. */
  Instant epochEnded() {
    return epochEnded;
  }

  /** When the search wrote its last result. */
  public Instant changed() {
    return changed;
  }

  /** Ranks the {@linkplain Objectives#deciding deciding} trials. Callers add nothing to it. */
  public synchronized Ranking ranking() {
    if (ranking == null) {
      ranking = objectives().rank(objectives().deciding(history, epochs.size()));
    }
    return ranking;
  }

  public Optional<Presentation.Yardstick> yardstick() {
    return corpus.flatMap(presentation()::yardstick);
  }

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
    int most = problem().schedule().candidates().retrained();
    long distinct =
        candidates().filter(objectives()::succeeded).map(Trial::architecture).distinct().count();
    return scoringLeft() > 0 ? most : (int) Math.min(most, distinct);
  }

  /** The number of candidates that were trained from scratch after the last epoch. */
  public int retrained() {
    return (int)
        history.stream()
            .filter(cell -> cell.stage() == Phase.RETRAINING && cell.epoch() == epochs.size())
            .count();
  }

  /** Whether the {@link #ranking} has all trials, and not only the latest ones. */
  boolean ranksAllTrials() {
    return objectives().span() == Objectives.Span.SEARCH;
  }

  /** The first of the {@link #ranking}, even if its value is infinite; empty if all have failed. */
  public Optional<Trial> best() {
    return ranking().all().stream()
        .filter(entry -> !entry.report().hasFailed())
        .findFirst()
        .map(Ranking.Entry::trial);
  }

  /** The ten best architectures, best first. */
  public List<Ranking.Entry> top() {
    return ranking().best(10);
  }

  /** Whether the {@link #ranking} has each architecture of the search space. */
  public boolean isExhausted() {
    return ranking().covers(problem().space());
  }

  /**
   * The finished epochs, each with the reward of the architecture that was the {@link #best} at its
   * end. The epochs.csv of a stored run may have the reward of a stopped trial or a lucky repeat.
   */
  public List<EpochsFile.Epoch> rankedEpochs() {
    if (!ranksAllTrials()) {
      return epochs;
    }
    Ranking ranking = new Ranking(objectives());
    Map<Integer, List<Trial>> lines = history.stream().collect(Collectors.groupingBy(Trial::epoch));
    List<EpochsFile.Epoch> ranked = new ArrayList<>();
    for (EpochsFile.Epoch epoch : epochs) {
      for (Trial line : lines.getOrDefault(epoch.epoch(), List.of())) {
        var unused = ranking.add(line);
      }
      Map<Metric, Double> values = new HashMap<>(epoch.values());
      values.put(Metric.BEST_REWARD, ranking.bestValue());
      ranked.add(new EpochsFile.Epoch(epoch.epoch(), values, epoch.seconds()));
    }
    return ranked;
  }

  /** The number of evaluations that were stopped early. */
  public long stopped() {
    return history.stream().filter(trial -> trial.result().isPartial()).count();
  }

  /** The number of epochs in all. A search whose space is exhausted has ended sooner. */
  public int epochsPlanned() {
    return state == RunState.FINISHED ? epochs.size() : problem().schedule().epochs();
  }

  /** The fraction of the candidates that are not scored yet. */
  double scoringLeft() {
    int planned = problem().schedule().candidates().count();
    return 1 - (double) candidates().count() / Math.max(1, planned);
  }
}
