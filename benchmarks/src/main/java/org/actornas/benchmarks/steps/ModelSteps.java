package org.actornas.benchmarks.steps;

import org.actornas.protocol.random.CounterRandom;
import org.actornas.recurrent.corpus.Corpus;
import org.actornas.recurrent.corpus.Minibatch;
import org.actornas.recurrent.corpus.Split;
import org.actornas.recurrent.corpus.Streams;
import org.actornas.recurrent.form.NodeForm;
import org.actornas.recurrent.form.Parts;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.scratch.ScratchSettings;
import org.actornas.recurrent.scratch.model.CellModel;
import org.actornas.recurrent.scratch.model.CellShape;
import org.actornas.tensorflow.SessionSettings;

/** Trains one LSTM on consecutive minibatches, far enough into the text for a full window. */
final class ModelSteps implements AutoCloseable {
  private static final int START = 10_000;

  private final ScratchSettings settings;
  private final Streams text;
  private final CellModel model;
  private float[] state;
  private int done;

  ModelSteps(ScratchSettings settings, Parts parts, Corpus corpus) {
    CellShape shape = settings.shape(RecurrentCell.lstm(parts), NodeForm.HIGHWAY, corpus);
    CounterRandom random = new CounterRandom(1);
    int batch = settings.sizes().batch();
    this.settings = settings;
    this.text = corpus.streams(Split.TRAIN, batch);
    this.state = new float[batch * shape.sizes().state()];
    this.model =
        new CellModel(
            shape,
            batch,
            settings.regularization(),
            settings.method(),
            SessionSettings.singleThreaded(),
            random);
    model.initialize(random, corpus::logFrequencies);
  }

  CellShape shape() {
    return model.shape();
  }

  void next() {
    int steps = settings.sizes().steps();
    Minibatch minibatch = text.at(START + done * steps % (text.length() / 2), steps);
    state = model.train(minibatch, state, settings.descent().learningRate(), done++).carry();
  }

  @Override
  public void close() {
    model.close();
  }
}
