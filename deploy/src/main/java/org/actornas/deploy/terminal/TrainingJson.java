package org.actornas.deploy.terminal;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.actornas.recurrent.export.TrainingResult;
import org.actornas.recurrent.training.TrainingListener;
import org.actornas.runs.json.JsonText;
import org.jspecify.annotations.Nullable;

/**
 * Prints the epochs of a training run as JSON lines, in the format that a search expects from an
 * evaluation program. {@code loss} is the validation loss, in nats per token.
 */
public final class TrainingJson implements TrainingListener {
  private final PrintStream out;
  private final @Nullable Double time;
  private Optional<Epoch> unsaved = Optional.empty();

  private record EpochLine(
      int step,
      double loss,
      double perplexity,
      double trainPerplexity,
      double seconds,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double microsecondsPerToken) {}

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
   */
  public TrainingJson(PrintStream out, @Nullable Double time) {
    this.time = time;
    this.out = out;
  }

  @Override
  public void epoch(Epoch epoch) {
    unsaved = Optional.of(epoch);
  }

  /**
   * Prints the epoch after its checkpoint is saved, so that every printed epoch is known to be on
   * disk.
   */
  @Override
  public void checkpoint(Path manifest, Duration took) {
    unsaved.ifPresent(this::print);
    unsaved = Optional.empty();
  }

  private void print(Epoch epoch) {
    double best = epoch.perplexity().best();
    out.println(
        JsonText.write(
            new EpochLine(
                epoch.epoch(),
                Math.log(best),
                best,
                epoch.perplexity().train(),
                epoch.secondsSpent(),
                time)));
    out.flush();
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
