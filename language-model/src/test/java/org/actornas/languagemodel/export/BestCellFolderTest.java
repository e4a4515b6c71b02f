package org.actornas.languagemodel.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.actornas.languagemodel.dropout.Dropouts;
import org.actornas.languagemodel.dropout.Penalties;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.ArchitectureJson;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.languagemodel.training.TrainedCell;
import org.actornas.languagemodel.training.Trainer;
import org.actornas.languagemodel.training.TrainingListener;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.SgdMethod;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.CorpusFolder;
import org.actornas.text.corpus.Reading;
import org.actornas.text.corpus.Split;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tensorflow.Result;
import org.tensorflow.SavedModelBundle;
import org.tensorflow.Signature;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.ndarray.StdArrays;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

class BestCellFolderTest {
  @TempDir private Path dir;

  /** A text of short lines in which most words determine the next one. */
  private Corpus corpus() throws IOException {
    RandomGenerator draws = new CounterRandom(8).at(Purpose.BUFFER_SAMPLE, 1);
    for (String name : List.of("train", "valid", "test")) {
      List<String> lines = new ArrayList<>();
      for (int line = 0; line < (name.equals("train") ? 200 : 40); line++) {
        StringBuilder words = new StringBuilder();
        int word = draws.nextInt(9);
        for (int i = 0; i < 4 + draws.nextInt(3); i++) {
          // the held-out texts have words that the vocabulary lacks
          String rare = name.equals("train") ? "<unk>" : "rare";
          words.append(word == 8 ? rare : "w" + word).append(' ');
          word = draws.nextFloat() < 0.8f ? (word * 2 + 1) % 9 : draws.nextInt(9);
        }
        lines.add(words.toString().strip());
      }
      Files.write(dir.resolve(name + ".txt"), lines);
    }
    return CorpusFolder.load(dir, Reading.words(0));
  }

  private static TrainedCell trained(
      Corpus corpus, NodeForm form, CellOutput output, int embedding, float maxHiddenNorm) {
    RecurrentCell cell = new RecurrentCell(Architecture.parse("0 0 1 0 3 1 2 2 0"), output);
    return trained(corpus, form, cell, embedding, maxHiddenNorm);
  }

  /** Trains a cell with the hidden size 7. */
  static TrainedCell trained(
      Corpus corpus, NodeForm form, RecurrentCell cell, int embedding, float maxHiddenNorm) {
    TrainingSettings settings =
        new TrainingSettings(
            new TrainingSettings.Sizes(embedding, 7, 4, 5),
            new Regularization(
                new Dropouts(0, 0.1f, 0, 0.1f, 0), Penalties.NONE, maxHiddenNorm, 0.5f),
            // with a higher learning rate, rounding errors decide whether a plain cell learns
            new TrainingSettings.Descent(1, new SgdMethod(0.4f)),
            new TrainingSettings.Limits(3, 0, Optional.empty()),
            3,
            11);
    try (Trainer trainer =
        new Trainer(
            settings, cell, form, corpus, SessionSettings.singleThreaded(), System::nanoTime)) {
      trainer.train(TrainingListener.NONE, () -> false);
      return trainer.finish();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "HIGHWAY,LEAVES,7,0.8",
    "HIGHWAY,ALL,4,Infinity",
    "PLAIN,ALL,7,0.5",
    "PLAIN,LEAVES,5,25"
  })
  void a_plain_program_finds_the_test_perplexity_from_the_exported_files(
      NodeForm form, CellOutput output, int embedding, float maxHiddenNorm) throws IOException {
    Corpus corpus = corpus();
    Path best = dir.resolve("best");

    BestCellFolder.write(best, trained(corpus, form, output, embedding, maxHiddenNorm), corpus);

    JsonNode result = new ObjectMapper().readTree(best.resolve("result.json").toFile());
    PlainRecomputation plain = new PlainRecomputation(best);
    double test = result.get("test_perplexity").asDouble();
    assertThat(plain.perplexity(dir.resolve("test.txt"))).isCloseTo(test, within(1e-5 * test));
    // the comparison is only meaningful if the model has learned something
    assertThat(test).isLessThan(0.8 * corpus.unigramPerplexity(Split.TEST));
  }

  @Test
  void the_samples_repeat_and_a_model_without_any_is_still_exported() throws IOException {
    Corpus corpus = corpus();
    TrainedCell trained = trained(corpus, NodeForm.HIGHWAY, CellOutput.LEAVES, 7, 25);
    Path best = dir.resolve("best");
    Path samples = best.resolve(BestCellFolder.SAMPLES);

    BestCellFolder.write(best, trained, corpus);
    List<String> first = Files.readAllLines(samples);
    BestCellFolder.write(best, trained, corpus);

    assertThat(first)
        .hasSize(5)
        .allMatch(line -> line.matches("w\\d( w\\d)*"))
        .isEqualTo(Files.readAllLines(samples));

    Arrays.fill(trained.weights().get("softmax_bias").values(), Float.NaN);
    BestCellFolder.write(best, trained, corpus);

    assertThat(samples).isEmptyFile();
    assertThat(best.resolve("result.json")).exists();
  }

