package org.actornas.recurrent.inference;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.recurrent.inference.ExportedModel.Outputs;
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
   * @param before the model's outputs after all tokens before it
   * @param known the number of its bytes that belong to the prompt
   */
  record Opening(Outputs before, int token, int known, float logProbability) {}

  private Prompt() {}

  /** Lets any token follow. */
  static List<Opening> whole(Outputs outputs) {
    return IntStream.range(0, outputs.logProbabilities().length)
        .mapToObj(token -> new Opening(outputs, token, 0, outputs.logProbabilities()[token]))
        .toList();
  }

  /**
   * Reads a prompt.
   *
   * @param start the raw text before it
   */
  static List<Opening> read(ExportedModel model, String start, String prompt) {
    Lexicon lexicon = model.lexicon();
    if (prompt.isEmpty() && lexicon.reading().isRaw()) {
      return whole(model.after(lexicon.ids(lexicon.promptTokens(start))));
    }
    return lexicon
        .subwords()
        .map(subwords -> healed(model, subwords, lexicon.bytes(start + prompt)))
        .orElseGet(() -> whole(model.after(lexicon.idsAfterLineEnd(lexicon.promptTokens(prompt)))));
  }

  private static List<Opening> healed(ExportedModel model, Subwords subwords, byte[] text) {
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
    Outputs common = model.after(Arrays.copyOf(first, shared));
    List<Opening> openings = new ArrayList<>();
    for (Cover cover : covers) {
      Outputs outputs = common;
      float sum = 0;
      for (int at = shared; at < cover.tokens().length; at++) {
        sum += at == 0 ? 0 : outputs.logProbabilities()[cover.tokens()[at]];
        outputs = model.predict(new int[] {cover.tokens()[at]}, outputs.state());
      }
      for (int token : cover.next()) {
        openings.add(
            new Opening(outputs, token, cover.known(), sum + outputs.logProbabilities()[token]));
      }
    }
    return openings;
  }
}
