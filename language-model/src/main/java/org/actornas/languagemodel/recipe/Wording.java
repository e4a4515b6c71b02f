package org.actornas.languagemodel.recipe;

import java.util.Optional;

/**
 * The words for how a recipe has come to its result.
 *
 * @param extension what a user should know before extending a finished search, after a space
 */
public record Wording(Training training, Samples samples, String extension) {
  public static final String WHOLE_SPLIT = "the whole validation split";

  /** The words for a model that trains from scratch. */
  public static final Wording FROM_SCRATCH =
      new Wording(
          new Training("from scratch", "from scratch", "trained from scratch", ""),
          new Samples(WHOLE_SPLIT, Optional.empty(), Optional.empty()),
          "");

  /**
   * The words for the training of the result.
   *
   * @param origin follows the word "training"
   * @param label stands beside the result in the summary
   * @param heading begins the output of nas train
   * @param finalistsNote a sentence on how finalists were scored, after a space
   */
  public record Training(String origin, String label, String heading, String finalistsNote) {}

  /**
   * The words for the final samples.
   *
   * @param scoredOn the text on which they were compared
   * @param summaryNote says in the summary that this was not the whole split
   * @param reportNote says so in the report
   */
  public record Samples(
      String scoredOn, Optional<String> summaryNote, Optional<String> reportNote) {

    /** The text on which they were compared, if {@code split} is all that a run scores. */
    public String scoredOn(String split) {
      return scoredOn.equals(WHOLE_SPLIT) ? split : scoredOn;
    }
  }

  /** Returns these words with a {@linkplain Training#finalistsNote note on the finalists}. */
  public Wording noting(String note) {
    return new Wording(
        new Training(training.origin, training.label, training.heading, " " + note),
        samples,
        extension);
  }
}
