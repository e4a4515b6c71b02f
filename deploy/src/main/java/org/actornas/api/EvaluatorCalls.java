package org.actornas.api;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.CancellationException;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.output.MetricAccumulator;
import org.actornas.programs.output.StepOrder;
import org.actornas.programs.trial.EvaluationMethod;
import org.actornas.programs.trial.Scoring;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Report.NamedNumber;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the user's evaluator for a worker. Each call runs on a new thread, so that the worker's own
 * thread can report progress and interrupt the call.
 */
final class EvaluatorCalls implements EvaluationMethod {
  private static final Logger LOG = LoggerFactory.getLogger(EvaluatorCalls.class);
  private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(1);

  private final Evaluator evaluator;
  private final ProgramSettings settings;
  private final Scoring scoring;
  private final Runnable progress;
  private WatchedValues latest = new WatchedValues(Map.of());

  /**
   * @param settings the timeout and the number of attempts
   * @param progress a callback that runs once a second during an evaluation
   */
  EvaluatorCalls(
      Evaluator evaluator, ProgramSettings settings, Scoring scoring, Runnable progress) {
    this.evaluator = evaluator;
    this.scoring = scoring;
    this.settings = settings;
    this.progress = progress;
  }

  @Override
  public Report run(String name, String architectureJson, StepListener steps) {
    latest = new WatchedValues(JavaValues.choices(architectureJson).values());
    Choices choices = new Choices(latest);
    Report result = attempt(name, choices, steps);
    for (int i = 1; i < settings.attempts() && result.isWorthRepeating(); i++) {
      LogEvent.EVALUATION_REPEATED.log(LOG, name, result.failure());
      result = attempt(name, choices, steps);
    }
    return result;
  }

  @Override
  public boolean hasRead(String decision) {
    return latest.hasRead(decision);
  }

  private Report attempt(String name, Choices choices, StepListener steps) {
    Call call = new Call(choices, steps);
    Thread thread = new Thread(call, "evaluation-" + name);
    thread.setDaemon(true);
    thread.start();
    long started = System.nanoTime();
    boolean isCancelled = false;
    boolean isLate = false;
    while (thread.isAlive()) {
      try {
        thread.join(SIGN_OF_LIFE.toMillis());
        progress.run();
        if (!isLate && System.nanoTime() - started > settings.timeout().toNanos()) {
          isLate = true;
          thread.interrupt();
        }
      } catch (InterruptedException e) {
        isCancelled = true;
        thread.interrupt();
      }
    }
    if (isCancelled) {
      throw new CancellationException("The evaluation was cancelled.");
    }
    return isLate
        ? Report.failed(
                "The evaluator was interrupted because it ran longer than %s s"
                    .formatted(settings.timeoutSeconds()))
            .timedOut(settings.timeout())
        : call.result;
  }

  /** One call of the evaluator. */
  private final class Call implements Runnable, Evaluator.Steps {
    private final Choices choices;
    private final StepListener steps;
    private final MetricAccumulator metrics;
    private final StepOrder order;
    private volatile Report result = Report.failed("The evaluator did not end");

    Call(Choices choices, StepListener steps) {
      this.choices = choices;
      this.steps = steps;
      this.order = new StepOrder(scoring, steps);
      this.metrics = new MetricAccumulator(scoring, "The evaluator returned", steps);
    }

    @Override
    public void run() {
      try {
        Evaluation last = evaluator.evaluate(choices, this);
        if (scoring.takesLastReward()) {
          result = result(last);
        } else {
          metrics.add(OptionalDouble.empty(), numbers(last));
          result = metrics.result();
        }
        result = result.ofNormalEnd();
      } catch (Throwable failure) { // includes OutOfMemoryError
        result = Report.failed(describe(failure));
      }
    }

    @Override
    public void text(String name, String text) {
      steps.recorded(name, text);
    }

    @Override
    public void report(long step, Evaluation intermediate) {
      if (Thread.currentThread().isInterrupted()) {
        throw new CancellationException("the search needs no further result of this evaluation");
      }
      if (scoring.takesLastReward()) {
        order.measured((double) step, intermediate.reward());
        steps.reached(step, result(intermediate));
      } else {
        metrics.add(OptionalDouble.of((double) step), numbers(intermediate));
      }
    }
  }

  private Map<String, Double> numbers(Evaluation evaluation) {
    Map<String, Double> numbers = new LinkedHashMap<>(evaluation.numbers());
    if (scoring.objectives().main().measuresReward() || !Double.isNaN(evaluation.reward())) {
      numbers.put(Objective.REWARD.name(), evaluation.reward());
    }
    return numbers;
  }

  private static Report result(Evaluation evaluation) {
    if (!Double.isFinite(evaluation.reward())) {
      String reason =
          "The evaluator returned the reward %s, which is not a finite number"
              .formatted(evaluation.reward());
      boolean lacksObjective =
          Double.isNaN(evaluation.reward())
              && !evaluation.numbers().isEmpty()
              && !evaluation.numbers().containsKey("loss");
      return lacksObjective
          ? Report.failed(
              "%s. To optimize one of %s, name it as an objective"
                  .formatted(reason, evaluation.numbers().keySet()))
          : Report.failed(reason).asInvalid();
    }
    return Report.of(
        evaluation.reward(),
        evaluation.numbers().entrySet().stream()
            .filter(number -> Double.isFinite(number.getValue()))
            .map(number -> new NamedNumber(number.getKey(), number.getValue()))
            .toList());
  }

  /** Describes an exception and the line that threw it. */
  private static String describe(Throwable failure) {
    StackTraceElement[] trace = failure.getStackTrace();
    return "The evaluator threw " + failure + (trace.length == 0 ? "" : " at " + trace[0]);
  }

  @Override
  public void close() {
    // nothing to do: NativeCalls interrupts the worker's thread, which ends run()
  }
}
