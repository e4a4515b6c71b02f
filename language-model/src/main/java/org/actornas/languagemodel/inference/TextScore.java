package org.actornas.languagemodel.inference;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.Streams;
import org.actornas.text.corpus.Vocabulary;

/**
 * Measures how well a model predicts a text.
 *
 * @param logProbability the sum over all scored tokens, in nats
 * @param tokens the number of scored tokens, including {@code <eos>}
 * @param words the number of tokens in the text other than {@code <eos>}
 * @param unknownWords the number of words that are {@code <unk>} or not in the vocabulary
 * @param bytes the length of the scored tokens; 0 unless they are subwords
 */
public record TextScore(
    double logProbability, long tokens, long words, long unknownWords, long bytes) {
  /** The score of no text. */
  public static final TextScore EMPTY = new TextScore(0, 0, 0, 0, 0);

  /**
   * Scores a text in {@link Streams}, as a training run scores a split.
   *
   * @throws IllegalArgumentException if the text is too short for the streams
   */
  public static TextScore inStreams(ExportedModel model, List<String> text, int streams) {
    int[] ids = model.lexicon().ids(text);
    Streams cut = new Streams(ids, streams);
    int length = cut.length() + 1;
    ScoringBatches batches = new ScoringBatches(model, model.start());
    List<ScoringBatches.Cursor> cursors =
        IntStream.range(0, streams)
            .mapToObj(
                stream ->
                    batches.cursor(
                        Arrays.copyOfRange(ids, stream * length, (stream + 1) * length),
                        cut.length()))
            .toList();
    batches.advance(cursors);
    return cursors.stream()
        .map(one -> ofTokens(one.scores, 0))
        .reduce(ofWords(model.lexicon(), text), TextScore::plus)
        .plus(ofTokens(new float[0], model.lexicon().bytesOf(cut)));
  }

  /** Counts the words of a text, and scores none. */
  static TextScore ofWords(Lexicon lexicon, List<String> text) {
    return new TextScore(
        0,
        0,
        text.stream().filter(token -> !token.equals(Vocabulary.END_OF_SENTENCE)).count(),
        text.stream().filter(lexicon::isUnknown).count(),
        0);
  }

  /**
   * Sums the log probabilities of some tokens.
   *
   * @throws ArithmeticException if one is not finite
   */
  static TextScore ofTokens(float[] logProbabilities, long bytes) {
    double sum = 0;
    for (float one : logProbabilities) {
      sum += one;
    }
    if (!Double.isFinite(sum)) {
      throw new ArithmeticException("the model computes no finite probabilities");
    }
    return new TextScore(sum, logProbabilities.length, 0, 0, bytes);
  }

  public TextScore plus(TextScore other) {
    return new TextScore(
        logProbability + other.logProbability,
        tokens + other.tokens,
        words + other.words,
        unknownWords + other.unknownWords,
        bytes + other.bytes);
  }

  public double perplexity() {
    return Math.exp(-logProbability / tokens);
  }

  /** The loss for each byte; not finite unless the tokens are subwords. */
  public double bitsPerByte() {
    return -logProbability / Math.log(2) / bytes;
  }

  /** The share of unknown words, 0 to 1. */
  public double unknownShare() {
    return words == 0 ? 0 : (double) unknownWords / words;
  }

  /** Returns the keys that {@code nas score --json} prints. */
  public ObjectNode json(String type) {
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("type", type)
            .put("perplexity", Double.isFinite(perplexity()) ? perplexity() : null)
            .put("log_probability", logProbability)
            .put("tokens_scored", tokens)
            .put("unknown", unknownWords)
            .put("unknown_share", unknownShare());
    return bytes == 0 ? json : json.put("bits_per_byte", bitsPerByte()).put("bytes_scored", bytes);
  }
}
