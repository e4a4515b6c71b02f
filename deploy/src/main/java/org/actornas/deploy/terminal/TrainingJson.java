package org.actornas.deploy.terminal;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.languagemodel.export.TrainingResult;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.trial.Objective;
import org.actornas.runs.json.JsonText;
import org.jspecify.annotations.Nullable;

/**
 * Prints the epochs of a training run as JSON lines, in the format that a search expects from an
 * evaluation program. {@code loss} is the validation loss, in nats per token.
 */
public final class TrainingJson extends AppenderBase<ILoggingEvent> {
  private final PrintStream out;
  private final Optional<Objective> ofSupernet;
  private final @Nullable Double time;

  /** The lines of the current lease, and those of finished leases that no checkpoint has yet. */
  private final List<Record> training = new ArrayList<>();

  private final List<Record> unsaved = new ArrayList<>();

  private record EpochLine(
      int step,
      double loss,
      double perplexity,
      double trainPerplexity,
      double seconds,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double microsecondsPerToken) {}

  private record LeaseLine(long minibatches, Map<String, Double> numbers) {}

  private record LastLine(
      double loss,
      double perplexity,
      double testPerplexity,
      int epochs,
      @Nullable Long parameters,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double testBitsPerByte,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double microsecondsPerToken) {}

  /**
   * @param time the microseconds per token of the cell; null to print none
   * @param ofSupernet the main objective of a supernet, which gets a line for each lease
   */
  public TrainingJson(PrintStream out, @Nullable Double time, Optional<Objective> ofSupernet) {
    this.ofSupernet = ofSupernet;
    this.time = time;
    this.out = out;
  }

  /** Prints an epoch once a checkpoint has it, so that a resumed training does not repeat it. */
  @Override
  protected void append(ILoggingEvent event) {
    String name = event.getMessage();
    if (LogEvent.TRAINING_EPOCH.label().equals(name)) {
      double best = number(event, "best_perplexity").doubleValue();
      training.add(
          new EpochLine(
              number(event, "epoch").intValue(),
              Math.log(best),
              best,
              number(event, "train_perplexity").doubleValue(),
              number(event, "seconds").doubleValue(),
              time));
    } else if (LogEvent.FINALIST_TRAINED.label().equals(name)) {
      unsaved.addAll(training);
      training.clear();
      long done = FinalsLines.number(event, "minibatches").longValue();
      double value = FinalsLines.number(event, "perplexity").doubleValue();
      ofSupernet
          .filter(any -> Double.isFinite(value))
          .ifPresent(main -> unsaved.add(new LeaseLine(done, Map.of(main.name(), value))));
    } else if (LogEvent.CHECKPOINT_WRITTEN.label().equals(name)
        || LogEvent.SEARCH_FINISHED.label().equals(name)) {
      unsaved.forEach(line -> out.println(JsonText.write(line)));
      unsaved.clear();
      out.flush();
    }
  }

  private static Number number(ILoggingEvent event, String key) {
    return (Number) event.getKeyValuePairs().get(LogEvent.TRAINING_EPOCH.keys().indexOf(key)).value;
  }

  /** Returns the last line, which has the result of the training. */
  public static String summary(TrainingResult result, @Nullable Double time) {
    double valid = result.validPerplexity();
    return JsonText.write(
        new LastLine(
            Math.log(valid),
            valid,
            result.testPerplexity(),
            result.epochs(),
            result.parameters(),
            result.testBitsPerByte(),
            time));
  }
}
