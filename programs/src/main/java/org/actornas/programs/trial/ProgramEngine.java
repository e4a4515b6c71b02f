package org.actornas.programs.trial;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Course;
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
  private final LongSupplier millis;
  private final LongSupplier nanoTime;

  /** The version of the code that gave this worker's first result. */
  private Optional<String> firstCode = Optional.empty();

  /**
   * @param json a function that converts an architecture to the JSON that the program reads
   * @param watch knows the first step at which an architecture can be stopped early
   * @param millis the time since 1970
   * @param nanoTime a monotonic clock
   */
  public ProgramEngine(
      EvaluationMethod program,
      Function<Architecture, String> json,
      StepWatch watch,
      LongSupplier millis,
      LongSupplier nanoTime) {
    this.program = program;
    this.json = json;
    this.watch = watch;
    this.millis = millis;
    this.nanoTime = nanoTime;
  }

  @Override
  public Outcome.Evaluated evaluate(Work.Evaluate work, long weightsVersion, Listener listener) {
    List<Report> reports = new ArrayList<>();
    TaskRemarks remarks = new TaskRemarks(work.architectures().size());
    for (Architecture architecture : work.architectures()) {
      remarks.beginTrial();
      boolean isOnly = work.architectures().size() == 1;
      String evaluation = work.minibatch() + (isOnly ? "" : "/" + reports.size());
      RungListener rungs =
          new RungListener(
              reports.isEmpty() ? watch.firstRung() : 0,
              listener,
              new StepCurve(watch.objective(), work.architectures().size()),
              remarks);
      String choices = json.apply(architecture);
      Report given = program.run(evaluation, choices, rungs);
      ValidationLoss.beside(given, watch.scoring()).ifPresent(rungs::rejected);
      watch
          .reads()
          .filter(_ -> given.isComplete())
          .flatMap(reads -> reads.add(architecture, program::hasRead))
          .ifPresent(rungs::rejected);
      changedCode(given).ifPresent(rungs::rejected);
      Report result = rungs.unlessRejected(given);
      if (result.endsSearch()) {
        reports.add(rungs.withProgress(result));
        return withoutFurtherTrials(reports, work);
      }
      if (result.hasFailed()) {
        LogEvent.EVALUATION_FAILED.log(LOG, evaluation, result.failure(), choices);
      } else if (!result.stopped()) { // a trial that prunes itself shows nothing about the steps
        watch
            .succeeded(result)
            .ifPresent(reason -> rungs.doubt("evaluation.compare-from-step", reason));
      }
      reports.add(rungs.withProgress(result));
    }
    return Outcome.Evaluated.of(reports);
  }

  /** A script may be corrected until it gives a result. Later results would not be comparable. */
  private Optional<String> changedCode(Report result) {
    String code = program.code();
    if (firstCode.isEmpty() && !result.hasFailed()) {
      firstCode = Optional.of(code);
    }
    return firstCode
        .filter(first -> !first.equals(code))
        .map(
            first ->
                "the script or a source file that it uses had changed: %s gave the earlier results, and this trial ran %s. To resume this search, undo the change. Otherwise finish your edits, and let trials write code only to {nas.trial-directory}."
                    .formatted(first, code));
  }

  private static Outcome.Evaluated withoutFurtherTrials(List<Report> reports, Work.Evaluate work) {
    Report skipped = Report.rejection("The search has ended before this evaluation.");
    reports.addAll(Collections.nCopies(work.architectures().size() - reports.size(), skipped));
    return Outcome.Evaluated.of(reports);
  }

  /** Notifies the engine's listener whenever the program reaches a new {@linkplain Rungs rung}. */
  private final class RungListener implements EvaluationMethod.StepListener {
    private final long first;
    private final Listener listener;
    private final StepCurve curve;
    private final TaskRemarks remarks;
    private final long startMillis = millis.getAsLong();
    private final long startNanos = nanoTime.getAsLong();
    private Optional<String> rejection = Optional.empty();
    private int last = -1;
    private long firstStep = Long.MAX_VALUE;

    /** The number of rungs that the program has passed. */
    private int passed;

    RungListener(long first, Listener listener, StepCurve curve, TaskRemarks remarks) {
      this.remarks = remarks;
      this.first = first;
      this.listener = listener;
      this.curve = curve;
    }

    /** Adds the passed rungs and the course so far. */
    synchronized Report withProgress(Report result) {
      double seconds = TimeUnit.NANOSECONDS.toMicros(nanoTime.getAsLong() - startNanos) / 1e6;
      return result
          .promoted(passed)
          .with(
              new Course(startMillis, seconds, curve.points(), program.code(), remarks.ofTrial()));
    }

    @Override
    public synchronized void measured(double step, double reward) {
      curve.add(step, reward);
    }

    @Override
    public void doubted(String reason) {
      doubt("evaluation.command", reason);
    }

    @Override
    public synchronized void rejected(String reason) {
      rejection = rejection.or(() -> Optional.of(reason));
    }

    /** The program's own failure comes first, because it may have cut the output short. */
    synchronized Report unlessRejected(Report result) {
      boolean hasEnded = !result.hasFailed() || result.lacksResult();
      return rejection.filter(_ -> hasEnded).map(result::rejected).orElse(result);
    }

    void doubt(String setting, String reason) {
      remarks.doubt(reason); // in each task, because a task's result may be lost
      if (watch.isNew(reason)) {
        LogEvent.SETTING_DOUBTFUL.log(LOG, setting, reason);
      }
    }

    @Override
    public void recorded(String name, String text) {
      remarks.record(name, text).ifPresent(this::doubted);
    }

    @Override
    public void quoted(String name, String line) {
      remarks.quote(name, line);
    }

    @Override
    public void sawUnit(String name, String unit) {
      if (!watch.scoring().units().containsKey(name)) { // every worker has converted to that unit
        remarks.unit(name, unit);
      }
    }

    @Override
    public void printed(Report result) {
      watch.printed(result);
    }

    @Override
    public synchronized void reached(long step, Report result) {
      firstStep = Math.min(firstStep, step);
      watch.reached(step, step == firstStep);
      passed = last + 1;
      int rung = Rungs.reached(first, step);
      // A stop at the last step saves no training. Only the first rung is the user's own choice.
      if (rung > last && (rung == 0 || !watch.isLast(step))) {
        last = rung;
        listener.reached(rung, withProgress(result));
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
