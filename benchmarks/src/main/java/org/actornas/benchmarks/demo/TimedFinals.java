package org.actornas.benchmarks.demo;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.actornas.recurrent.corpus.Corpus;
import org.actornas.recurrent.corpus.Split;
import org.actornas.recurrent.form.NodeForm;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.scratch.ScratchSettings;
import org.actornas.recurrent.scratch.ScratchTrainer;
import org.actornas.recurrent.scratch.TrainedCell;
import org.actornas.recurrent.scratch.TrainingListener;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.tensorflow.SessionSettings;

/**
 * Trains models from scratch on one core, in successive halving, as the finals of the recipe parts
 * do. It has no actors, checkpoints or yardstick. Its time begins when the graphs and the index are
 * built and the finalists are chosen. A single model gets the whole time.
 */
final class TimedFinals {
  private static final double HALVING_SHARE = 0.15;
  private static final int FINALISTS = 7;

  private final ScratchSettings settings;
  private final Corpus corpus;
  private final double seconds;
  private final double longest;
  private long began;

  private TimedFinals(ScratchSettings settings, Corpus corpus, double seconds) {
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
      List<RecurrentCell> models, ScratchSettings settings, Corpus corpus, double seconds) {
    return new TimedFinals(settings, corpus, seconds).among(models);
  }

  /** The share of the time, or of the allowed passes, that is used. */
  private double used(long step) {
    return Math.min(1, Math.max(step / longest, (System.nanoTime() - began) / 1e9 / seconds));
  }

  private TrainedCell among(List<RecurrentCell> models) {
    List<ScratchTrainer> all =
        models.stream()
            .map(
                model ->
                    new ScratchTrainer(
                        settings.within(ScratchSettings.Limits.NONE),
                        settings.shape(model, NodeForm.HIGHWAY, corpus),
                        step -> 1 - used(step),
                        corpus,
                        SessionSettings.singleThreaded(),
                        System::nanoTime))
            .toList();
    try {
      var unused = corpus.index();
      began = System.nanoTime();
      // Untrained models can be ranked, because copying and the lookup work from the start.
      List<ScratchTrainer> field = all.size() > FINALISTS ? best(FINALISTS, all, 0) : all;
      int halvings = FinalsPlan.halvings(field.size());
      began = System.nanoTime();
      while (field.size() > 1) {
        field = best((field.size() + 1) / 2, field, HALVING_SHARE / halvings / field.size());
      }
      ScratchTrainer winner = field.get(0);
      winner.train(TrainingListener.NONE, null, () -> used(winner.progress().steps().taken()) >= 1);
      winner.conclude(TrainingListener.NONE);
      return winner.finish();
    } finally {
      all.forEach(ScratchTrainer::close);
    }
  }

  /** Trains each model for a share of the time, and returns the best ones. */
  private List<ScratchTrainer> best(int count, List<ScratchTrainer> field, double share) {
    Map<ScratchTrainer, Double> perplexities = new HashMap<>();
    for (ScratchTrainer one : field) {
      double until = Math.min(1, used(0) + share);
      one.beginPreview();
      one.train(TrainingListener.NONE, null, () -> used(0) >= until);
      perplexities.put(one, one.preview(TrainingListener.NONE).perplexity());
    }
    return field.stream().sorted(Comparator.comparing(perplexities::get)).limit(count).toList();
  }
}
