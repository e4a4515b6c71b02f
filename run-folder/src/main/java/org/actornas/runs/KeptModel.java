package org.actornas.runs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.json.JsonText;
import org.slf4j.LoggerFactory;

/** Keeps the model of the finals when another one is about to take its place. */
public final class KeptModel {

  private KeptModel() {}

  /**
   * Renames {@code best/} to {@code best-of-finals-N/}, and moves the winner's checkpoint into it.
   * The architecture and its drawings stay in {@code best/} too. Does nothing if the run has no
   * finals.
   *
   * @param reason the reason for the log
   */
  public static void setAside(Path run, String reason) throws IOException {
    if (Files.notExists(RunFile.FINALS_RESULT.in(run))) {
      return;
    }
    Path kept = places(run).filter(Files::notExists).findFirst().orElseThrow();
    Files.move(RunFile.BEST.in(run), kept);
    Files.createDirectory(RunFile.BEST.in(run));
    for (RunFile file : List.of(RunFile.BEST_ARCHITECTURE, RunFile.BEST_SVG, RunFile.BEST_DOT)) {
      if (Files.exists(kept.resolve(file.fileName()))) {
        Files.copy(kept.resolve(file.fileName()), file.in(run));
      }
    }
    if (Files.exists(RunFile.WINNER_CHECKPOINT.in(run))) {
      Files.move(RunFile.WINNER_CHECKPOINT.in(run), kept.resolve("checkpoint"));
    }
    LogEvent.MODEL_SET_ASIDE.log(LoggerFactory.getLogger(KeptModel.class), kept, reason);
  }

  /** Reads the result of a run's latest finals, also if their model was set aside. */
  public static Optional<FinalsResult> finals(Path run) throws IOException {
    Optional<Path> kept = places(run).takeWhile(Files::exists).reduce((earlier, later) -> later);
    return kept.isEmpty() || Files.exists(RunFile.FINALS_RESULT.in(run))
        ? FinalsResult.read(run)
        : JsonText.readFile(
            kept.get().resolve(RunFile.FINALS_RESULT.fileName()), FinalsResult.class);
  }

  private static Stream<Path> places(Path run) {
    return IntStream.iterate(1, number -> number + 1)
        .mapToObj(number -> run.resolve(RunFile.BEST + "-of-finals-" + number));
  }
}
