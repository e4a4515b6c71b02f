package org.actornas.languagemodel.graph;

import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.model.SharedModel;
import org.actornas.languagemodel.model.SharedNetwork;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.text.corpus.Minibatch;

/** The result of a step that began at a given hidden state, and the state after it. */
@SuppressWarnings("ArrayRecordComponent")
public record Stepped(float loss, float gradientNorm, boolean applied, float[] carry) {
  public static Stepped train(
      SharedModel model,
      RecurrentCell cell,
      Minibatch text,
      float[] carry,
      float rate,
      long counter) {
    model.state().begin(carry);
    return of(model.train(cell, text, rate, counter), model.state());
  }

  public static Stepped train(
      CellModel model, Minibatch text, float[] carry, float rate, long counter) {
    model.state().begin(carry);
    return of(model.train(text, rate, counter), model.state());
  }

  /** Takes a step as a lease does, which does not learn the gradient's norm. */
  public static Stepped enqueued(SharedNetwork model, float[] carry, Runnable step) {
    model.state().begin(carry);
    step.run();
    LeaseState.Totals totals = model.state().totals();
    return new Stepped(
        (float) totals.loss(), Float.NaN, totals.dropped() == 0, model.state().carry());
  }

  private static Stepped of(TrainingStep step, LeaseState state) {
    return new Stepped(step.loss(), step.gradientNorm(), step.applied(), state.carry());
  }
}
