package org.actornas.languagemodel.speed;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import org.actornas.checkpoint.Disk;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.runs.json.JsonText;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;

/**
 * Persists the {@link TokenTimes} of a model size in the folder of runs. Two measurements differ
 * more than two cells do, so all workers, resumed searches and later searches use the first one.
 */
public final class TokenTimesFile {
  private TokenTimesFile() {}

  /**
   * Reads the times, and measures them first if the folder has none. The other workers of the
   * process wait meanwhile, so that they do not disturb the measurement.
   *
   * @param progress runs before each timed call
   * @throws UncheckedIOException if the file is damaged or cannot be written
   */
  public static synchronized TokenTimes load(
      Path runs,
      Cells cells,
      TrainingSettings settings,
      Corpus corpus,
      SessionSettings session,
      Runnable progress) {
    RecurrentCell any = cells.cell(Architecture.of(new int[2 * cells.nodes() - 1]));
    CellShape shape = settings.shape(any, cells.nodeForm(), corpus);
    Path file = runs.resolve(name(cells, settings.sizes(), shape.sizes(), session));
    try {
      if (!Files.exists(file)) {
        Files.createDirectories(runs);

        try (TimedModels models = new TimedModels(shape, settings, corpus, session)) {
          create(
              file,
              ProbeTiming.measure(
                  cells,
                  settings.sizes().tokens(),
                  (cell, whole) -> {
                    if (Thread.currentThread().isInterrupted()) {
                      throw new CancellationException("the timing was interrupted");
                    }
                    progress.run();
                    return models.microseconds(cell, whole);
                  }));
        }
      }
      TokenTimes times =
          JsonText.read(
              new String(Files.readAllBytes(file), StandardCharsets.UTF_8), TokenTimes.class);
      if (times.children().size() != cells.nodes() - 1) {
        throw new JsonParseException("the times are those of another number of nodes");
      }
      return times;
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(
          file + " is damaged. Delete it, and the times are measured again", e);
    } catch (IOException e) {
      throw new UncheckedIOException(file + " can't be written or read: " + e, e);
    }
  }

  private static String name(
      Cells cells, TrainingSettings.Sizes sizes, WeightsShape model, SessionSettings session) {
    return String.format(
        Locale.ROOT,
        "token-times-%s-%s-%s-n%d-e%d-h%d-v%d-b%d-t%d.json",
        session.device().isGpu() ? "gpu" : "cpu",
        cells.nodeForm().label()
            + (model.projected() ? "-projected" : "")
            + (model.memory() ? "-memory" : ""),
        cells.output().label(),
        cells.nodes(),
        model.embedding(),
        model.hidden(),
        model.vocabulary(),
        sizes.batch(),
        sizes.steps());
  }

  /** Writes the file, unless another process has done so in the meantime. */
  static void create(Path file, TokenTimes times) throws IOException {
    Path folder =
        Files.createTempDirectory(file.toAbsolutePath().resolveSibling(""), ".token-times");
    try {
      Files.move(
          Files.writeString(
              folder.resolve("new"),
              JsonText.write(times) + "\n",
              StandardOpenOption.CREATE_NEW,
              StandardOpenOption.SYNC),
          file);
    } catch (FileAlreadyExistsException e) {
      // the first measurement counts
    } finally {
      Disk.deleteAll(folder);
    }
  }
}
