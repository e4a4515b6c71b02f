package org.actornas.languagemodel.training.lease;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.actornas.languagemodel.recipe.ModelNumbers;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.text.corpus.Minibatch;
import org.actornas.text.corpus.Split;

/** Times a trained model beside its LSTM, on one device. */
record ScoringTimes(LeaseRunner runner, TrainingSettings settings) {
  private static final int TIMINGS = 10;

  /**
   * Opens an LSTM only if the worker has none. The memory that a recipe states has room for two
   * models.
   */
  Map<String, Number> of(CellModel cell) {
    CellShape shape = runner.recipe().lstmBeside(cell.shape());
    Optional<CellModel> open = runner.kept().trained(shape);
    if (open.isPresent()) {
      return inTurns(cell, open.get());
    }
    try (CellModel lstm = model(shape)) { // the weights do not affect the time
      lstm.initialize(new CounterRandom(0), runner.corpus()::logFrequencies);
      return inTurns(cell, lstm);
    }
  }

  /** Lets the cell and the LSTM score a minibatch in turns, and takes the shortest time of each. */
  private Map<String, Number> inTurns(CellModel cell, CellModel lstm) {
    TrainingSettings.Sizes sizes = settings.sizes();
    Minibatch text = runner.corpus().streams(Split.TRAIN, sizes.batch()).at(0, sizes.steps());
    double ofCell = Double.POSITIVE_INFINITY;
    double ofLstm = Double.POSITIVE_INFINITY;
    for (int i = 0; i < TIMINGS; i++) {
      ofCell = Math.min(ofCell, secondsPerToken(cell, text));
      ofLstm = Math.min(ofLstm, secondsPerToken(lstm, text));
    }
    Map<String, Number> numbers =
        new LinkedHashMap<>(Map.of(ModelNumbers.SECONDS_PER_TOKEN, ofCell));
    numbers.put(ModelNumbers.LSTM_SECONDS_PER_TOKEN, ofLstm);
    return numbers;
  }

  private CellModel model(CellShape shape) {
    return new CellModel(
        shape,
        settings.sizes().batch(),
        settings.regularization(),
        runner.seat().session(),
        new CounterRandom(0));
  }

  private double secondsPerToken(CellModel model, Minibatch text) {
    float[] state = new float[text.batch() * model.shape().sizes().state()];
    runner.showProgress();
    long began = runner.nanoTime().getAsLong();
    long tokens = model.evaluate(CellModel.Weights.CURRENT, text, state).tokens();
    return (runner.nanoTime().getAsLong() - began) / 1e9 / tokens;
  }
}
