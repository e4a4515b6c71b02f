package org.actornas.recurrent.recipe;

import java.util.LinkedHashMap;
import java.util.Map;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.recurrent.cell.WeightsShape;
import org.actornas.recurrent.scratch.Choice;
import org.actornas.recurrent.scratch.Preview;
import org.actornas.recurrent.scratch.ScratchTrainer;
import org.actornas.recurrent.scratch.TrainingProgress;

/** How a finalist is trained for a lease and then compared with the others. */
public enum FinalistRanking {
  /**
   * In the first epoch, the perplexity of the second half of the lease counts: the text is still
   * new to the model, and at a high learning rate the mean of many steps varies far less than a
   * validation after one of them. Later, the best validation counts.
   */
  RECENT_LOSS {
    @Override
    public Report compete(Heat heat) {
      Work.TrainFromScratch work = heat.work();
      ScratchTrainer trainer = heat.trainer();
      TrainingProgress middle = heat.trainUntil((work.from() + work.until()) / 2);
      TrainingProgress end = heat.trainUntil(work.until());
      double recent = end.perplexitySince(middle);
      if (heat.isLast()) {
        trainer.conclude(heat.listener());
      }
      double perplexity =
          end.epoch() > 1 || heat.isLast() ? trainer.progress().best().perplexity() : recent;
      double guessing = work.until() < GRACE ? Double.MAX_VALUE : heat.vocabulary();
      boolean isStuck =
          2 * (end.steps().dropped() - middle.steps().dropped())
              > end.steps().taken() - middle.steps().taken();
      return Objective.PERPLEXITY.report(
          perplexity < guessing && !(recent >= guessing) && !isStuck
              ? perplexity
              : Double.POSITIVE_INFINITY,
          0);
    }
  },

  /** A {@link Preview} counts, because the training loss of a variant depends on its settings. */
  PREVIEW {
    @Override
    public Report compete(Heat heat) {
      Work.TrainFromScratch work = heat.work();
      ScratchTrainer trainer = heat.trainer();
      heat.trainUntil(Math.max(work.from(), work.until() - Math.min(PREVIEWED, work.until() / 4)));
      trainer.beginPreview();
      heat.trainUntil(work.until());
      Preview preview = trainer.preview(heat.listener());
      double perplexity = preview.perplexity();
      if (heat.isLast()) {
        trainer.conclude(heat.listener());
        perplexity =
            trainer.runsAway(heat.listener())
                ? Double.POSITIVE_INFINITY
                : trainer.progress().best().perplexity();
      }
      // A model that overfits a short text keeps the weights of its best epoch.
      boolean hasLearned =
          work.until() < GRACE
              || Math.min(perplexity, trainer.progress().best().perplexity()) < heat.vocabulary();
      WeightsShape sizes = trainer.shape().sizes();
      Map<String, Number> numbers = new LinkedHashMap<>();
      numbers.put(Objective.PERPLEXITY.name(), hasLearned ? perplexity : Double.POSITIVE_INFINITY);
      work.settings().forEach(setting -> numbers.put(setting.name(), setting.value()));
      numbers.put(ModelNumbers.LEARNING_RATE, heat.settings().descent().learningRate());
      numbers.put(Choice.EMBEDDING_SIZE.key(), sizes.embedding());
      numbers.put(ModelNumbers.HIDDEN_SIZE, sizes.hidden());
      numbers.put(ModelNumbers.PARAMETERS, trainer.shape().parameters());
      if (work.from() == 0) { // the first round loads the machine alike for all models
        numbers.put(ModelNumbers.SCORING_MICROSECONDS, 1e6 * preview.secondsPerToken());
        numbers.put(ModelNumbers.EARLY_PERPLEXITY, preview.perplexity());
      }
      return Report.of(0, Report.NamedNumber.all(numbers));
    }
  };

  /** A model may be worse than guessing in its first minibatches, and still learn. */
  private static final int GRACE = 50;

  /** The most steps whose weights a preview averages. */
  private static final int PREVIEWED = 150;

  /**
   * Returns the ranking of a finalist. It keeps the settings with which it has entered, even if a
   * resume changes the keys.
   */
  public static FinalistRanking of(Work.TrainFromScratch work) {
    return work.settings().isEmpty() ? RECENT_LOSS : PREVIEW;
  }

  /** Trains to the end of the lease. The reported perplexity is infinite after a divergence. */
  public abstract Report compete(Heat heat);
}
