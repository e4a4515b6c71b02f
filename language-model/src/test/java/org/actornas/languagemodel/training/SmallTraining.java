package org.actornas.languagemodel.training;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.actornas.languagemodel.dropout.Dropouts;
import org.actornas.languagemodel.dropout.Penalties;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.training.model.AdamWMethod;
import org.actornas.languagemodel.training.model.SgdMethod;
import org.actornas.languagemodel.training.model.Sizing;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Split;
import org.actornas.text.corpus.Vocabulary;

/** A training run of a few dozen steps on a text in which most words determine the next one. */
public final class SmallTraining {
  public static final int WORDS = 12;
  public static final Corpus CORPUS =
      new Corpus(
          "small",
          new Vocabulary(IntStream.range(0, WORDS).mapToObj(i -> "w" + i).toList()),
          part("train", 1, 803),
          part("valid", 2, 203),
          part("test", 3, 211));

  private SmallTraining() {}

  private static Corpus.Part part(String name, long counter, int size) {
    RandomGenerator draws = new CounterRandom(5).at(Purpose.BUFFER_SAMPLE, counter);
    int[] tokens = new int[size];
    for (int i = 1; i < size; i++) {
      tokens[i] = draws.nextFloat() < 0.8f ? (tokens[i - 1] * 5 + 1) % WORDS : draws.nextInt(WORDS);
    }
    return new Corpus.Part(name, tokens);
  }

  /** Settings with all kinds of regularization. */
  public static TrainingSettings settings(int epochs, float learningRate, int averageAfter) {
    return new TrainingSettings(
        new TrainingSettings.Sizes(8, 8, 4, 6),
        new Regularization(
            new Dropouts(0.05f, 0.1f, 0.1f, 0.1f, 0.1f),
            new Penalties(1e-5f, 0.01f, 0.01f),
            2.5f,
            0.5f),
        new TrainingSettings.Descent(
            learningRate, 0.9f, 2, true, averageAfter, new SgdMethod(0.3f)),
        new TrainingSettings.Limits(epochs, 0, Optional.empty()),
        3,
        7);
  }

  /** Settings with AdamW, memory and a bound of 600 parameters. */
  public static TrainingSettings bounded() {
    return new TrainingSettings(
        new TrainingSettings.Sizes(new Sizing.Filling(0, 600), 4, 6, true),
        Regularization.none(1, 0.5f),
        new TrainingSettings.Descent(0.02f, new AdamWMethod(0.1f, 5, 0.6f)),
        new TrainingSettings.Limits(3, 0, Optional.empty()),
        3,
        7);
  }

  /** A trainer whose clock advances by a second at each reading; the caller closes it. */
  public static Trainer trainer(TrainingSettings settings) {
    long[] now = {0};
    return new Trainer(
        settings,
        RecurrentCell.parse("0 0 1 0 3 1 2"),
        NodeForm.HIGHWAY,
        CORPUS,
        SessionSettings.singleThreaded(),
        () -> now[0] += 1_000_000_000L);
  }

  /** Training steps in an epoch. */
  static int stepsOfEpoch(TrainingSettings settings) {
    return CORPUS
        .streams(Split.TRAIN, settings.sizes().batch())
        .minibatchCount(settings.sizes().steps());
  }

  /** Records the epochs. */
  static final class Notes implements TrainingListener {
    final List<Epoch> epochs = new ArrayList<>();

    @Override
    public void epoch(Epoch epoch) {
      epochs.add(epoch);
    }

    List<Double> validPerplexities() {
      return epochs.stream().map(each -> each.perplexity().valid()).toList();
    }
  }

  /** A corpus whose validation and test splits are the same. */
  public static Corpus corpus(int words, int[] train, int[] others) {
    Corpus.Part other = new Corpus.Part("other", others);
    return new Corpus(
        "tokens",
        new Vocabulary(IntStream.range(0, words).mapToObj(i -> "w" + i).toList()),
        new Corpus.Part("train", train),
        other,
        other);
  }
}
