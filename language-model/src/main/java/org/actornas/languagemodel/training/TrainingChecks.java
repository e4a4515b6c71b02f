package org.actornas.languagemodel.training;

import java.util.Locale;
import java.util.Optional;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.Sizing;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.CorpusException;

/** Rejects a text or sizes with which no model can be trained. */
public final class TrainingChecks {
  private TrainingChecks() {}

  /**
   * Checks that a corpus is usable for the training of any cell of a search.
   *
   * @throws SearchFailedException if the model's weights would be too large with this vocabulary,
   *     or if a split is too short
   */
  public static void require(TrainingSettings training, Cells cells, Corpus corpus)
      throws SearchFailedException {
    requireModel(
        training, RecurrentCell.of(new int[2 * cells.nodes() - 1]), cells.nodeForm(), corpus);
    try {
      training.requireText(corpus);
    } catch (CorpusException e) {
      throw unusable(e.with(corpus.doubt()));
    }
  }

  /** Checks that a model of these settings can be built within its bound. */
  public static void requireModel(
      TrainingSettings training, RecurrentCell model, NodeForm nodeForm, Corpus corpus)
      throws SearchFailedException {
    Sizing sizing = training.sizing();
    int words = corpus.vocabulary().size();
    requireSizes("nas.from-scratch", sizing, nodeForm, corpus);
    CellShape least = training.shape(model, nodeForm, corpus);
    if (!sizing.allows(least)) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "nas.from-scratch.parameters is %,d, but the smallest model for the %,d %s of %s has %,d. Raise --parameters, or lower corpus.vocabulary.max-size or a size that you have set",
              sizing.bound().orElseThrow(),
              words,
              corpus.lexicon().units(),
              corpus.name(),
              least.parameters()));
    }
  }

  /** Checks that each matrix fits into an array. The message names the keys of a group. */
  public static void requireSizes(String group, Sizing sizing, NodeForm nodeForm, Corpus corpus)
      throws SearchFailedException {
    int words = corpus.vocabulary().size();
    Optional<String> problem =
        WeightsShape.tooLarge(
            words, sizing.embeddingFor(words), sizing.givenHidden().orElse(1), nodeForm);
    if (problem.isPresent()) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "%s.hidden-size or %s.embedding-size is too large for the %d words of %s: %s"
              .formatted(group, group, words, corpus.name(), problem.get()));
    }
  }

  public static SearchFailedException unusable(CorpusException e) {
    return new SearchFailedException(Reason.CORPUS, String.valueOf(e.getMessage()), e);
  }
}
