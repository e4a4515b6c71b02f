package org.actornas.languagemodel.inference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.actornas.languagemodel.export.BestCellFolder;
import org.actornas.languagemodel.form.ArchitectureText;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.training.SmallTraining;
import org.actornas.languagemodel.training.TrainedCell;
import org.actornas.languagemodel.training.Trainer;
import org.actornas.languagemodel.training.TrainingListener;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Split;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the export of a model that copies. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CopyingModelTest {
  static final int V = SmallTraining.WORDS;
  static final int[] TEXT = Arrays.copyOf(SmallTraining.CORPUS.tokens(Split.TRAIN), 300);

  ExportedModel model;
  TrainedCell trained;

  String architecture() {
    return "0 0 1 + gate + copying 250";
  }

  @BeforeAll
  void export(@TempDir Path best) throws IOException {
    RecurrentCell cell = ArchitectureText.parse(architecture()).architecture();
    try (Trainer trainer =
        new Trainer(
            SmallTraining.bounded(),
            cell,
            NodeForm.HIGHWAY,
            SmallTraining.CORPUS,
            SessionSettings.singleThreaded(),
            () -> 0)) {
      trainer.train(TrainingListener.NONE, () -> false);
      trained = trainer.finish();
      BestCellFolder.write(best, trained, SmallTraining.CORPUS);
    }
    model = ExportedModel.open(best, SmallTraining.CORPUS.lexicon());
  }

  @AfterAll
  void close() {
    model.close();
  }

  float[] predict(int[] text) {
    return model.predict(text, model.start()).logProbabilities();
  }

  @Test
  void the_probabilities_sum_to_1() {
    float[] logs = predict(TEXT);

    for (int step = 0; step < TEXT.length; step++) {
      assertThat(
              IntStream.range(step * V, (step + 1) * V).mapToDouble(i -> Math.exp(logs[i])).sum())
          .isCloseTo(1, within(1e-5));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 9, 280})
  void no_later_token_changes_an_earlier_prediction(int kept) {
    int[] other = TEXT.clone();
    Arrays.setAll(other, i -> i < kept ? TEXT[i] : (TEXT[i] + 1) % V);

    assertThat(predict(other))
        .startsWith(Arrays.copyOf(predict(TEXT), kept * V))
        .isNotEqualTo(predict(TEXT));
  }

  @Test
  void one_token_at_a_time_gives_the_predictions_of_the_whole_text() {
    float[] whole = predict(TEXT);
    ExportedModel.State state = model.start();

    for (int step = 0; step < TEXT.length; step++) {
      ExportedModel.Outputs outputs = model.predict(new int[] {TEXT[step]}, state);
      state = outputs.state();
      assertThat(outputs.logProbabilities())
          .containsExactly(Arrays.copyOfRange(whole, step * V, (step + 1) * V), within(1e-4f));
    }
  }

  @Test
  void a_model_keeps_its_prompt_and_only_the_last_tokens_that_it_has_drawn() {
    ExportedModel.Outputs outputs = model.predict(new int[] {7, 8}, model.start());
    for (int drawn = 1; drawn <= 4; drawn++) {
      outputs = model.afterOwn(drawn, outputs.state(), drawn, 2);
    }

    assertThat(outputs.state().window()).containsExactly(7, 8, -1, -1, 3, 4);
    assertThat(model.afterOwn(5, outputs.state(), 5, 3000).state().window()).endsWith(3, 4, 5);
  }

  @Test
  void the_saved_graph_gives_the_same_predictions(@TempDir Path folder) throws IOException {
    BestCellFolder.writeModel(
        folder, trained.shape(), trained.weights(), 0.1f, SmallTraining.CORPUS);
    try (ExportedModel clipped = ExportedModel.open(folder, model.lexicon())) {
      SavedModelsTest.assertAgrees(folder, clipped);
    }
  }

  @Test
  void a_long_text_gets_the_scores_of_one_pass() {
    assertScoresOfOnePass(model);
  }

  static void assertScoresOfOnePass(ExportedModel model) {
    int[] text = new SplittableRandom(1).ints(6500, 0, V).toArray();
    ScoringBatches batches = new ScoringBatches(model, model.start());
    ScoringBatches.Cursor pass = batches.cursor(text, text.length - 1);
    batches.advance(List.of(pass));
    assertThat(batches.scores(text)).containsExactly(pass.scores, within(1e-4f));
  }

  @Test
  void words_are_completed_from_the_vocabulary() {
    assertThat(WordSearch.complete(model, "w3 w1", 9))
        .extracting(WordSearch.Word::completion)
        .containsExactlyInAnyOrder("", "0", "1");
    assertThat(WordSearch.complete(model, "w3 ", 1).get(0).logProbability())
        .isCloseTo(
            IntStream.range(0, V)
                .mapToDouble(
                    id ->
                        ScoredText.of(model, "w3 w" + id).tokens().toList().get(1).logProbability())
                .max()
                .orElseThrow(),
            within(1e-4));
  }

  @ParameterizedTest
  @ValueSource(strings = {"w1", "w1 ", "w1\n", "unknown"})
  void a_completion_of_words_joins_its_prompt(String prompt) {
    TextSampler sampler =
        new TextSampler(
            model,
            new TextSampler.Request(TextSampler.Unit.COMPLETION, prompt, 1, List.of()),
            new Sampling(1, 1, false));
    assertThat(prompt + sampler.next(new SplittableRandom(1)).added()).matches("\\w+\\sw\\d+");
  }
}
