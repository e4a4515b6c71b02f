package org.actornas.languagemodel.fit;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.OptionalInt;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Vocabulary;
import org.actornas.text.subword.Subwords;

/**
 * Rules of thumb for the model of a text.
 *
 * @param tokens the length of the training split
 * @param work the winner's training, as its parameters times the tokens that it reads
 */
public record TextRules(int tokens, double work) {

  private static final int TOKENS_PER_PARAMETER = 8;
  private static final int MOST_PASSES = 30;
  private static final int MOST_PARAMETERS_PER_TOKEN = 10;
  private static final int PARAMETERS_PER_WORD = 60;
  private static final double SUBWORDS_PER_ROOT = 4.1;
  private static final int BYTES_PER_SUBWORD = 100;
  private static final int FEWEST_SUBWORDS = 300;

  /**
   * A split that has this share of the tokens that the winner trains on takes too long to score.
   */
  private static final double TOLERATED = 0.15;

  /** The share to which such a split is cut. */
  private static final double SCORED = 0.05;

  private static final int FEWEST_SCORED = 20_000;

  private static final int SHORTEST_STREAM = 7_000;
  private static final int USUAL_STREAMS = 32;
  private static final int LONGEST_WINDOW = 6_400;

  /**
   * The size that learns most from the work. A short text gains more from size than from passes.
   */
  public int parameters() {
    double best = Math.max(Math.sqrt(work / TOKENS_PER_PARAMETER), work / MOST_PASSES / tokens);
    double most = Math.min(5e8, (double) MOST_PARAMETERS_PER_TOKEN * tokens);
    return (int) rounded(Math.max(20_000, Math.min(best, most)));
  }

  /**
   * The size of the vocabulary; 0 for all words. A word that occurs once teaches nothing, and each
   * word takes parameters from the cell.
   *
   * @param whole the text with all its words
   */
  public static int vocabulary(Corpus whole, int parameters) {
    int room = Math.max(100, parameters / PARAMETERS_PER_WORD);
    // A text with its own <unk>, such as a benchmark, is comparable only with all its words.
    boolean isPrepared = whole.unknownWords().train() > 0 || whole.lexicon().hasCharacters();
    int repeated = (int) Arrays.stream(whole.trainingCounts()).filter(count -> count > 1).count();
    return isPrepared && whole.vocabulary().size() <= 2 * room
        ? 0
        : Math.max(Vocabulary.LEAST, Math.min(repeated + 1, room));
  }

  /**
   * The number of subwords. It grows as the state does, with the root of the parameters: 2,000 for
   * 240,000. A short text gets fewer, so that each occurs often enough to be learned.
   *
   * @param bytes the length of the training split
   */
  public static int subwords(int bytes, int parameters) {
    double wanted =
        Math.min(SUBWORDS_PER_ROOT * Math.sqrt(parameters), (double) bytes / BYTES_PER_SUBWORD);
    return (int) rounded(Math.max(FEWEST_SUBWORDS, Math.min(Subwords.MOST, wanted)));
  }

  /**
   * The tokens to which the validation and the test split are cut; empty if there is time to score
   * all. Each is scored several times.
   *
   * @param longest the tokens of the longer one
   */
  public OptionalInt mostScored(int parameters, int longest) {
    double trained = work / parameters;
    int most = (int) rounded(Math.max(FEWEST_SCORED, SCORED * trained));
    return longest > Math.max(most, TOLERATED * trained)
        ? OptionalInt.of(most)
        : OptionalInt.empty();
  }

  /** The streams for scoring a split. Each begins with nothing to copy from, so it must be long. */
  public static int scoreStreams(int tokens, int most) {
    return Math.max(1, Math.min(most, tokens / SHORTEST_STREAM));
  }

  /** Halves the streams of a large minibatch until each fills the window of copying. */
  public static int streams(int tokens, int most) {
    int streams = most;
    while (streams >= 2 * USUAL_STREAMS && tokens / streams < LONGEST_WINDOW) {
      streams /= 2;
    }
    return streams;
  }

  public double passes(int parameters) {
    return work / parameters / tokens;
  }

  /**
   * A model overfits the more, the larger it is beside the text, and the more often it rereads it.
   */
  public double dropout(int parameters) {
    double pressure = Math.max(1, (passes(parameters) - 1) * parameters / tokens);
    return Math.round(100 * Math.min(0.6, 0.1 * Math.log(pressure))) / 100.0;
  }

  public double weightDecay(int parameters) {
    return rounded(0.05 + 0.3 * dropout(parameters));
  }

  public static double rounded(double value) {
    return new BigDecimal(value).round(new MathContext(2)).doubleValue();
  }
}
