package org.actornas.web;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.Run;
import org.actornas.runs.RunOutline;
import org.actornas.runs.UnreadableRunException;
import org.actornas.runs.json.ObjectiveRow;
import org.actornas.search.evidence.RunModel;
import org.jspecify.annotations.Nullable;

/**
 * A run in the list of the page and of {@code nas ls}.
 *
 * @param problem why the run can't be read; empty if it can
 * @param epochs the number of finished epochs
 * @param seconds the total duration of the finished epochs
 * @param totalSeconds the duration of all phases, or of the finished epochs if the run has recorded
 *     no more
 * @param remainingSeconds the estimated time to the end; NaN if unknown
 * @param curve the mean value of each epoch
 * @param objective null if the run can't be read
 * @param meanValue the mean value of the last finished epoch
 * @param bestValue the value of the best final candidate, or of the best architecture if the search
 *     has no such candidates
 * @param byProgram whether a program evaluates the architectures
 * @param objectives all objectives as people see them. The first is a loss if the rewards are
 *     negated losses
 * @param trialsDone the trials of a program, without repeats; 0 with shared weights
 * @param bestIsOfSupernet whether the best value comes from the shared weights of a user's supernet
 */
public record RunSummary(
    String run,
    String state,
    String problem,
    String strategy,
    long seed,
    String corpus,
    int epochs,
    int epochsPlanned,
    double seconds,
    double totalSeconds,
    double remainingSeconds,
    String changed,
    List<Double> curve,
    @Nullable ObjectiveRow objective,
    double meanValue,
    double bestValue,
    boolean byProgram,
    List<ObjectiveRow> objectives,
    long trialsDone,
    long trialsFailed,
    String submitter,
    boolean bestIsOfSupernet) {

  /** Stands for the strategy in a run that trains one model from scratch. */
  private static final String TRAINING = "training";

  /** Stands for the strategy in a run that trains a model further. */
  private static final String FURTHER = "further-training";

  public static RunSummary of(Run run) {
    try {
      return Run.isTraining(run.folder()) ? ofTraining(run) : of(run, run.outline());
    } catch (UnreadableRunException | IOException e) {
      double unknown = Double.NaN;
      return new RunSummary(
          run.name(),
          "unreadable",
          String.valueOf(e.getMessage()),
          "",
          0,
          "",
          0,
          0,
          unknown,
          unknown,
          unknown,
          run.changed().toString(),
          List.of(),
          null,
          unknown,
          unknown,
          false,
          List.of(),
          0,
          0,
          run.submitter(),
          false);
    }
  }

  static RunSummary of(Run folder, RunOutline run) {
    boolean byProgram = run.objectives().span() == Objectives.Span.SEARCH;
    double ofEpochs = run.elapsed().toMillis() / 1000.0;
    boolean isTraining = RunModel.hasBase(folder.folder());
    String training = RunModel.isFurther(folder.folder()) ? FURTHER : TRAINING;
    return new RunSummary(
        folder.name(),
        run.state().label(),
        "",
        isTraining ? training : run.plan().strategy(),
        run.plan().seed(),
        byProgram ? "" : run.plan().corpus(),
        run.epochs().size(),
        run.plan().epochs(),
        ofEpochs,
        folder.seconds().orElse(ofEpochs),
        run.remaining().map(Duration::toMillis).map(ms -> ms / 1000.0).orElse(Double.NaN),
        folder.changed().toString(),
        run.curve(),
        ObjectiveRow.of(run.objectives()),
        isTraining ? Double.NaN : run.mean(),
        best(folder.folder(), run),
        byProgram,
        ObjectiveRow.each(run.shown()),
        byProgram ? run.reached().trials() : 0,
        run.reached().failed(),
        folder.submitter(),
        !byProgram
            && !run.objectives().main().ofPaper()
            && !run.reached().isTrained()
            && !Double.isNaN(run.best()));
  }

  private static RunSummary ofTraining(Run run) throws UnreadableRunException, IOException {
    RunModel model = RunModel.read(run.folder());
    return new RunSummary(
        run.name(),
        run.state().label(),
        "",
        TRAINING,
        model.seed(),
        model.text(),
        model.epochs(),
        model.epochsPlanned(),
        Double.NaN,
        Double.NaN,
        Double.NaN,
        run.changed().toString(),
        List.of(),
        ObjectiveRow.of(model.objectives()),
        Double.NaN,
        model.value(),
        false,
        ObjectiveRow.each(model.objectives()),
        0,
        0,
        "",
        false);
  }

  /**
   * The value of the model in best/ if {@code nas train} has written that, or else the best one of
   * the search.
   */
  private static double best(Path folder, RunOutline run) {
    if (!run.objectives().main().equals(Objective.PERPLEXITY)
        || (Files.notExists(RunFile.TRAINING_CHECKPOINTS.in(folder))
            && Files.notExists(RunFile.TRAINING.in(folder)))) {
      return run.best();
    }
    try {
      double trained = RunModel.read(folder).value();
      return Double.isNaN(trained) ? run.best() : trained;
    } catch (UnreadableRunException e) {
      return run.best(); // nas show says what is wrong with the file
    }
  }

  /** The mean and the best value under the names of the two objectives that have such keys. */
  @JsonAnyGetter
  Map<String, Double> byName() {
    Map<String, Double> values = new TreeMap<>();
    for (String name : List.of(CellRow.PERPLEXITY, Objective.REWARD.name())) {
      boolean isOwn = objective != null && objective.name().equals(name);
      values.put("mean_" + name, isOwn ? meanValue : Double.NaN);
      values.put("best_" + name, isOwn ? bestValue : Double.NaN);
    }
    return values;
  }
}
