package org.actornas.languagemodel.inference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.actornas.languagemodel.form.ArchitectureJson;
import org.actornas.languagemodel.form.ArchitectureText;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.tensorflow.Feeds;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.Reading;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tensorflow.Result;
import org.tensorflow.SavedModelBundle;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.ndarray.buffer.DataBuffers;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Compares the loaded model with the graph of its SavedModel, for the models that all releases have
 * stored.
 */
class SavedModelsTest {
  private static final Path STORED = Path.of("..", "target", "stored");

  static List<Path> models() throws IOException {
    try (Stream<Path> files = Files.walk(STORED)) {
      return files
          .filter(folder -> Files.exists(folder.resolve(ExportedModel.GRAPH_FILE)))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("models")
  void a_loaded_model_predicts_as_its_graph_does(Path folder) throws IOException {
    try (ExportedModel model = ExportedModel.open(folder, Lexicon.read(folder, Reading.words(0)))) {
      assertAgrees(folder, model);
    }
  }

  /** Reads a prompt and some drawn tokens, of which a model that copies forgets most. */
  static void assertAgrees(Path folder, ExportedModel model) {
    int size = model.lexicon().vocabulary().size();
    int[] text = new SplittableRandom(1).ints(60, Math.max(0, size - 6), size).toArray();
    try (SavedModelBundle saved =
        SavedModelBundle.load(folder.resolve("saved_model").toString(), "serve")) {
      float[] state =
          new float
              [(int) saved.graph().operationOrThrow(ExportedModel.STATE).output(0).shape().get(1)];
      ExportedModel.Outputs outputs = model.after(model.start(), new int[0]);
      for (int at = 0; at < text.length; at++) {
        int[] window = outputs.state().window();
        for (int back = 1; back <= window.length; back++) {
          state[state.length - back] *= window[window.length - back] < 0 ? 0 : 1;
        }
        outputs =
            at < 30
                ? model.predict(new int[] {text[at]}, outputs.state())
                : model.afterOwn(text[at], outputs.state(), at - 29, at < 45 ? 3 : 0);
        try (TInt32 token = TInt32.tensorOf(Shape.of(1, 1), DataBuffers.of(text[at]));
            TFloat32 before = TFloat32.tensorOf(Shape.of(1, state.length), DataBuffers.of(state));
            Result result =
                saved
                    .session()
                    .runner()
                    .feed(ExportedModel.TOKENS, token)
                    .feed(ExportedModel.STATE, before)
                    .fetch(ExportedModel.LOG_PROBABILITIES)
                    .fetch(ExportedModel.NEXT_STATE)
                    .run()) {
          assertThat(outputs.logProbabilities())
              .containsExactly(Feeds.array(result, 0), within(1e-4f));
          state = Feeds.array(result, 1);
        }
      }
    }
  }

  @ParameterizedTest
  @MethodSource("models")
  void the_limit_of_a_cells_state_is_that_of_its_training(Path folder) throws IOException {
    ModelFile file = ModelFile.read(folder);
    float trained =
        new JsonMapper()
            .readTree(folder.resolve("result.json").toFile())
            .get("max_hidden_norm")
            .floatValue();
    assertThat(file.maxHiddenNorm())
        .isEqualTo(file.shape().cell().parts().hasCell() ? trained : Float.POSITIVE_INFINITY);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"lstm", "0 0 1 + copying 400", "0 0 1 + gate", "0 0 1 0 1 + gate + copying 400"})
  void the_architecture_of_another_model_is_rejected(String other, @TempDir Path folder)
      throws IOException {
    Files.createSymbolicLink(
        folder.resolve("saved_model"),
        STORED.resolve("format-15-parts/model/saved_model").toAbsolutePath());
    Files.writeString(
        folder.resolve("architecture.json"),
        new ArchitectureJson(ArchitectureText.parse(other).architecture(), NodeForm.HIGHWAY)
            .text());
    assertThatThrownBy(() -> ModelFile.read(folder))
        .hasMessageContaining("architecture.json is missing, or does not describe");
  }
}
