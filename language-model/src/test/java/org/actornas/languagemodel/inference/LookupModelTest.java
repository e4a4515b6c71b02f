package org.actornas.languagemodel.inference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.languagemodel.export.BestCellFolder;
import org.actornas.languagemodel.training.SmallTraining;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Split;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the export of a model that also copies from its training text. */
class LookupModelTest extends CopyingModelTest {
  @Override
  String architecture() {
    return "lstm + gate + copying 250 + lookup 32 + layer 0 0 1";
  }

  @Test
  void the_export_finds_the_matches_that_the_training_finds() {
    List<String> test =
        IntStream.of(SmallTraining.CORPUS.tokens(Split.TEST)).mapToObj(id -> "w" + id).toList();

    assertThat(TextScore.inStreams(model, test, trained.scores().streams()).perplexity())
        .isCloseTo(trained.scores().test().perplexity(), withinPercentage(1e-3));
  }

  @Test
  void no_token_of_the_other_splits_reaches_a_prediction(@TempDir Path other) throws IOException {
    int[] train = SmallTraining.CORPUS.tokens(Split.TRAIN);

    assertThat(predictWith(SmallTraining.corpus(V, train, TEXT), other)).isEqualTo(predict(TEXT));
    assertThat(predictWith(SmallTraining.corpus(V, TEXT, TEXT), other)).isNotEqualTo(predict(TEXT));
  }

  private float[] predictWith(Corpus corpus, Path folder) throws IOException {
    BestCellFolder.write(folder, trained, corpus);
    try (ExportedModel other = ExportedModel.open(folder, corpus.lexicon())) {
      return other.predict(TEXT, other.start()).logProbabilities();
    }
  }

  @Test
  void the_lookup_keeps_the_drawn_tokens_that_the_window_forgets() {
    ExportedModel.Outputs outputs = model.predict(new int[] {7}, model.start());
    for (int drawn = 1; drawn <= 4; drawn++) {
      outputs = model.afterOwn(drawn, outputs.state(), drawn, 0);
    }

    assertThat(outputs.state().latest()).containsExactly(7, 1, 2, 3, 4);
  }

  @Test
  void a_model_that_never_forgets_also_gets_the_scores_of_one_pass(@TempDir Path folder)
      throws IOException {
    int hidden = trained.shape().sizes().hidden();
    WeightSet counting =
        trained.shape().collect(one -> trained.weights().get(one.name()).values().clone());
    Arrays.fill(counting.get("b_input").values(), 0, hidden, -8); // the input gate
    Arrays.fill(counting.get("b_input").values(), hidden, 2 * hidden, 50); // the forget gate
    BestCellFolder.writeModel(folder, trained.shape(), counting, 25, SmallTraining.CORPUS);
    try (ExportedModel other = ExportedModel.open(folder, model.lexicon())) {
      assertScoresOfOnePass(other);
    }
  }
}
