package org.actornas.worker.program;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Rungs;
import org.actornas.protocol.work.Work;
import org.actornas.worker.engine.Engine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates architectures with a user-supplied program or Java method. There are no shared weights,
 * so this engine cannot train.
 */
public final class ProgramEngine implements Engine {
  private static final Logger LOG = LoggerFactory.getLogger(ProgramEngine.class);

  private final EvaluationMethod program;
  private final Function<Architecture, String> json;
  private final StepWatch watch;

  /**
   * @param json a function that converts an architecture to the JSON that the program reads
   * @param watch knows the first step at which an architecture can be stopped early
   */
  public ProgramEngine(
      EvaluationMethod program, Function<Architecture, String> json, StepWatch watch) {
    this.program = program;
    this.json = json;
    this.watch = watch;
  }

  @Override
  public Outcome.Evaluated evaluate(Work.Evaluate work, long weightsVersion, Listener listener) {
    List<Report> reports = new ArrayList<>();
    for (Architecture architecture : work.architectures()) {
      boolean isOnly = work.architectures().size() == 1;
      String evaluation = work.minibatch() + (isOnly ? "" : "/" + reports.size());
      RungListener rungs = new RungListener(reports.isEmpty() ? watch.firstRung() : 0, listener);
      String choices = json.apply(architecture);
      Report result = program.run(evaluation, choices, rungs);
      if (result.hasFailed()) {
        LogEvent.EVALUATION_FAILED.log(LOG, evaluation, result.failure(), choices);
      } else {
        watch
            .ignoredLoss(result)
            .ifPresent(reason -> LogEvent.SETTING_DOUBTFUL.log(LOG, "evaluation.command", reason));
        watch
            .succeeded(result)
            .ifPresent(
                reason ->
                    LogEvent.SETTING_DOUBTFUL.log(LOG, "evaluation.compare-from-step", reason));
      }
      reports.add(result.promoted(rungs.passed));
    }
    return Outcome.Evaluated.of(reports);
  }

  /** Notifies the engine's listener whenever the program reaches a new {@linkplain Rungs rung}. */
  private final class RungListener implements EvaluationMethod.StepListener {
    private final long first;
    private final Listener listener;
    private int last = -1;

    /** The number of rungs that the program has passed. */
    private volatile int passed;

    RungListener(long first, Listener listener) {
      this.first = first;
      this.listener = listener;
    }

    @Override
    public void printed(Report result) {
      watch.printed(result);
    }

    @Override
    public void reached(long step, Report result) {
      watch.reached(step);
      passed = last + 1;
      int rung = Rungs.reached(first, step);
      if (rung > last) {
        last = rung;
        listener.reached(rung, result.promoted(passed));
      }
    }
  }

  @Override
  public void install(List<BlockValue> blocks) {
    // there are no shared weights
  }

  @Override
  public Training train(Work.TrainShared work, List<BlockValue> base, Listener listener) {
    throw new UnsupportedOperationException("a program does not train shared weights");
  }

  @Override
  public void close() {
    program.close();
  }
}
