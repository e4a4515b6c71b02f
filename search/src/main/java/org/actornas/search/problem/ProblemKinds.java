package org.actornas.search.problem;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.languagemodel.CellPresentation;
import org.actornas.languagemodel.CorpusWorkload;
import org.actornas.languagemodel.RecurrentProblem;
import org.actornas.languagemodel.speed.TimeGoal;
import org.actornas.languagemodel.training.TrainingChecks;
import org.actornas.languagemodel.training.lease.Trainings;
import org.actornas.programs.ProgramProblem;
import org.actornas.programs.ProgramSearch;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.supernet.SupernetProblem;
import org.actornas.runs.Presentation;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.config.ProblemKind;
import org.actornas.search.config.SearchConfig;
import org.actornas.tensorflow.Device;
import org.actornas.text.corpus.Corpus;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Problem;
import org.actornas.worker.engine.Workload;

/** The values of {@code evaluation.kind} that every installation has. */
public final class ProblemKinds {
  private static final String COMMAND = "nas.evaluation.command";
  private static final String SCORE = "nas.evaluation.score";

  private ProblemKinds() {}

  private static TimeGoal timeGoal(SearchConfig config) {
    return TimeGoal.of(
        config.goals().objectives(),
        config.goals().constraints(),
        config.run().strategy().hasPolicy());
  }

  /**
   * @param identity the keys that determine the rewards, besides the kind and the objectives
   */
  private static ProgramSearch programSearch(SearchConfig config, String... identity) {
    List<String> keys =
        new ArrayList<>(List.of("nas.evaluation.kind", "nas.objectives", "nas.constraints"));
    keys.addAll(List.of(identity));
    return new ProgramSearch(
        config.writtenSpace(),
        config.goals()::over,
        config.search(),
        () -> config.settings(keys),
        config.shipping().version());
  }

  /**
   * @param name names the program for users
   */
  private static Problem programProblem(
      SearchConfig config, String name, ProgramSearch search, ProgramProblem.Loader loader) {
    Optional<String> program = Optional.of(name);
    if (config.searchesCells()) {
      return new ProgramProblem(
          search,
          config.recipe().cells()::json,
          new CellPresentation(config.recipe().cells(), program),
          loader);
    }
    Presentation plain =
        new Presentation() {
          @Override
          public Optional<String> program() {
            return program;
          }
        };
    return new ProgramProblem(search, search.space()::json, plain, loader);
  }

  /** Cells are evaluated in a language model with shared weights. */
  public static final class Shared extends ProblemKind {
    public Shared() {
      super("shared", Keys.SHARED_WEIGHTS, Keys.GRADIENTS, Keys.RETRAINING, Keys.CORPUS);
    }

    @Override
    public RecurrentProblem problem(SearchConfig config) {
      return new RecurrentProblem(
          config.corpus(),
          config.search(),
          new RecurrentProblem.Validation(
              config.evaluation().batch(),
              config.evaluation().splitStreams(),
              config.run().strategy().learnsFromGradients(),
              timeGoal(config)),
          config.recipe(),
          new Trainings(config.finals(), config.study().retrainEpochs(), config::trainingOf));
    }
  }

  /** Each cell is trained from scratch, by {@code nas train}. */
  public static final class Scratch extends ProblemKind {
    public Scratch() {
      super("scratch", Keys.PROGRAM, Keys.CORPUS);
    }

    @Override
    public ProgramSettings program(SearchConfig config, Device device) {
      ProgramSettings limits = config.evaluation().program();
      List<String> command = new ArrayList<>(SearchProgram.training(config, device));
      if (timeGoal(config).counts()) {
        command.add("--token-times=" + config.run().directory().toAbsolutePath());
      }
      return new ProgramSettings(command, limits.timeout(), limits.attempts(), limits.maxOutput());
    }

    @Override
    protected Map<String, String> settings(SearchConfig config) {
      return config.trainingSettings();
    }

    @Override
    protected int trainedHidden(SearchConfig config) {
      return config.training().sizing().givenHidden().orElse(0);
    }

    @Override
    public Problem problem(SearchConfig config) {
      ProgramSearch search =
          programSearch(
              config, SCORE, "nas.corpus.vocabulary", "nas.search-space", "nas.from-scratch");
      return programProblem(config, "nas train", search, () -> load(config));
    }

    private static Workload load(SearchConfig config) throws SearchFailedException {
      Corpus corpus = config.corpus().load();
      TrainingChecks.require(config.training(), config.recipe().cells(), corpus);
      Workload programs = ConfiguredTrials.ofProgram(config);
      return new CorpusWorkload(corpus) {
        @Override
        public Engine engine(Seat seat) {
          return programs.engine(seat);
        }
      };
    }
  }

  /** A worker runs the user's program. */
  public static final class Command extends ProblemKind {
    public Command() {
      super("command", Keys.PROGRAM, Keys.COMMAND);
    }

    @Override
    public Problem problem(SearchConfig config) {
      return programProblem(
          config,
          String.join(" ", config.command()),
          programSearch(config, SCORE, COMMAND),
          () -> ConfiguredTrials.ofProgram(config));
    }
  }

  /** Each worker keeps the user's program running, which trains a model with shared weights. */
  public static final class UsersSupernet extends ProblemKind {
    public UsersSupernet() {
      super("supernet", Keys.SHARED_WEIGHTS, Keys.RETRAINING, Keys.COMMAND, Keys.SUPERNET);
    }

    @Override
    public Problem problem(SearchConfig config) {
      return new SupernetProblem(
          programSearch(config, COMMAND),
          String.join(" ", config.command()),
          seat -> SearchProgram.supervisor(config, seat),
          new SupernetProblem.Training(
              config.run().seed(),
              config.study().retrainMinibatches(),
              config.search().shared().trialMinibatches(),
              config.supernet(),
              config.supernetSettings(),
              config.caller()),
          config.finals(),
          config
              .ownYardstick()
              .map(any -> () -> config.yardstickPoint().orElseThrow().architecture()),
          config.goals().steeringNames());
    }
  }

  /** The Java program that starts the search supplies the evaluator. */
  public static final class Java extends ProblemKind {
    public Java() {
      super("java", Keys.PROGRAM, Keys.JAVA);
    }

    @Override
    public Problem problem(SearchConfig config) {
      return programProblem(
          config,
          "",
          programSearch(config, SCORE, COMMAND),
          () -> {
            throw new SearchFailedException(
                Reason.CONFIGURATION,
                "nas.evaluation.kind is java: a Java program evaluates the architectures of this search. Only that program can start or resume it");
          });
    }
  }
}
