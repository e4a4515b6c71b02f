package org.actornas.recurrent.inference;

import java.util.List;
import org.actornas.text.corpus.Minibatch;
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

  /** The number of log probabilities to compute at once. It affects only speed and memory. */
  private static final int VALUES = 1 << 21;

  private static final int MAX_STEPS = 256;

  /** Scores every token of a text. The model begins with a zero state and a line end. */
  public static TextScore of(ExportedModel model, List<String> text) {
    int[] ids = model.lexicon().idsAfterLineEnd(text);
    TextScore counts = counts(model, text);
    return ids.length == 1 ? counts : counts.plus(predict(model, new Streams(ids, 1)));
  }

  /**
   * Scores a text in {@link Streams}, as a training run scores a split.
   *
   * @throws IllegalArgumentException if the text is too short for the streams
   */
  public static TextScore inStreams(ExportedModel model, List<String> text, int streams) {
    return counts(model, text)
        .plus(predict(model, new Streams(model.lexicon().ids(text), streams)));
  }

  private static TextScore counts(ExportedModel model, List<String> text) {
    return new TextScore(
        0,
        0,
        text.stream().filter(token -> !token.equals(Vocabulary.END_OF_SENTENCE)).count(),
        text.stream().filter(model.lexicon()::isUnknown).count(),
        0);
  }

  private static TextScore predict(ExportedModel model, Streams streams) {
    int vocabulary = model.lexicon().vocabulary().size();
    int steps = Math.max(1, Math.min(MAX_STEPS, VALUES / vocabulary / streams.batch()));
    float[] state = model.zeroState(streams.batch());
    double sum = 0;
    for (Minibatch minibatch : streams.pass(steps)) {
      ExportedModel.Outputs outputs =
          model.predict(byStream(minibatch.inputs(), streams.batch()), state);
      int[] targets = byStream(minibatch.targets(), streams.batch());
      for (int i = 0; i < targets.length; i++) {
        sum += outputs.logProbabilities()[i * vocabulary + targets[i]];
      }
      state = outputs.state();
    }
    return new TextScore(sum, streams.targets(), 0, 0, model.lexicon().bytesOf(streams));
  }

  /** Transposes [T, B] to [B, T]. */
  private static int[] byStream(int[] byStep, int batch) {
    int steps = byStep.length / batch;
    int[] transposed = new int[byStep.length];
    for (int i = 0; i < byStep.length; i++) {
      transposed[(i % batch) * steps + i / batch] = byStep[i];
    }
    return transposed;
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
}
