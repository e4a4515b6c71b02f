package org.actornas.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.actornas.programs.ProgramSettings;
import org.actornas.recurrent.ConfiguredCorpus;
import org.actornas.recurrent.CorpusWorkload;
import org.actornas.recurrent.RecurrentProblem;
import org.actornas.recurrent.corpus.Corpus;
import org.actornas.recurrent.speed.TimeGoal;
import org.actornas.recurrent.training.CellTrainee;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.config.ProblemKind;
import org.actornas.search.config.SearchConfig;
import org.actornas.tensorflow.Device;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Problem;
import org.actornas.worker.engine.Workload;

/** The values of {@code evaluation.kind} that every installation has. */
public final class ProblemKinds {
  private ProblemKinds() {}

  private static TimeGoal timeGoal(SearchConfig config) {
    return TimeGoal.of(
        config.goals().objectives(),
        config.goals().constraints(),
        config.run().strategy().hasPolicy());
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
          config.model(),
          config.regularization(),
          config.search(),
          new RecurrentProblem.Validation(
              config.evaluation().batch(),
              config.evaluation().splitStreams(),
              config.run().strategy().learnsFromGradients(),
              timeGoal(config)),
          new CellTrainee.Recipe(
              config.finals(),
              config.yardstick(),
              config.finalsChoose(),
              config.scratch(),
              config.study().retrainEpochs(),
              config::trainingOf));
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
      return config.scratch().sizes().hidden();
    }

    @Override
    public Problem problem(SearchConfig config) {
      return new ProgramProblem(
          config, "nas train", "nas.corpus.vocabulary", "nas.search-space", "nas.from-scratch") {
        @Override
        public Workload load() throws SearchFailedException {
          Corpus corpus = config.corpus().load();
          ConfiguredCorpus.requireForTraining(config.scratch(), config.model().cells(), corpus);
          Workload programs = super.load();
          return new CorpusWorkload(corpus) {
            @Override
            public Engine engine(Seat seat) {
              return programs.engine(seat);
            }
          };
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
      String command = String.join(" ", config.evaluation().program().command());
      return new ProgramProblem(config, command, "nas.evaluation.command");
    }
  }

  /** Each worker keeps the user's program running, which trains a model with shared weights. */
  public static final class UsersSupernet extends ProblemKind {
    public UsersSupernet() {
      super("supernet", Keys.SHARED_WEIGHTS, Keys.RETRAINING, Keys.COMMAND, Keys.SUPERNET);
    }

    @Override
    public Problem problem(SearchConfig config) {
      return new SupernetProblem(config);
    }
  }

  /** The Java program that starts the search supplies the evaluator. */
  public static final class Java extends ProblemKind {
    public Java() {
      super("java", Keys.PROGRAM, Keys.JAVA);
    }

    @Override
    public Problem problem(SearchConfig config) {
      return new ProgramProblem(config, "", "nas.evaluation.command") {
        @Override
        public Workload load() throws SearchFailedException {
          throw new SearchFailedException(
              Reason.CONFIGURATION,
              "nas.evaluation.kind is java: a Java program evaluates the architectures of this search. Only that program can start or resume it");
        }
      };
    }
  }
}
