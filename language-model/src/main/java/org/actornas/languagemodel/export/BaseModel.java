package org.actornas.languagemodel.export;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.FloatArray;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.runs.SearchFailedException;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.Reading;
import org.actornas.text.subword.Subwords;
import org.actornas.text.subword.TokenizerFile;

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

  /** Lists those files of an exported model that {@link #read} needs. */
  public static List<Path> files(Path folder) {
    return Stream.of(
            BestCellFolder.WEIGHTS,
            Lexicon.VOCABULARY_FILE,
            Lexicon.READING_FILE,
            TokenizerFile.NAME)
        .map(folder::resolve)
        .filter(Files::exists)
        .toList();
  }

  /** Reads the weights that a model takes from a folder, which may also have those of a lookup. */
  public static WeightSet weights(Path folder, CellShape shape) throws IOException {
    WeightSet all = Npz.read(folder.resolve(BestCellFolder.WEIGHTS));
    try {
      return shape.collect(one -> all.get(one.name()).values());
    } catch (IllegalArgumentException e) {
      throw new IOException("it has other sizes than the settings give: " + e.getMessage(), e);
    }
  }

  /**
   * Tells models apart by the biases of their tokens, which any training changes. The folder must
   * be known to be readable.
   */
  public static String fingerprint(Path folder) {
    try {
      WeightSet all = Npz.read(folder.resolve(BestCellFolder.WEIGHTS));
      return Integer.toHexString(Arrays.hashCode(all.get(CellShape.SOFTMAX_BIAS).values()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static SearchFailedException unreadable(Path folder, IOException e) {
    return new SearchFailedException(
        SearchFailedException.Reason.CORPUS,
        "the model in %s (nas.run.base) can't be read: %s%s"
            .formatted(
                folder, e.getMessage(), e instanceof NoSuchFileException ? " is missing" : ""),
        e);
  }

  /** Builds a model with these weights, which the caller closes. */
  public static CellModel open(
      WeightSet weights, CellShape shape, TrainingSettings settings, SessionSettings session) {
    CellModel model =
        new CellModel(
            shape,
            settings.sizes().batch(),
            settings.regularization(),
            session,
            new CounterRandom(settings.seed()));
    try {
      model.write(CellModel.Weights.CURRENT, weights);
      return model;
    } catch (RuntimeException | Error e) {
      model.close();
      throw e;
    }
  }

  /**
   * Returns the first weights for a text. A model that has never seen the end of a document takes
   * it for a line end, because a short training cannot teach it a new token.
   */
  public WeightSet weightsFor(Lexicon text) {
    if (lexicon.hasDocuments() || !text.hasDocuments()) {
      return weights;
    }
    int lineEnd = lexicon.startId();
    Map<String, FloatArray> arrays = new LinkedHashMap<>(weights.arrays());
    for (String name : List.of(CellShape.EMBEDDING, CellShape.DECODER, CellShape.SOFTMAX_BIAS)) {
      arrays.computeIfPresent(
          name,
          (any, rows) -> {
            float[] values = rows.values().clone();
            int width = values.length / rows.shape()[0];
            System.arraycopy(values, lineEnd * width, values, Subwords.END * width, width);
            return new FloatArray(rows.shape(), values);
          });
    }
    return new WeightSet(arrays);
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
