package org.actornas.programs.supernet;

import org.actornas.runs.plan.SearchSettings;

/**
 * The words for a supernet's weights, which depend on how they begin.
 *
 * @param training what the finals do
 * @param trained what a model is afterwards
 * @param shared with which weights a trial is measured
 * @param sample the data of a trial
 * @param candidates the data of a final candidate
 */
public record SupernetWords(
    String training, String trained, String shared, String sample, String candidates) {
  static final SupernetWords OF_SHRINK =
      new SupernetWords(
          "distillation",
          "distilled",
          "before distillation",
          "a part of the validation data",
          "the validation data");

  public static SupernetWords of(SearchSettings.SharedPhase phase) {
    String training = phase.pretrained() ? "fine-tuning" : "training from scratch";
    String trained = phase.pretrained() ? "fine-tuned" : "trained from scratch";
    if (phase.trialMinibatches() > 0) {
      String sample = "a part of the validation data";
      return new SupernetWords(training, trained, "after a short training", sample, sample);
    }
    String shared = phase.minibatches() > 0 ? "with shared weights" : "before fine-tuning";
    return new SupernetWords(
        training, trained, shared, "one validation minibatch", "the validation data");
  }
}
