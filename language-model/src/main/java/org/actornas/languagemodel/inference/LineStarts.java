package org.actornas.languagemodel.inference;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.subword.Subwords;

/**
 * Chooses the token that a model is given before a line. A line end forms one subword with the
 * white space around it, so that token also has the line's indentation. Some lines only follow a
 * blank line or the end of a document, and are given that.
 */
final class LineStarts {
  /**
   * Another start must make the first token more probable than the usual one does, by so many nats.
   */
  private static final float MARGIN = 1;

  /**
   * The tokens of a line after some start.
   *
   * @param ids the given token, and then the others
   * @param given the number of the line's characters that belong to the given token
   */
  @SuppressWarnings("ArrayRecordComponent") // read-only by convention
  record Spelled(int[] ids, int given, boolean isUsual) {}

  private final ExportedModel model;
  private final Subwords subwords;
  private final String usual;
  private final List<String> starts;
  private final Map<Integer, float[]> predictions = new HashMap<>();

  LineStarts(ExportedModel model, Subwords subwords) {
    Lexicon lexicon = model.lexicon();
    String end = lexicon.conventions().lineEnds().get(0);
    this.model = model;
    this.subwords = subwords;
    this.usual = lexicon.conventions().start();
    this.starts =
        Stream.of(
                usual,
                end,
                end.repeat(2),
                end.repeat(3),
                lexicon.hasDocuments() ? Character.toString(Subwords.END) : end)
            .distinct()
            .filter(one -> one.equals(usual) || subwords.encode(lexicon.bytes(one)).length == 1)
            .toList();
  }

  Spelled best(String line) {
    return starts.stream()
        .map(start -> spelled(start, line))
        .min(
            Comparator.<Spelled>comparingInt(one -> one.ids().length)
                .thenComparingDouble(this::cost))
        .orElseThrow();
  }

  private Spelled spelled(String start, String line) {
    int[] all = subwords.encode(model.lexicon().bytes(start + line));
    int first = 0;
    int bytes = subwords.decode(all[0]).length;
    while (bytes < start.length()) {
      bytes += subwords.decode(all[++first]).length;
    }
    return new Spelled(
        Arrays.copyOfRange(all, first, all.length), bytes - start.length(), start.equals(usual));
  }

  private double cost(Spelled line) {
    float[] next =
        predictions.computeIfAbsent(
            line.ids()[0], id -> model.after(model.anywhere(), new int[] {id}).logProbabilities());
    return (line.isUsual() ? 0 : MARGIN) - (line.ids().length > 1 ? next[line.ids()[1]] : 0);
  }
}
