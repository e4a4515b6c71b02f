package org.actornas.languagemodel.inference;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.actornas.languagemodel.inference.ExportedModel.Outputs;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.subword.Subwords;
import org.actornas.text.subword.Subwords.Cover;

/**
 * A text that a model has read, and the tokens that may come next.
 *
 * <p>A prompt may end inside a subword, as "Mar" and "User: " do. So the next token may begin
 * inside the prompt (token healing). Each way to spell the prompt counts with the probability of
 * all its tokens.
 */
final class Prompt {
  /**
   * A token that may come next.
   *
   * @param before the model's state after all tokens before it
   * @param known the number of its bytes that belong to the prompt
   */
  record Opening(ExportedModel.State before, int token, int known) {}

  /** The log probability of each opening, given the text so far. */
  final float[] logProbabilities;

  private final IntFunction<Opening> openings;

  private Prompt(float[] logProbabilities, IntFunction<Opening> openings) {
    this.logProbabilities = logProbabilities;
    this.openings = openings;
  }

  Opening opening(int index) {
    return openings.apply(index);
  }

  /** Returns the tokens after an opening. Their probabilities include that of the opening. */
  Prompt after(ExportedModel model, int index) {
    Prompt next = whole(model.predict(new int[] {opening(index).token()}, opening(index).before()));
    for (int i = 0; i < next.logProbabilities.length; i++) {
      next.logProbabilities[i] += logProbabilities[index];
    }
    return next;
  }

  /** Replaces some openings by the tokens {@link #after} them. */
  Prompt skipping(ExportedModel model, Predicate<Opening> isSkipped) {
    List<Opening> all = new ArrayList<>();
    List<Float> scores = new ArrayList<>();
    for (int i = 0; i < logProbabilities.length; i++) {
      Opening one = opening(i);
      Prompt some =
          isSkipped.test(one)
              ? after(model, i)
              : new Prompt(new float[] {logProbabilities[i]}, any -> one);
      for (int j = 0; j < some.logProbabilities.length; j++) {
        all.add(some.opening(j));
        scores.add(some.logProbabilities[j]);
      }
    }
    float[] logs = new float[all.size()];
    IntStream.range(0, logs.length).forEach(i -> logs[i] = scores.get(i));
    return new Prompt(logs, all::get);
  }

  /** Reads a prompt with any line end at its end. An empty one begins a document. */
  static Prompt toComplete(ExportedModel model, ExportedModel.State from, String prompt) {
    Lexicon lexicon = model.lexicon();
    if (!lexicon.reading().isRaw() && prompt.endsWith("\n")) {
      return whole(model.after(from, lexicon.idsAfterLineEnd(LineScores.words(lexicon, prompt))));
    }
    return read(
        model,
        from,
        prompt.isEmpty() && lexicon.hasDocuments()
            ? Subwords.END_NAME
            : lexicon.conventions().start(),
        prompt);
  }

  /** Lets any token follow. The index of an opening is its token. */
  static Prompt whole(Outputs outputs) {
    return new Prompt(outputs.logProbabilities(), token -> new Opening(outputs.state(), token, 0));
  }

  /**
   * Reads a prompt.
   *
   * @param start the raw text before it
   */
  static Prompt read(ExportedModel model, ExportedModel.State from, String start, String prompt) {
    Lexicon lexicon = model.lexicon();
    if (prompt.isEmpty() && lexicon.reading().isRaw()) {
      return whole(model.after(from, lexicon.ids(lexicon.promptTokens(start))));
    }
    return lexicon
        .subwords()
        .map(subwords -> healed(model, from, subwords, lexicon.bytes(start + prompt)))
        .orElseGet(
            () -> whole(model.after(from, lexicon.idsAfterLineEnd(lexicon.promptTokens(prompt)))));
  }

  private static Prompt healed(
      ExportedModel model, ExportedModel.State from, Subwords subwords, byte[] text) {
    List<Cover> covers =
        subwords.covers(text).stream().filter(cover -> cover.tokens().length > 0).toList();
    int[] first = covers.get(0).tokens();
    int shared =
        covers.stream()
            .mapToInt(cover -> Arrays.mismatch(first, cover.tokens()))
            .filter(at -> at >= 0)
            .min()
            .orElse(first.length);
    // The start is given, so the first token of a cover has no probability.
    Outputs common = model.after(from, Arrays.copyOf(first, shared));
    List<Opening> openings = new ArrayList<>();
    float[] logs = new float[covers.stream().mapToInt(cover -> cover.next().length).sum()];
    for (Cover cover : covers) {
      Outputs outputs = common;
      float sum = 0;
      for (int at = shared; at < cover.tokens().length; at++) {
        sum += at == 0 ? 0 : outputs.logProbabilities()[cover.tokens()[at]];
        outputs = model.predict(new int[] {cover.tokens()[at]}, outputs.state());
      }
      for (int token : cover.next()) {
        logs[openings.size()] = sum + outputs.logProbabilities()[token];
        openings.add(new Opening(outputs.state(), token, cover.known()));
      }
    }
    double top = IntStream.range(0, logs.length).mapToDouble(i -> logs[i]).max().orElseThrow();
    float total =
        (float)
            (top
                + Math.log(
                    IntStream.range(0, logs.length)
                        .mapToDouble(i -> Math.exp(logs[i] - top))
                        .sum()));
    for (int i = 0; i < logs.length; i++) {
      logs[i] -= total;
    }
    return new Prompt(logs, openings::get);
  }
}
