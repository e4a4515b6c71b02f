package org.actornas.runs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.analysis.evidence.TradeOffs;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Remarks;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.WorkPlan;
import org.actornas.runs.results.EpochsFile;
import org.actornas.runs.results.Metric;
import org.actornas.runs.results.ShownObjectives;

/**
 * What {@link Run} has read at one moment.
 *
 * @param corpus the facts about the text; empty if there is none, or until the search has read it
 * @param epochs the finished epochs
 */
public record RunSnapshot(
    RunState state,
    Plan plan,
    Optional<CorpusFacts> corpus,
    List<EpochsFile.Epoch> epochs,
    List<Trial> history,
    Decided decided) {

  /** What says which architecture is best. */
  public record Decided(Ranking ranking, Optional<FinalsResult> finals) {}

  public static RunSnapshot of(
      RunState state,
      Plan plan,
      Optional<CorpusFacts> corpus,
      List<EpochsFile.Epoch> epochs,
      List<Trial> history) {
    Objectives objectives = plan.problem().objectives();
    Ranking ranking = objectives.rank(objectives.deciding(history, epochs.size()));
    return new RunSnapshot(
        state, plan, corpus, epochs, history, new Decided(ranking, Optional.empty()));
  }

  /** The ranking of the {@linkplain Objectives#deciding deciding} trials of the history. */
  public Ranking ranking() {
    return decided.ranking();
  }

  public Optional<FinalsResult> finals() {
    return decided.finals();
  }

  public Optional<FinalsTable> finalsTable() {
    return presentation().finalsTable(this);
  }

  /** Adds the result of the finals, unless later epochs have outdated it. */
  public RunSnapshot with(Optional<FinalsResult> result) {
    boolean isCurrent = best().filter(objectives()::isWinner).isPresent();
    return new RunSnapshot(
        state,
        plan,
        corpus,
        epochs,
        history,
        new Decided(ranking(), result.filter(any -> isCurrent)));
  }

  /**
   * Makes the leading model of an unfinished final stage the best, if a user can have that model.
   * Reads the folder only in that case.
   */
  public RunSnapshot withLeader(Path run) throws IOException {
    if (state == RunState.FINISHED
        || !presentation().offersUnfinishedModel()
        || best().filter(one -> one.stage() == Phase.DERIVATION).isEmpty()
        || Files.exists(RunFile.TRAINING_RESULT.in(run))) {
      return this;
    }
    List<Trial> trials =
        history.stream()
            .filter(one -> one.stage() == Phase.FINALS && one.epoch() == epochs.size())
            .toList();
    return ledBy(
        TrainingFile.read(run).latestOfEach(trials, objectives()).stream()
            .min(Comparator.comparingDouble(objectives()::cost).thenComparingLong(Trial::step)));
  }

  /** Makes a {@link #leader} the best, if there is one. */
  public RunSnapshot ledBy(Optional<Trial> leader) {
    return leader
        .map(one -> new Decided(objectives().rank(List.of(one)), Optional.empty()))
        .map(led -> new RunSnapshot(state, plan, corpus, epochs, history, led))
        .orElse(this);
  }

  /** The best model, if its training is unfinished. */
  public Optional<Trial> leader() {
    return best().filter(RunSnapshot::isInterim);
  }

  /** Whether a trial has tested a model before the end of its training. */
  public static boolean isInterim(Trial trial) {
    return trial.stage() == Phase.FINALS && trial.result().isPartial();
  }

  /** The share of the finals' leases that is done; empty unless finals have begun. */
  public Optional<Double> finalsDone() {
    return work()
        .finals()
        .filter(any -> scoringLeft() <= 0)
        .map(
            all ->
                Math.min(
                    1,
                    (double) lastTrials(Phase.FINALS) / all.among(possibleFinalists()).trials()));
  }

  /** A candidate can enter the finals once for each variant. */
  private long possibleFinalists() {
    return usableCandidates() * work().finalStage().variantCount();
  }

  public WorkPlan work() {
    return corpus.map(problem()::workOn).orElse(problem());
  }

  public ProblemDefinition problem() {
    return plan.problem();
  }

  public Objectives objectives() {
    return problem().objectives();
  }

  /** The objectives for people: a loss stays a loss. Each call reads the whole history. */
  public Objectives shown() {
    return ShownObjectives.of(objectives(), history);
  }

  /**
   * The Pareto front; empty with one objective. With shared weights, it is the front of the final
   * candidates, because only a few finalists are trained to their end.
   */
  public List<Ranking.Entry> front() {
    return objectives().others().isEmpty() ? List.of() : compared().front();
  }

  /** Ranks the architectures that have all objectives and constraints measured alike. */
  public Ranking compared() {
    return ranksAllTrials() ? ranking() : objectives().rank(candidates().toList());
  }

  /** Whether even the best of the {@link #compared} architectures misses a constraint. */
  public boolean missesConstraints() {
    return compared()
        .best()
        .filter(best -> best.report().isComplete() && !objectives().accepts(best.report()))
        .isPresent();
  }

  /** Says how many of the {@link #compared} architectures meet the constraints. */
  public Optional<String> feasibility() {
    return TradeOffs.feasibility(objectives(), compared(), presentation().noun())
        .map(text -> text + presentation().adviceOnBounds(this).map(" "::concat).orElse(""));
  }

  public Presentation presentation() {
    return problem().presentation();
  }

  public Optional<Presentation.Yardstick> yardstick() {
    return corpus.flatMap(presentation()::yardstick);
  }

  /** Returns a metric of the last finished epoch; NaN if no epoch has finished. */
  public double latest(Metric metric) {
    return epochs.isEmpty() ? Double.NaN : epochs.get(epochs.size() - 1).value(metric);
  }

  /**
   * The candidates that were scored after the last epoch. If a finished search was resumed with
   * more epochs, the candidates from before the resume are omitted.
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
    return scoringLeft() > 0 ? most : (int) Math.min(most, usableCandidates());
  }

  private long usableCandidates() {
    return candidates()
        .filter(objectives()::succeeded)
        .filter(one -> objectives().violation(one.result()) == 0)
        .map(Trial::architecture)
        .distinct()
        .count();
  }

  /** The number of candidates that were trained from scratch after the last epoch. */
  public int retrained() {
    return lastTrials(Phase.RETRAINING);
  }

  private int lastTrials(Phase stage) {
    return (int)
        history.stream()
            .filter(cell -> cell.stage() == stage && cell.epoch() == epochs.size())
            .count();
  }

  /** Whether the {@link #ranking} has all trials, and not only the latest ones. */
  public boolean ranksAllTrials() {
    return objectives().comparesAllTrials();
  }

  /** The first of the {@link #ranking}, even if its value is infinite; empty if all have failed. */
  public Optional<Trial> best() {
    return ranking().all().stream()
        .filter(entry -> !entry.report().hasFailed())
        .findFirst()
        .map(Ranking.Entry::trial);
  }

  /** The remarks of a ranked trial. For a mean, they are those of the first repeat that counts. */
  public Remarks remarksOf(Trial ranked) {
    return lineOf(ranked).map(line -> history.get(line).result().remarks()).orElse(Remarks.NONE);
  }

  /**
   * The index of a ranked trial in the history. For a mean, it is that of the first repeat that
   * counts.
   */
  Optional<Integer> lineOf(Trial ranked) {
    return IntStream.range(0, history.size())
        .boxed()
        .filter(
            line -> {
              Trial one = history.get(line);
              return one.position().equals(ranked.position())
                  && one.architecture().equals(ranked.architecture())
                  && one.result().progress() == ranked.result().progress()
                  // a finalist has a line for each lease
                  && (one.stage() != Phase.FINALS
                      || Double.compare(one.reward(), ranked.reward()) == 0);
            })
        .findFirst();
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
   * The finished epochs, each with the best value of a complete trial at its end. The epochs.csv of
   * a stored run may have the reward of a stopped trial or a lucky repeat.
   */
  public List<EpochsFile.Epoch> rankedEpochs() {
    if (!ranksAllTrials()) {
      return epochs;
    }
    Ranking soFar = new Ranking(objectives());
    Map<Integer, List<Trial>> lines = history.stream().collect(Collectors.groupingBy(Trial::epoch));
    List<EpochsFile.Epoch> ranked = new ArrayList<>();
    for (EpochsFile.Epoch epoch : epochs) {
      for (Trial line : lines.getOrDefault(epoch.epoch(), List.of())) {
        var _ = soFar.add(line);
      }
      Map<Metric, Double> values = new HashMap<>(epoch.values());
      values.put(Metric.best(objectives()), soFar.bestValue());
      ranked.add(new EpochsFile.Epoch(epoch.epoch(), values, epoch.seconds()));
    }
    return ranked;
  }

  /**
   * The {@link #rankedEpochs}, with the mean and the best value of the {@link #shown} objective.
   */
  public List<EpochsFile.Epoch> shownEpochs() {
    Objectives ranked = objectives();
    Objectives shown = shown();
    List<EpochsFile.Epoch> all = new ArrayList<>();
    for (EpochsFile.Epoch epoch : rankedEpochs()) {
      Map<Metric, Double> values = new HashMap<>(epoch.values());
      values.put(
          Metric.mean(shown),
          ShownObjectives.value(ranked, shown, epoch.value(Metric.mean(ranked))));
      values.put(
          Metric.best(shown),
          ShownObjectives.value(ranked, shown, epoch.value(Metric.best(ranked))));
      all.add(new EpochsFile.Epoch(epoch.epoch(), values, epoch.seconds()));
    }
    return all;
  }

  /** The number of trials of the controller's steps, as a budget counts them: without repeats. */
  public long trials() {
    return trials(history);
  }

  /** Counts the {@link #trials()} in a part of a history. */
  public static long trials(List<Trial> history) {
    return history.stream()
        .filter(trial -> trial.stage() == Phase.CONTROLLER)
        .map(trial -> Map.entry(trial.step(), trial.architecture()))
        .distinct()
        .count();
  }

  /** The number of evaluations that were stopped early. */
  public long stopped() {
    return history.stream().filter(trial -> trial.result().isPartial()).count();
  }

  /** The number of epochs in all. A search whose space or budget is exhausted has ended sooner. */
  public int epochsPlanned() {
    SearchSettings schedule = problem().schedule();
    // a budget of time or a target does not say how many epochs will follow
    int least = schedule.budget().replacesEpochs() ? epochs.size() + 1 : 0;
    boolean haveEnded =
        state == RunState.FINISHED
            || (!schedule.budget().parts().isEmpty() && candidates().findAny().isPresent());
    return haveEnded ? epochs.size() : Math.max(least, schedule.epochs());
  }

  /** The fraction of the candidates that are not scored yet. */
  double scoringLeft() {
    int planned = problem().schedule().candidates().count();
    return 1 - (double) candidates().count() / Math.max(1, planned);
  }
}
