package org.actornas.languagemodel.fit;

import java.util.function.IntUnaryOperator;
import org.actornas.protocol.status.UnknownWords;
import org.actornas.runs.CorpusFacts;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.RawText;
import org.actornas.text.corpus.Split;
import org.actornas.text.subword.Subwords;

/**
 * What a recipe needs to know of a text before its vocabulary is chosen.
 *
 * @param facts for a raw text only estimated sizes, because its tokens depend on the vocabulary
 * @param units what the tokens are called
 * @param vocabularyFor returns the size of the vocabulary for a bound on the parameters
 * @param bytes the length of the training split of a raw text; otherwise 0
 * @param furtherSeconds an estimate of the work on the text that the survey has left out
 */
public record TextSurvey(
    CorpusFacts facts,
    String units,
    IntUnaryOperator vocabularyFor,
    int bytes,
    double furtherSeconds) {
  /** How fast a usual core turns text into subwords. */
  private static final double BYTES_PER_SECOND = 17e6;

  /** The usual length of a subword. */
  private static final double BYTES_PER_TOKEN = 3.3;

  /**
   * Surveys a text of words.
   *
   * @param whole the text with all words that it may keep
   */
  public static TextSurvey of(Corpus whole) {
    return new TextSurvey(
        whole.facts(),
        whole.lexicon().units(),
        parameters -> TextRules.vocabulary(whole, parameters),
        0,
        0);
  }

  public static TextSurvey of(RawText text, int vocabulary) {
    int bytes = text.bytes(Split.TRAIN);
    return new TextSurvey(
        new CorpusFacts(
            "",
            "",
            tokens(bytes),
            tokens(text.bytes(Split.VALID)),
            tokens(text.bytes(Split.TEST)),
            vocabulary == 0 ? Subwords.MOST : vocabulary,
            Double.NaN,
            UnknownWords.NOT_RECORDED),
        "subwords",
        parameters -> TextRules.subwords(bytes, parameters),
        bytes,
        bytes / BYTES_PER_SECOND);
  }

  public boolean isRaw() {
    return bytes > 0;
  }

  /**
   * Estimates the tokens of the training split. A subword has one byte among 256, and the usual
   * length among 2,000.
   */
  public int tokensWith(int vocabulary) {
    double length =
        1
            + (BYTES_PER_TOKEN - 1)
                * Math.sqrt(
                    Math.log((double) vocabulary / Subwords.BYTES)
                        / Math.log(2000.0 / Subwords.BYTES));
    return bytes == 0 ? facts.trainTokens() : (int) TextRules.rounded(bytes / length);
  }

  private static int tokens(int bytes) {
    return (int) TextRules.rounded(Math.ceil(bytes / BYTES_PER_TOKEN));
  }
}
