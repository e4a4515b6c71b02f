package org.actornas.programs.supernet;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.work.Report;
import org.actornas.runs.json.JsonText;

/**
 * {@code best/result.json}: all that the program has measured after a training from scratch.
 *
 * @param kept the minibatches of the best weights, which the numbers are about; 0 if the training
 *     has kept its last ones
 */
public record SupernetResult(
    long minibatches,
    Map<String, Double> numbers,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) long kept) {
  public SupernetResult {
    if (numbers == null || numbers.values().stream().anyMatch(Objects::isNull)) {
      throw new IllegalArgumentException("it should have an object of 'numbers'");
    }
  }

  public SupernetResult(long minibatches, Map<String, Double> numbers, Report validated) {
    this(minibatches, numbers, Math.max(0, validated.training().kept()));
  }

  /** The numbers of a report, with its main objective even if that is the reward. */
  public static Map<String, Double> numbers(Report report, Objective main) {
    Map<String, Double> numbers = report.numbersByName();
    numbers.put(main.name(), main.of(report));
    return numbers;
  }

  /** Reads the file of a run; empty if it has none. */
  public static Optional<SupernetResult> read(Path run) throws IOException {
    return JsonText.readFile(RunFile.TRAINING_RESULT.in(run), SupernetResult.class);
  }

  /** Lists the numbers for people. */
  public String text() {
    return SupernetWinner.list(Report.NamedNumber.all(numbers))
        + (kept == 0 || kept == minibatches
            ? ""
            : String.format(Locale.ROOT, ", with the weights of minibatch %,d", kept));
  }
}
