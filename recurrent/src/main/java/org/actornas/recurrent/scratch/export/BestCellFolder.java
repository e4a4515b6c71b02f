package org.actornas.recurrent.scratch.export;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.RunFile;
import org.actornas.recurrent.corpus.Corpus;
import org.actornas.recurrent.form.ArchitectureJson;
import org.actornas.recurrent.scratch.TrainedCell;

/**
 * Exports a trained cell for {@code nas}, NumPy, TensorFlow and PyTorch. Other programs can compute
 * the same perplexity from these files, which docs/files.md describes.
 */
public final class BestCellFolder {
  private static final String RESULT = RunFile.TRAINING_RESULT.fileName();
  private static final JsonMapper MAPPER = new JsonMapper();

  private BestCellFolder() {}

  /**
   * Writes the files, replacing existing ones. If {@code result.json} exists, all files are
   * complete.
   *
   * @param folder the destination, created if necessary
   */
  public static void write(Path folder, TrainedCell trained, Corpus corpus) throws IOException {
    Files.createDirectories(folder);
    Files.deleteIfExists(folder.resolve(RESULT));
    Files.writeString(
        folder.resolve(RunFile.BEST_ARCHITECTURE.fileName()),
        new ArchitectureJson(trained.shape().cell(), trained.shape().sizes().nodeForm()).text());
    corpus.lexicon().write(folder);
    try (OutputStream out =
        new BufferedOutputStream(Files.newOutputStream(folder.resolve("weights.npz")))) {
      Npz.write(trained.weights(), out);
    }
    ServingModel.write(folder, trained);
    FileChanges.unfenced()
        .write(folder.resolve(RESULT), result(trained).getBytes(StandardCharsets.UTF_8));
  }

  private static String result(TrainedCell trained) throws IOException {
    return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(TrainingResult.of(trained))
        + "\n";
  }
}
