package org.actornas.languagemodel.graph;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.model.SharedModel;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.languagemodel.training.model.CellModel.Weights;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.FloatArray;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.protocol.weights.BlockName;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Minibatch;

/**
 * A model of one cell. The cell is either an input of the graph or built into the graph. Weights
 * are listed in the order of {@link WeightsShape#touchedBy}.
 */
record CellOfModel(
    Consumer<List<float[]>> weights,
    Supplier<List<float[]>> read,
    Training training,
    Scoring scoring,
    Runnable closing)
    implements AutoCloseable {

  interface Training {
    Stepped train(Minibatch minibatch, float[] carry, float learningRate, long counter);
  }

  interface Scoring {
    MinibatchScore evaluate(Minibatch minibatch, float[] carry);
  }

  /** Opens a model whose graph takes the cell as an input. */
  static CellOfModel fed(
      RecurrentCell cell,
      WeightsShape shape,
      Regularization regularization,
      SessionSettings session) {
    SharedModel model =
        new SharedModel(
            new ModelSettings(shape, Drawn.BATCH, Drawn.STEPS, regularization),
            session,
            Drawn.RANDOM);
    List<BlockName> blocks = shape.touchedBy(List.of(cell));
    return new CellOfModel(
        weights -> blocks.forEach(b -> model.write(b, weights.get(blocks.indexOf(b)))),
        () -> blocks.stream().map(model::read).toList(),
        (minibatch, carry, rate, counter) ->
            Stepped.train(model, cell, minibatch, carry, rate, counter),
        (minibatch, carry) -> model.evaluate(cell, minibatch, carry),
        model::close);
  }

  /** Opens a model that has the cell built into its graph. */
  static CellOfModel fixed(
      RecurrentCell cell,
      WeightsShape shape,
      Regularization regularization,
      SessionSettings session) {
    CellModel model =
        new CellModel(
            new CellShape(cell, shape), Drawn.BATCH, regularization, session, Drawn.RANDOM);
    return new CellOfModel(
        weights -> {
          Map<String, FloatArray> arrays = new LinkedHashMap<>();
          model
              .shape()
              .weights()
              .forEach(
                  (name, size) ->
                      arrays.put(name, new FloatArray(size, weights.get(arrays.size()))));
          model.write(Weights.CURRENT, new WeightSet(arrays));
        },
        () ->
            model.read(Weights.CURRENT).arrays().values().stream().map(FloatArray::values).toList(),
        (minibatch, carry, rate, counter) -> Stepped.train(model, minibatch, carry, rate, counter),
        (minibatch, carry) -> model.evaluate(Weights.CURRENT, minibatch, carry),
        model::close);
  }

  @Override
  public void close() {
    closing.run();
  }
}