  @Test
  void every_file_says_what_was_trained() throws IOException {
    Corpus corpus = corpus();
    TrainedCell trained =
        trained(corpus, NodeForm.HIGHWAY, CellOutput.LEAVES, 7, Float.POSITIVE_INFINITY);

    BestCellFolder.write(dir.resolve("best"), trained, corpus);

    Path best = dir.resolve("best");
    JsonNode result = new ObjectMapper().readTree(best.resolve("result.json").toFile());
    List<String> keys = new ArrayList<>();
    result.fieldNames().forEachRemaining(keys::add);
    assertThat(keys)
        .containsExactly(
            "valid_perplexity",
            "test_perplexity",
            "tokens_scored",
            "tokens_left_out",
            "test_streams",
            "max_hidden_norm",
            "seed",
            "epochs",
            "ended",
            "unigram_valid_perplexity",
            "quality",
            "unknown_words",
            "parameters",
            "memory",
            "repeated_test_share",
            "minibatches",
            "passes");
    assertThat(result.get("max_hidden_norm").isNull()).isTrue();
    assertThat(result.get("valid_perplexity").asDouble())
        .isEqualTo(trained.scores().valid().perplexity());
    Map<String, float[]> weights = new PlainRecomputation(best).weights();
    assertThat(weights).hasSameSizeAs(trained.weights().arrays());
    weights.forEach(
        (name, values) ->
            assertThat(values).as(name).isEqualTo(trained.weights().get(name).values()));
    assertThat(Files.readAllLines(best.resolve("vocabulary.txt")))
        .isEqualTo(corpus.vocabulary().words());
    assertThat(ArchitectureJson.parse(Files.readString(best.resolve("architecture.json"))))
        .isEqualTo(new ArchitectureJson(trained.shape().cell(), NodeForm.HIGHWAY));
    assertThat(best).isDirectoryNotContaining("glob:**.tmp");
  }

  @ParameterizedTest
  @CsvSource({"HIGHWAY,ALL,7,0.8", "PLAIN,LEAVES,5,Infinity"})
  void the_saved_model_gives_the_log_probabilities_that_the_trainer_scored(
      NodeForm form, CellOutput output, int embedding, float maxHiddenNorm) throws IOException {
    Corpus corpus = corpus();
    TrainedCell trained = trained(corpus, form, output, embedding, maxHiddenNorm);
    Path best = dir.resolve("best");
    BestCellFolder.write(best, trained, corpus);
    int[] test = corpus.tokens(Split.TEST);
    int length = test.length / 3;
    double loss = 0;

    try (SavedModelBundle model =
        SavedModelBundle.load(best.resolve("saved_model").toString(), "serve")) {
      Map<String, String> outputs = new HashMap<>();
      model
          .function(Signature.DEFAULT_KEY)
          .signature()
          .getOutputs()
          .forEach((name, tensor) -> outputs.put(name, tensor.shape.toString()));
      assertThat(outputs)
          .containsEntry(ExportedModel.NEXT_STATE, "[-1, 7]")
          .containsEntry(
              ExportedModel.LOG_PROBABILITIES,
              "[-1, -1, %d]".formatted(corpus.vocabulary().size()));
      assertThat(model.metaGraphDef().getGraphDef().getNodeList())
          .as("the program that loads the model chooses the device")
          .allMatch(node -> node.getDevice().isEmpty());
      float[][] state = new float[3][7];
      // feeds the text in two chunks, carrying the state over
      for (int from = 0, to = 40; from < length - 1; from = to, to = length - 1) {
        int[][] tokens = new int[3][to - from];
        for (int stream = 0; stream < 3; stream++) {
          System.arraycopy(test, stream * length + from, tokens[stream], 0, to - from);
        }
        try (TInt32 tokensIn = TInt32.tensorOf(StdArrays.ndCopyOf(tokens));
            TFloat32 stateIn = TFloat32.tensorOf(StdArrays.ndCopyOf(state));
            Result result =
                model.call(Map.of(ExportedModel.TOKENS, tokensIn, ExportedModel.STATE, stateIn))) {
          TFloat32 logs = (TFloat32) result.get(ExportedModel.LOG_PROBABILITIES).orElseThrow();
          assertThat(logs.shape()).isEqualTo(Shape.of(3, to - from, corpus.vocabulary().size()));
          for (int stream = 0; stream < 3; stream++) {
            for (int k = from; k < to; k++) {
              loss -= logs.getFloat(stream, k - from, test[stream * length + k + 1]);
            }
          }
          state =
              StdArrays.array2dCopyOf(
                  (TFloat32) result.get(ExportedModel.NEXT_STATE).orElseThrow());
        }
      }
    }

    assertThat(Math.exp(loss / trained.scores().test().tokensScored()))
        .isCloseTo(trained.scores().test().perplexity(), within(1e-4));
  }
}
