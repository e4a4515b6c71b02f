package org.actornas.recurrent.export;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.RunFile;
import org.actornas.recurrent.training.model.WeightSet;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.Reading;

/** A trained model from which a training on another text begins. */
public record BaseModel(Lexicon lexicon, WeightSet weights) {
  /**
   * Reads an exported model, or the files of {@link #write}.
   *
   * @param fallback the rules of a model that has recorded none
   */
  public static BaseModel read(Path folder, Reading fallback) throws IOException {
    return new BaseModel(
        Lexicon.read(folder, fallback), Npz.read(folder.resolve(BestCellFolder.WEIGHTS)));
  }

  /** Reads the model from which a run began; empty if it began from scratch. */
  public static Optional<BaseModel> of(Path run, Reading fallback) throws IOException {
    return isIn(run) ? Optional.of(read(RunFile.BASE.in(run), fallback)) : Optional.empty();
  }

  public static boolean isIn(Path run) {
    return Files.isDirectory(RunFile.BASE.in(run));
  }

  /** Puts a copy into a run, which then does not depend on the first one. */
  public void write(Path run) throws IOException {
    Path folder = Files.createDirectories(RunFile.BASE.in(run));
    lexicon.write(folder);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Npz.write(weights, bytes);
    FileChanges.unfenced().write(folder.resolve(BestCellFolder.WEIGHTS), bytes.toByteArray());
  }
}
