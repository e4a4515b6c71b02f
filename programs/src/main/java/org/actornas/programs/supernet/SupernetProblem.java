package org.actornas.programs.supernet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.actornas.checkpoint.RunFile;
import org.actornas.programs.ProgramSearch;
import org.actornas.programs.files.TrialFiles;
import org.actornas.programs.process.Supervisor;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.status.Remedy;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.weights.OpenSupernet;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.work.Work;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.Presentation;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.TaskSizes;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Problem;
import org.actornas.worker.engine.Workload;

/**
 * Finds the best architecture in a user's model whose weights all architectures share.
 *
 * @param command the user's command, as it is shown
 * @param supervisors returns the supervisor of a worker's program
 * @param limits the size of the finals
 * @param yardstick reads the architecture with which the user wants the result compared
 * @param steering the names of the constraints that steer
 */
public record SupernetProblem(
    ProgramSearch search,
    String command,
    Function<Seat, Supervisor> supervisors,
    Training training,
    FinalsPlan.Limits limits,
    Optional<Supplier<Architecture>> yardstick,
    List<String> steering)
    implements Problem, Workload {
  /**
   * How the program trains, and for whom.
   *
   * @param retrainMinibatches the length of a training from scratch in a study
   * @param trialMinibatches the length of a trial's own training; 0 with shared weights
   * @param settings a text for the program; may be empty
   */
  public record Training(
      long seed,
      int retrainMinibatches,
      int trialMinibatches,
      TrainingRules rules,
      String settings,
      Caller caller) {}

  private static final Objectives LOSS =
      new Objectives(new Objective("loss", Objective.Goal.MIN, -1), Objectives.Span.STAGE);

  /** The usual cost of an evaluation, in minibatches of training. */
  private static final int EVALUATION = 2;

  /** A guess at the minibatches of the validation data, which only the program knows. */
  private static final int VALIDATION = 50;

  /** The minibatches of {@code finals.budget = 1} in a search without shared training. */
  private static final int UNIT_OF_BUDGET = 1000;

  @Override
  public SearchSpace space() {
    return search.space();
  }

  @Override
  public Objectives objectives() {
    return search.goals().apply(LOSS);
  }

  @Override
  public SearchSettings schedule() {
    return search.schedule().bySupernet();
  }

  @Override
  public Map<String, String> identity() {
    return search.identity().get();
  }

  @Override
  public ResultRules resultRules() {
    return new ResultRules(
        /* hasKnownScale= */ false,
        /* failureIsDivergence= */ true,
        Optional.of("Correct the program, and resume the search"),
        Remedy.DIVERGED_SUPERNET);
  }

  @Override
  public boolean trainsJointly() {
    return true;
  }

  @Override
  public Optional<StateExporter> stateExporter() {
    return Optional.of(
        new StateExporter() {
          @Override
          public void export(Work.TrainModel work, Path state, Path folder) throws IOException {
            ValidatedModel.copy(state, folder);
            if (Files.notExists(folder.resolve(RunFile.WINNER_WEIGHTS.fileName()))) {
              throw new IOException(
                  "the program wrote no weights into the folder of the request evaluate, as the package actornas of this nas does. Resume the search to get its model");
            }
            Files.writeString(
                folder.resolve(RunFile.BEST_ARCHITECTURE.fileName()),
                json(work.architectures().get(0)) + "\n");
          }

          @Override
          public boolean copies() {
            return true;
          }
        });
  }

  @Override
  public Workload load() {
    return this;
  }

  @Override
  public Engine engine(Seat seat) {
    SupernetChannel program =
        new SupernetChannel(supervisors.apply(seat), RunFile.EVALUATIONS.in(seat.run()));
    seat.copier().ifPresent(leader -> program.sendTo(new TrialFiles(leader, 0)));
    return new SupernetEngine(
        program,
        new SupernetEngine.Settings(
            training, objectives(), this::json, seat.shelf(), seat.progress()::incrementAndGet),
        RunFile.copies(seat.run()));
  }

  @Override
  public Optional<Supernet> supernet() {
    return Optional.of(new OpenSupernet());
  }

  @Override
  public TaskSizes sizes() {
    return new TaskSizes(
        1, EVALUATION + training.trialMinibatches(), VALIDATION, training.retrainMinibatches(), 1);
  }

  @Override
  public Optional<FinalsPlan> finals() {
    SearchSettings schedule = search.schedule();
    boolean trains = !schedule.hasFixedWeights();
    int models = objectives().others().isEmpty() ? 1 : limits.front().size();
    return FinalsPlan.withoutYardstick(
            limits,
            trains ? (double) schedule.epochs() * schedule.shared().minibatches() : UNIT_OF_BUDGET)
        // without shared training, the yardstick is the trained model as it is
        .map(
            plan ->
                plan.withYardstick((trains || schedule.trainsTrials()) && yardstick.isPresent()))
        .map(plan -> plan.withBrackets(Collections.nCopies(models, Integer.MAX_VALUE)));
  }

  @Override
  public Presentation presentation() {

    return new SupernetPresentation(
        training.caller(),
        command,
        training.caller() == Caller.SHRINK
            ? SupernetWords.OF_SHRINK
            : SupernetWords.of(search.schedule().shared()),
        new SupernetModels.Wishes(yardstick.map(Supplier::get), limits.front().bounds(), steering));
  }

  @Override
  public CodeVersion code() {
    return search.code();
  }
}
