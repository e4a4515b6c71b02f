package org.actornas.languagemodel.training.lease;

import java.util.LinkedHashMap;
import java.util.Map;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.recipe.ModelNumbers;
import org.actornas.languagemodel.training.Choice;
import org.actornas.languagemodel.training.Preview;
import org.actornas.languagemodel.training.Trainer;
import org.actornas.languagemodel.training.TrainingProgress;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;

/** How a finalist is trained for a lease and then compared with the others. */
enum FinalistRanking {
  /**
   * In the first epoch, the perplexity of the second half of the lease counts: the text is still
   * new to the model, and at a high learning rate the mean of many steps varies far less than a
   * validation after one of them. Later, the best validation counts.
   */
  RECENT_LOSS {
    @Override
    Report train(TrainingLease lease) {
      Work.TrainModel work = lease.work();
      Trainer trainer = lease.trainer();
      TrainingProgress start = trainer.progress();
      TrainingProgress middle = lease.trainUntil((work.from() + work.until()) / 2);
      TrainingProgress end = lease.trainUntil(work.until());
      double recent = end.perplexitySince(end.steps().equals(middle.steps()) ? start : middle);
      if (lease.isLast()) {
        trainer.conclude(lease.listener());
      }
      double perplexity =
          end.epoch() > 1 || lease.isLast() ? trainer.progress().best().perplexity() : recent;
      double guessing = end.steps().taken() < GRACE ? Double.MAX_VALUE : lease.vocabulary();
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
    Report train(TrainingLease lease) {
      Work.TrainModel work = lease.work();
      Trainer trainer = lease.trainer();
      trainer.beginMovingAverage();
      lease.trainUntil(Math.max(work.from(), work.until() - Math.min(PREVIEWED, work.until() / 4)));
      if (!lease.endsEarly().getAsBoolean()) {
        trainer.beginPreview();
      }
      lease.trainUntil(work.until());
      if (lease.isLast()) {
        trainer.conclude(lease.listener());
      }
      Preview preview = trainer.preview(lease.listener());
      double perplexity = preview.perplexity();
      if (lease.isLast()) {
        perplexity =
            trainer.runsAway(lease.listener())
                ? Double.POSITIVE_INFINITY
                : trainer.progress().best().perplexity();
      }
      // A model that overfits a short text keeps the weights of its best epoch.
      boolean hasLearned =
          trainer.progress().steps().taken() < GRACE
              || Math.min(perplexity, trainer.progress().best().perplexity()) < lease.vocabulary();
      WeightsShape sizes = trainer.shape().sizes();
      Map<String, Number> numbers = new LinkedHashMap<>();
      numbers.put(Objective.PERPLEXITY.name(), hasLearned ? perplexity : Double.POSITIVE_INFINITY);
      work.settings().forEach(setting -> numbers.put(setting.name(), setting.value()));
      numbers.put(ModelNumbers.LEARNING_RATE, lease.settings().descent().learningRate());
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
  static FinalistRanking of(Work.TrainModel work) {
    return work.settings().isEmpty() ? RECENT_LOSS : PREVIEW;
  }

  /** Trains to the end of the lease. The reported perplexity is infinite after a divergence. */
  abstract Report train(TrainingLease lease);
}
