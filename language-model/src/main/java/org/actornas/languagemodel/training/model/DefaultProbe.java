package org.actornas.languagemodel.training.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.Layout;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.model.ProbeStep;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Split;
import org.actornas.text.corpus.Streams;

/** A {@link ProbeStep} of the default model, with all parts that it may have, and AdamW. */
public final class DefaultProbe {
  /** The size of the text's vocabulary. */
  public static final int WORDS = 2000;

  private static final int BATCH = 128;
  private static final int STEPS = 20;
  private static final int TIMED_STEPS = 3;

  /** Far enough into the streams to have text to copy, and into the training for usual steps. */
  private static final int POSITION = 1000;

  /** From 0, AdamW would move each weight by the sign of its gradient, which rounding may flip. */
  private static final float SECOND_MOMENT = 1e-6f;

  private DefaultProbe() {}

  /** Runs the step on a device. It has no dropout, because a GPU draws other masks. */
  public static ProbeStep on(SessionSettings session, Corpus corpus, LongSupplier nanoTime) {
    RecurrentCell cell =
        Layout.ofAdditions(true).standard().orElseThrow().withLayer(Architecture.of(0, 0, 1));
    WeightsShape sizes =
        new WeightsShape(corpus.vocabulary().size(), 1, 1, cell.nodes(), NodeForm.HIGHWAY);
    CellShape shape = new CellShape(cell, sizes.with(cell.parts()).asLstm().projecting(96, 256));
    CounterRandom random = new CounterRandom(1);
    Streams text = corpus.streams(Split.TRAIN, BATCH);
    TrainingMethod method = new AdamWMethod(0.05f, 0, 0);
    try (CellModel model =
        new CellModel(shape, BATCH, Regularization.none(25, 100), method, session, random)) {
      WeightSet before = shape.initialWeights(random, 0.1f); // no part begins at zero
      WeightSet second = shape.zeros();
      second.arrays().values().forEach(array -> Arrays.fill(array.values(), SECOND_MOMENT));
      model.write(CellModel.Weights.CURRENT, before);
      model.writeMoments(List.of(shape.zeros(), second));
      double loss = model.train(text.at(POSITION, STEPS), 1, POSITION).loss();
      List<float[]> changes = changes(before, model.read(CellModel.Weights.CURRENT));
      changes.addAll(changes(shape.zeros(), model.moments().get(0)));
      long begun = nanoTime.getAsLong();
      for (int i = 1; i <= TIMED_STEPS; i++) {
        int position = POSITION + i * STEPS;
        model.announce(() -> text.at(position + STEPS, STEPS));
        var _ = model.train(text.at(position, STEPS), 0, POSITION);
      }
      double seconds = (nanoTime.getAsLong() - begun) / 1e9;
      return new ProbeStep(loss, changes, TIMED_STEPS * BATCH * STEPS / seconds);
    }
  }

  private static List<float[]> changes(WeightSet before, WeightSet after) {
    List<float[]> changes = new ArrayList<>();
    after
        .arrays()
        .forEach(
            (name, array) -> {
              float[] change = array.values().clone();
              float[] old = before.get(name).values();
              IntStream.range(0, change.length).forEach(i -> change[i] -= old[i]);
              changes.add(change);
            });
    return changes;
  }
}
