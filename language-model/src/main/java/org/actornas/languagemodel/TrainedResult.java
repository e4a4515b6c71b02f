package org.actornas.languagemodel;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.export.TrainingResult;
import org.actornas.languagemodel.report.TrainedBest;
import org.actornas.languagemodel.training.EndReason;
import org.actornas.runs.json.JsonText;

/** Reads {@code best/result.json}: the perplexities of the trained model. */
public final class TrainedResult {
  private TrainedResult() {}

  /** Reads a run's result file. Empty if it has no trained model. */
  public static Optional<TrainingResult> whole(Path directory) throws IOException {
    Path file = RunFile.TRAINING_RESULT.in(directory);
    Optional<TrainingResult> result = JsonText.readFile(file, TrainingResult.class);
    if (result.stream()
        .anyMatch(
            one -> Double.isNaN(one.validPerplexity()) || Double.isNaN(one.testPerplexity()))) {
      throw new DamagedFileException(
          file, "it should have the numbers 'valid_perplexity' and 'test_perplexity'");
    }
    return result;
  }

  /** Reads the part of the result that the report and the page show. */
  public static Optional<TrainedBest> read(Path directory) throws IOException {
    return whole(directory)
        .map(
            result ->
                new TrainedBest(
                    result.validPerplexity(),
                    result.testPerplexity(),
                    result.epochs(),
                    result.ended().equals(EndReason.TIME_BUDGET.label()),
                    result.validBitsPerByte(),
                    result.testBitsPerByte(),
                    result.gzipBitsPerByte()));
  }
}
