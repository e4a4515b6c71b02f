package org.actornas.languagemodel.export;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.cell.PartModel;
import org.actornas.languagemodel.form.ArchitectureJson;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.languagemodel.inference.Sampling;
import org.actornas.languagemodel.inference.TextSampler;
import org.actornas.languagemodel.inference.TextSampler.Request;
import org.actornas.languagemodel.inference.TextSampler.Unit;
import org.actornas.languagemodel.training.TrainedCell;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.runs.json.JsonText;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Lexicon;

/**
 * Exports a trained cell for {@code nas}, NumPy, TensorFlow and PyTorch. Other programs can compute
 * the same perplexity from these files, which docs/files.md describes.
 */
public final class BestCellFolder {
  /** The file with generated sentences, one per line. It is empty if the model generates none. */
  public static final String SAMPLES = RunFile.SAMPLES.fileName();

  static final String WEIGHTS = "weights.npz";

  private static final int SAMPLE_COUNT = 5;
  private static final int SAMPLE_DRAWS = 20;
  private static final int SAMPLE_WORDS = 14;
  private static final int SAMPLE_SUBWORDS = 160;
  private static final int SAMPLE_CHARACTERS = 72;
  private static final double SAMPLE_TEMPERATURE = 0.8;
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
    writeModel(folder, trained.shape(), trained.weights(), trained.maxHiddenNorm(), corpus);
    boolean mayQuote = trained.shape().sizes().parts().hasLookup();
    Predicate<String> isShown = line -> mayQuote || !corpus.isQuotedBy(line);
    Files.write(
        folder.resolve(SAMPLES), samples(folder, corpus.lexicon(), trained.seed(), isShown));
    FileChanges.unfenced()
        .write(folder.resolve(RESULT), result(trained).getBytes(StandardCharsets.UTF_8));
  }

  /** Writes the files that run a model, and none about its tests. */
  public static void writeModel(
      Path folder, CellShape shape, WeightSet weights, float maxHiddenNorm, Corpus corpus)
      throws IOException {
    RecurrentCell cell = shape.cell();
    if (cell.parts().lstm() || !shape.sizes().isLstm()) { // a yardstick may be no architecture
      Files.writeString(
          folder.resolve(RunFile.BEST_ARCHITECTURE.fileName()),
          new ArchitectureJson(cell, shape.sizes().nodeForm()).text());
    }
    corpus.lexicon().write(folder);
    if (corpus.lexicon().reading().isRaw()) {
      Files.writeString(
          folder.resolve(ExportedModel.SAMPLING_FILE),
          JsonText.write(new ExportedModel.Defaults(SAMPLE_TEMPERATURE)) + "\n");
    }
    try (OutputStream out =
        new BufferedOutputStream(Files.newOutputStream(folder.resolve(WEIGHTS)))) {
      Npz.write(weights, out);
    }
    Map<String, int[]> data = PartModel.dataOf(shape.sizes().parts(), corpus);
    try (OutputStream out = Files.newOutputStream(folder.resolve("model.safetensors"))) {
      Safetensors.write(weights, data, out);
    }
    Files.writeString(
        folder.resolve("model.py"), new TorchSource(shape, maxHiddenNorm, data).text());
    TransformersFiles.write(folder, corpus.lexicon(), SAMPLE_TEMPERATURE);
    ServingModel.write(folder, shape, weights, maxHiddenNorm, corpus);
  }

  /** Draws sentences that are about a line long at most, and prefers those that are not cut off. */
  private static List<String> samples(
      Path folder, Lexicon lexicon, long seed, Predicate<String> isShown) {
    Sampling sampling = new Sampling(SAMPLE_TEMPERATURE, 1, false);
    try (ExportedModel model = ExportedModel.open(folder, lexicon)) {
      boolean isRaw = lexicon.reading().isRaw();
      int length =
          isRaw ? SAMPLE_SUBWORDS : lexicon.hasCharacters() ? SAMPLE_CHARACTERS : SAMPLE_WORDS;
      TextSampler sampler =
          new TextSampler(
              model,
              new Request(isRaw ? Unit.PASSAGE : Unit.SENTENCE, "", length, List.of()),
              sampling);
      SplittableRandom random = new SplittableRandom(seed);
      Stream<String> lines =
          isRaw
              ? sampler.next(random).added().lines().filter(line -> !line.isBlank())
              : sentences(() -> sampler.next(random));
      return lines.limit(SAMPLE_COUNT).filter(isShown).toList();
    } catch (IOException | RuntimeException e) {
      // Examples are not worth losing a trained model. nas generate reports the cause.
      return List.of();
    }
  }

  /**
   * Returns complete sentences first. It stops once it has enough, because a large model is slow.
   */
  private static Stream<String> sentences(Supplier<TextSampler.Sample> sampler) {
    List<String> complete = new ArrayList<>();
    List<String> cut = new ArrayList<>();
    while (complete.size() < SAMPLE_COUNT && complete.size() + cut.size() < SAMPLE_DRAWS) {
      TextSampler.Sample sentence = sampler.get();
      (sentence.complete() ? complete : cut).add(sentence.added());
    }
    return Stream.concat(complete.stream(), cut.stream());
  }

  private static String result(TrainedCell trained) throws IOException {
    return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(TrainingResult.of(trained))
        + "\n";
  }
}
