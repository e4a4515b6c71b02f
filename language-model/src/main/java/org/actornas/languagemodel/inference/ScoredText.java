package org.actornas.languagemodel.inference;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.languagemodel.inference.ExportedModel.Outputs;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.TextDecoder;

/** A text with the log probability of each token. */
public final class ScoredText {
  private final Lexicon lexicon;
  private final String indentation;
  private final int[] ids;
  private final float[] scores;
  private final TextScore total;

  /**
   * @param words counts the words
   * @param indentation the beginning of the text that belongs to the given token
   * @param ids the given token, and then the scored ones
   * @throws ArithmeticException if a score is not finite
   */
  ScoredText(Lexicon lexicon, TextScore words, String indentation, int[] ids, float[] scores) {
    this.lexicon = lexicon;
    this.indentation = indentation;
    this.ids = ids;
    this.scores = scores;
    long bytes =
        lexicon
            .subwords()
            .map(all -> IntStream.of(ids).skip(1).mapToLong(all::length).sum())
            .orElse(0L);
    this.total = words.plus(TextScore.ofTokens(scores, indentation.length() + bytes));
  }

  /** Scores every token of a text. The model begins with a zero state and a line end. */
  public static ScoredText of(ExportedModel model, List<String> text) {
    int[] ids = model.lexicon().idsAfterLineEnd(text);
    return new ScoredText(
        model.lexicon(),
        TextScore.ofWords(model.lexicon(), text),
        "",
        ids,
        new ScoringBatches(model, model.start()).scores(ids));
  }

  /** Scores a text, with the accents and the line ends that the model knows. */
  public static ScoredText of(ExportedModel model, String text) {
    Lexicon lexicon = model.lexicon();
    return of(
        model,
        lexicon.reading().isRaw()
            ? lexicon.promptTokens(model.adapted(text))
            : text.lines().flatMap(line -> LineScores.words(lexicon, line).stream()).toList());
  }

  public TextScore total() {
    return total;
  }

  /**
   * Returns the tokens in a sequential stream. Together they spell the text as the model has read
   * it.
   */
  public Stream<ScoredToken> tokens() {
    TextDecoder decoder = new TextDecoder(lexicon);
    return IntStream.range(0, scores.length)
        .mapToObj(
            at ->
                new ScoredToken(
                    (at == 0 ? indentation : "") + decoder.named(ids[at + 1]), scores[at]));
  }

  /** Returns the total, and on request the list {@code tokens}. */
  public ObjectNode json(String type, boolean perToken) {
    ObjectNode json = total.json(type);
    if (perToken) {
      ArrayNode list = json.putArray("tokens");
      tokens()
          .forEach(
              one ->
                  list.addObject()
                      .put("text", one.text())
                      .put("log_probability", one.logProbability()));
    }
    return json;
  }

  /** Returns the JSON of the line that has this score. */
  public ObjectNode lineJson(long number, String line, boolean perToken) {
    return json("line", perToken).put("line", number).put("text", LineScores.shown(lexicon, line));
  }

  /**
   * Scores a text, and finds the most probable tokens at each place. That takes several times as
   * long.
   */
  public static List<ScoredToken> withAlternatives(
      ExportedModel model, List<String> text, int count) {
    int[] ids = model.lexicon().idsAfterLineEnd(text);
    TextDecoder decoder = new TextDecoder(model.lexicon());
    List<ScoredToken> tokens = new ArrayList<>();
    ExportedModel.State state = model.start();
    for (int from = 0; from + 1 < ids.length; from += model.steps(1)) {
      int steps = Math.min(model.steps(1), ids.length - 1 - from);
      Outputs outputs = model.predict(Arrays.copyOfRange(ids, from, from + steps), state);
      state = outputs.state();
      for (int step = 0; step < steps; step++) {
        float[] row = ScoringBatches.row(outputs.logProbabilities(), step, steps);
        List<ScoredToken> best = ScoredToken.best(row, count, id -> decoder.copy().named(id));
        int id = ids[from + step + 1];
        tokens.add(new ScoredToken(decoder.named(id), row[id], best));
      }
    }
    return tokens;
  }
}
