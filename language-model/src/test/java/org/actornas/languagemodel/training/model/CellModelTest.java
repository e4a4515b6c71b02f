package org.actornas.languagemodel.training.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.LinkedHashMap;
import java.util.Map;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.Drawn;
import org.actornas.languagemodel.graph.Stepped;
import org.actornas.languagemodel.training.model.CellModel.Weights;
import org.actornas.tensorflow.SessionSettings;
import org.junit.jupiter.api.Test;

class CellModelTest {
  private static final RecurrentCell CELL = Drawn.cell(7, 1);

  private static CellShape shape(NodeForm form) {
    return new CellShape(CELL, Drawn.shape(form, CELL.nodes(), false));
  }

  private static CellModel model() {
    CellShape shape = shape(NodeForm.HIGHWAY);
    CellModel model =
        new CellModel(
            shape,
            Drawn.BATCH,
            Regularization.none(25, 1),
            SessionSettings.singleThreaded(),
            Drawn.RANDOM);
    model.write(Weights.CURRENT, shape.initialWeights(Drawn.RANDOM, 0.6f));
    model.write(Weights.AVERAGED, shape.initialWeights(Drawn.RANDOM, 0.6f));
    return model;
  }

  @Test
  void the_running_average_is_the_mean_of_the_weights_that_were_added() {
    Map<String, float[]> means = new LinkedHashMap<>();

    try (CellModel model = model()) {
      for (int step = 0; step < 5; step++) {
        if (step > 0) {
          Stepped.train(model, Drawn.minibatch(step), Drawn.state(step), 1, step);
          model.average(step + 1);
        }
        model
            .read(Weights.CURRENT)
            .arrays()
            .forEach(
                (name, array) -> {
                  float[] mean = means.computeIfAbsent(name, n -> new float[array.values().length]);
                  for (int i = 0; i < mean.length; i++) {
                    mean[i] += array.values()[i] / 5;
                  }
                });
      }

      model
          .read(Weights.AVERAGED)
          .arrays()
          .forEach(
              (name, array) ->
                  assertThat(array.values())
                      .as(name)
                      .containsExactly(means.get(name), within(1e-6f)));
    }
  }

  @Test
  void weights_of_another_shape_are_rejected() {
    WeightSet plain = shape(NodeForm.PLAIN).initialWeights(Drawn.RANDOM, 0.6f);

    try (CellModel model = model()) {
      assertThatThrownBy(() -> model.write(Weights.CURRENT, plain))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("'w_input' has shape [3, 5]: expected [3, 10]");
    }
  }
}
