package org.actornas.deploy.evidence;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.actornas.analysis.evidence.TrainedBest;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.deploy.json.JsonText;
import org.actornas.worker.scratch.EndReason;
import org.jspecify.annotations.Nullable;

/** Reads {@code best/result.json}: the perplexities of the best cell, trained from scratch. */
final class TrainedResult {
  private record Keys(
      @Nullable Double validPerplexity,
      @Nullable Double testPerplexity,
      int epochs,
      String ended) {}

  private TrainedResult() {}

  /** Reads a run's result file. Empty if the best cell was not trained from scratch. */
  static Optional<TrainedBest> read(Path directory) throws IOException {
    Path file = directory.resolve("best").resolve("result.json");
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      Keys keys =
          JsonText.read(new String(Files.readAllBytes(file), StandardCharsets.UTF_8), Keys.class);
      if (keys.validPerplexity == null || keys.testPerplexity == null) {
        throw new DamagedFileException(
            file, "it should have the numbers 'valid_perplexity' and 'test_perplexity'");
      }
      return Optional.of(
          new TrainedBest(
              keys.validPerplexity,
              keys.testPerplexity,
              keys.epochs,
              keys.ended.equals(EndReason.TIME_BUDGET.label())));
    } catch (JsonProcessingException e) {
      throw new DamagedFileException(file, e.getOriginalMessage(), e);
    }
  }
}
