package org.actornas.search.problem;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.actornas.checkpoint.RunFile;
import org.actornas.programs.CheckedProgram;
import org.actornas.programs.PortableProgram;
import org.actornas.programs.Program;
import org.actornas.programs.ProgramWorkload;
import org.actornas.programs.files.SharedFiles;
import org.actornas.programs.files.TrialFiles;
import org.actornas.programs.trial.DecisionReads;
import org.actornas.programs.trial.EvaluationMethod;
import org.actornas.programs.trial.LinePattern;
import org.actornas.programs.trial.Scoring;
import org.actornas.programs.trial.StepWatch;
import org.actornas.programs.trial.TrialSettings;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.Run;
import org.actornas.runs.results.HistoryFile;
import org.actornas.search.config.SearchConfig;
import org.actornas.worker.engine.Problem;
import org.actornas.worker.engine.Workload;

/** Assembles what runs the trials of a program or a Java method from the configuration. */
public final class ConfiguredTrials {
  private ConfiguredTrials() {}

  /**
   * Returns the workload in which each worker calls a method.
   *
   * @param methods opens the method of a worker
   */
  public static Workload workload(
      SearchConfig config, Function<Workload.Seat, EvaluationMethod> methods) {
    return new ProgramWorkload(
        methods,
        config.problem()::json,
        new StepWatch(
            config.evaluation().compareFromStep(),
            scoring(config),
            Optional.of(new DecisionReads(config.problem().space()))),
        System::currentTimeMillis,
        System::nanoTime);
  }

  /** Returns which numbers count in the trials of a search. */
  public static Scoring scoring(SearchConfig config) {
    Objectives objectives = config.problem().objectives();
    TrialSettings trial = config.evaluation().trial();
    Map<String, LinePattern> patterns = config.goals().patterns();
    trial
        .stepPattern()
        .filter(any -> config.hasCommand())
        .ifPresent(pattern -> patterns.put(trial.stepName(), pattern));
    return new Scoring(
        objectives,
        !config.goals().objectives().isEmpty() || !objectives.main().measuresReward(),
        config.hasCommand() ? trial.stepName() : Scoring.DEFAULT.stepName(),
        trial.score(),
        patterns,
        config.goals().units(),
        config.evaluation().compareFromStep() > 0);
  }

  /** Runs the {@link SearchProgram} of a configuration. */
  static Workload ofProgram(SearchConfig config) {
    AtomicBoolean works = new AtomicBoolean();
    SharedFiles shared =
        new SharedFiles(config.evaluation().program(), config.problem().objectives());
    return workload(
        config,
        seat -> shared.watching(program(config, seat, works), RunFile.EVALUATIONS.in(seat.run())));
  }

  private static EvaluationMethod program(
      SearchConfig config, Workload.Seat seat, AtomicBoolean works) {
    Runnable progress = seat.progress()::incrementAndGet;
    Program program =
        new Program(
            SearchProgram.supervisor(config, seat),
            SearchProgram.placeholders(config),
            scoring(config),
            RunFile.EVALUATIONS.in(seat.run()));
    if (config.hasCommand() && config.evaluation().keepsAlive()) {
      program.keepAlive();
    }
    if (config.hasCommand()
        && config.evaluation().trial().timeoutCounts() == TrialSettings.TimeoutCounts.SILENCE) {
      program.limitOnlySilence();
    }
    if (config.workers().comeAndGo()) {
      program.joinCluster();
    }
    if (seat.copier().isPresent()) {
      return new PortableProgram(
          program,
          new TrialFiles(seat.copier().get(), config.shipping().maxFiles()),
          config.checkpoints().interval(),
          progress,
          System::nanoTime);
    }
    return Run.isSubmitted(seat.run())
        ? program
        : new CheckedProgram(
            program, () -> succeeded(config.problem(), seat.run()), works, System::nanoTime);
  }

  /** Returns the JSON of the best architecture in the run's history. */
  private static Optional<String> succeeded(Problem problem, Path run) {
    try {
      return problem
          .objectives()
          .rank(
              HistoryFile.read(RunFile.HISTORY.in(run), problem.space()).lines().stream()
                  .filter(one -> !one.isGiven())
                  .toList())
          .best()
          .map(best -> problem.json(best.architecture()));
    } catch (IOException e) {
      return Optional.empty(); // the recorder reports what is wrong with the file
    }
  }
}
