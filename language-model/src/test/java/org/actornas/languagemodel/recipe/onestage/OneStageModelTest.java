package org.actornas.languagemodel.recipe.onestage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.stream.IntStream;
import org.actornas.languagemodel.SmallRecipes;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.ArchitectureText;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.DeviceModel;
import org.actornas.languagemodel.graph.Drawn;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.training.SmallTraining;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.languagemodel.training.model.NamedVariables;
import org.actornas.languagemodel.training.model.SgdMethod;
import org.actornas.languagemodel.training.model.Sizing;
import org.actornas.languagemodel.training.model.TrainingMethod;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Split;
import org.actornas.text.corpus.Streams;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OneStageModelTest {
  private static final CounterRandom RANDOM = new CounterRandom(1);
  private static final Corpus TEXT = SmallTraining.CORPUS;
  private static final Streams STREAMS = TEXT.streams(Split.TRAIN, 4);
  private static final OneStageRecipe RECIPE =
      SmallRecipes.oneStage(
          3,
          SmallTraining.bounded().with(new Sizing.Filling(0, 1500)),
          LstmSize.NONE,
          CostModel.CPU);
  private static final CellShape ALL = RECIPE.supernet(TEXT).shape();
  private static final Regularization PLAIN = RECIPE.training().regularization();

  private static OneStageModel open(TrainingMethod method, float rate, Device device) {
    OneStageSupernet net =
        new OneStageSupernet(
            ALL, new ModelSettings(ALL.sizes(), 4, 6, PLAIN), method, rate, TEXT, RANDOM);
    OneStageModel model = new OneStageModel(net, Drawn.uncompiled(device));
    model.write(net.initialValues());
    return model;
  }

  private static RecurrentCell model(String text) {
    return ArchitectureText.parse(text).architecture();
  }

  @ParameterizedTest
  @CsvSource({
    "lstm, cpu",
    "lstm + lookup 64 + layer 3, cpu",
    "lstm + gate + copying 400 + layer 0 0 1 0 2, cpu",
    "lstm + gate + copying 400 + lookup 256 + layer 0 0 1 1 3, gpu:0"
  })
  void a_model_keeps_the_bound_and_goes_on_as_the_shared_weights_would(String text, Device device) {
    CellShape own = RECIPE.training().shape(model(text), NodeForm.HIGHWAY, TEXT);
    try (OneStageModel shared = open(new SgdMethod(0.5f), 1, device);
        CellModel alone = new CellModel(own, 4, PLAIN, Drawn.uncompiled(device), RANDOM)) {
      alone.write(CellModel.Weights.CURRENT, shared.weightsOf(own));

      shared.resume(new float[0]);
      shared.enqueue(own.cell(), STREAMS.at(60, 6), 1, 0);
      float loss = (float) shared.state().totals().loss();

      assertThat(own.parameters()).isLessThanOrEqualTo(1500);
      assertThat(alone.train(STREAMS.at(60, 6), 1, 0).loss()).isCloseTo(loss, within(1e-5f));
      WeightSet expected = alone.read(CellModel.Weights.CURRENT);
      shared
          .weightsOf(own)
          .arrays()
          .forEach(
              (name, array) ->
                  assertThat(array.values())
                      .as(name)
                      .containsExactly(expected.get(name).values(), within(1e-5f)));
    }
  }

  @Test
  void an_untrained_layer_changes_nothing() {
    try (OneStageModel shared = open(RECIPE.training().method(), 0.02f, Device.CPU)) {
      float[] state = shared.state().carry();

      assertThat(shared.evaluate(model("lstm + layer 0 0 1"), STREAMS.at(0, 6), state).totalLoss())
          .isEqualTo(shared.evaluate(model("lstm"), STREAMS.at(0, 6), state).totalLoss());
    }
  }

  @Test
  void another_worker_continues_a_cursor_bit_for_bit() {
    try (OneStageModel one = open(RECIPE.training().method(), 0.02f, Device.CPU);
        OneStageModel other = open(RECIPE.training().method(), 0.02f, Device.CPU)) {
      float[] carry = lease(one, new float[0]);
      other.write(
          ALL.weights().keySet().stream()
              .map(CellBlocks::ofPart)
              .map(block -> new BlockValue(block, 1, one.reader().apply(block)))
              .toList());

      assertThat(lease(other, carry)).isEqualTo(lease(one, carry)).isNotEqualTo(carry);
      assertThat(other.weightsOf(ALL)).isEqualTo(one.weightsOf(ALL));
    }
  }

  @Test
  void a_new_lease_begins_with_a_shorter_step_than_an_unbroken_one_takes() {
    assertThat(lengthOfStep(true)).isLessThan(lengthOfStep(false));
  }

  private static double lengthOfStep(boolean inNewLease) {
    try (OneStageModel model = open(RECIPE.training().method(), 0.02f, Device.CPU)) {
      model.resume(new float[0]);
      for (int step = 0; step < 15; step++) {
        model.enqueue(ALL.cell(), STREAMS.at(6 * step, 6), 1, step);
      }
      float[] before = model.weightsOf(ALL).get("w_input").values();
      if (inNewLease) {
        model.resume(model.suspend());
      }
      model.enqueue(ALL.cell(), STREAMS.at(90, 6), 1, 15);
      float[] after = model.weightsOf(ALL).get("w_input").values();
      return IntStream.range(0, after.length)
          .mapToDouble(i -> Math.abs(after[i] - before[i]))
          .sum();
    }
  }

  private static float[] lease(OneStageModel model, float[] carry) {
    model.resume(carry);
    for (int step = 0; step < 3; step++) {
      model.enqueue(ALL.cell(), STREAMS.at(6 * step, 6), 1, step);
    }
    return model.suspend();
  }

  @Test
  void moments_that_are_a_product_of_rows_and_columns_survive_a_cursor() {
    WeightSet moments =
        ALL.collect(
            one -> {
              float[] values = new float[one.rows() * one.columns()];
              IntStream.range(0, values.length)
                  .forEach(
                      i -> values[i] = (float) ((i / one.columns()) * (1 + i % one.columns())));
              return values;
            });
    try (DeviceModel model =
        new DeviceModel(SessionSettings.singleThreaded(), 1, 1, PLAIN, RANDOM)) {
      NamedVariables variables = new NamedVariables(model, ALL, "moments");
      FactoredMoments factored = new FactoredMoments(model, ALL, variables);
      variables.write(moments);
      float[] means = factored.read();
      variables.blocks().clear();

      factored.write(means);

      assertThat(means).hasSize(FactoredMoments.size(ALL));
      variables
          .read()
          .arrays()
          .forEach(
              (name, array) ->
                  assertThat(array.values())
                      .containsExactly(moments.get(name).values(), within(1e-3f)));
    }
  }
}
