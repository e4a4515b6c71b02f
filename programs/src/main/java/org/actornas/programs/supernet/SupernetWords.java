package org.actornas.programs.supernet;

/**
 * The words for a supernet's weights, which depend on how they begin.
 *
 * @param training what the finals do
 * @param trained what a model is afterwards
 * @param shared how a trial is measured
 */
public record SupernetWords(String training, String trained, String shared) {
  /**
   * Chooses the words.
   *
   * @param pretrained whether the program loads trained weights
   * @param sharesTraining whether the search trains the shared weights
   */
  public static SupernetWords of(boolean pretrained, boolean sharesTraining) {
    String shared = sharesTraining ? "with shared weights" : "before fine-tuning";
    return pretrained
        ? new SupernetWords("fine-tuning", "fine-tuned", shared)
        : new SupernetWords("training from scratch", "trained from scratch", shared);
  }
}
