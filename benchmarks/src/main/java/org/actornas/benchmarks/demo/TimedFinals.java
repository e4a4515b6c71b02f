package org.actornas.benchmarks.demo;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.training.TrainedCell;
import org.actornas.languagemodel.training.Trainer;
import org.actornas.languagemodel.training.TrainingListener;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Split;

/**
 * Trains models from scratch on one core, in successive halving, as the finals of the recipe parts
 * do. It has no actors, checkpoints or yardstick. Its time begins when the graphs and the index are
 * built and the finalists are chosen. A single model gets the whole time.
 */
final class TimedFinals {
  private static final double HALVING_SHARE = 0.15;
  private static final int FINALISTS = 7;

  /** The share of a round whose weights its preview averages. */
  private static final double PREVIEWED = 0.25;

  private final TrainingSettings settings;
  private final Corpus corpus;
  private final double seconds;
  private final double longest;
  private final Map<RecurrentCell, Trainer> trainers = new HashMap<>();
  private long began;

  private TimedFinals(TrainingSettings settings, Corpus corpus, double seconds) {
    this.settings = settings;
    this.corpus = corpus;
    this.seconds = seconds;
    this.longest =
        (double) settings.limits().maxEpochs()
            * corpus
                .streams(Split.TRAIN, settings.sizes().batch())
                .minibatchCount(settings.sizes().steps());
  }

  static TrainedCell winner(
      List<RecurrentCell> models, TrainingSettings settings, Corpus corpus, double seconds) {
    return new TimedFinals(settings, corpus, seconds).among(models);
  }

  /** The share of the time, or of the allowed passes, that is used. */
  private double used(long step) {
    return Math.min(1, Math.max(step / longest, (System.nanoTime() - began) / 1e9 / seconds));
  }

  private TrainedCell among(List<RecurrentCell> models) {
    try {
      var _ = corpus.index();
      List<Trainer> field =
          (models.size() == 1 ? models : finalists(models)).stream().map(this::trainer).toList();
      int halvings = FinalsPlan.halvings(field.size());
      began = System.nanoTime();
      while (field.size() > 1) {
        field = best((field.size() + 1) / 2, field, HALVING_SHARE / halvings / field.size());
      }
      Trainer winner = field.get(0);
      winner.train(TrainingListener.NONE, () -> used(winner.progress().steps().taken()) >= 1);
      winner.conclude(TrainingListener.NONE);
      return winner.finish();
    } finally {
      trainers.values().forEach(Trainer::close);
    }
  }

  /**
   * Ranks untrained samples, whose copying and lookup work from the start. As in the recipe parts,
   * the leader's parts also enter on a bare LSTM, with and without the gate.
   */
  private List<RecurrentCell> finalists(List<RecurrentCell> samples) {
    began = System.nanoTime();
    List<RecurrentCell> ranked =
        best(FINALISTS, samples.stream().distinct().map(this::trainer).toList(), 0).stream()
            .map(one -> one.shape().cell())
            .toList();
    Parts bare = ranked.get(0).parts().with(PartKind.LAYER, 0);
    return Stream.concat(
            Stream.of(1, 0).map(gate -> RecurrentCell.lstm(bare.with(PartKind.GATE, gate))),
            ranked.stream())
        .distinct()
        .limit(FINALISTS)
        .toList();
  }

  private Trainer trainer(RecurrentCell model) {
    return trainers.computeIfAbsent(
        model,
        any ->
            new Trainer(
                settings.within(TrainingSettings.Limits.NONE),
                settings.shape(model, NodeForm.HIGHWAY, corpus),
                step -> 1 - used(step),
                corpus,
                SessionSettings.singleThreaded(),
                System::nanoTime));
  }

  /** Trains each model for a share of the time, and returns the best ones. */
  private List<Trainer> best(int count, List<Trainer> field, double share) {
    Map<Trainer, Double> perplexities = new HashMap<>();
    for (Trainer one : field) {
      trainFor(one, (1 - PREVIEWED) * share);
      one.beginPreview();
      trainFor(one, PREVIEWED * share);
      perplexities.put(one, one.preview(TrainingListener.NONE).perplexity());
    }
    return field.stream().sorted(Comparator.comparing(perplexities::get)).limit(count).toList();
  }

  private void trainFor(Trainer trainer, double share) {
    double until = Math.min(1, used(0) + share);
    trainer.train(TrainingListener.NONE, () -> used(0) >= until);
  }
}
