package org.actornas.languagemodel.inference;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.actornas.languagemodel.inference.ScoringBatches.Cursor;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.Vocabulary;
import org.actornas.text.subword.Subwords;

/**
 * Scores each line on its own, so that lines can be ranked.
 *
 * <p>{@link LineStarts} chooses what comes before a line. The line's end counts with every subword
 * that begins with it, because the white space after it is unknown.
 */
public final class LineScores {
  private LineScores() {}

  /** Divides a text into lines, each with its line end. */
  public static List<String> split(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split("(?<=\n)"));
  }

  /**
   * Scores some lines.
   *
   * @param lines a line without an end gets the usual one of the model
   */
  public static List<ScoredText> of(ExportedModel model, List<String> lines) {
    return model
        .lexicon()
        .subwords()
        .map(subwords -> ofSubwords(model, subwords, lines))
        .orElseGet(() -> ofWords(model, lines));
  }

  /** Returns a line as {@code nas score} prints it. */
  public static String shown(Lexicon lexicon, String line) {
    return lexicon.reading().isRaw()
        ? line.substring(0, line.length() - (line.endsWith("\r\n") ? 2 : hasEnd(line) ? 1 : 0))
        : lexicon.text(lexicon.promptTokens(line + "\n"));
  }

  private static boolean hasEnd(String line) {
    return line.endsWith("\n") || line.endsWith("\r");
  }

  static List<String> words(Lexicon lexicon, String line) {
    List<String> words = new ArrayList<>(lexicon.promptTokens(line + "\n"));
    words.add(Vocabulary.END_OF_SENTENCE);
    return words;
  }

  private static List<ScoredText> ofWords(ExportedModel model, List<String> lines) {
    Lexicon lexicon = model.lexicon();
    ScoringBatches batches = new ScoringBatches(model, model.anywhere());
    List<List<String>> words = lines.stream().map(line -> words(lexicon, line)).toList();
    List<Cursor> cursors =
        words.stream()
            .map(lexicon::idsAfterLineEnd)
            .map(ids -> batches.cursor(ids, ids.length - 1))
            .toList();
    batches.advance(cursors);
    return IntStream.range(0, lines.size())
        .mapToObj(
            i ->
                new ScoredText(
                    lexicon,
                    TextScore.ofWords(lexicon, words.get(i)),
                    "",
                    cursors.get(i).ids,
                    cursors.get(i).scores))
        .toList();
  }

  private static List<ScoredText> ofSubwords(
      ExportedModel model, Subwords subwords, List<String> lines) {
    Lexicon lexicon = model.lexicon();
    LineStarts starts = new LineStarts(model, subwords);
    ScoringBatches batches = new ScoringBatches(model, model.anywhere());
    List<Cursor> cursors = new ArrayList<>();
    List<Supplier<ScoredText>> results = new ArrayList<>();
    for (String given : lines) {
      String text = lexicon.hasDocuments() ? given.replace(Subwords.END_NAME, "") : given;
      String line =
          model.adapted(text) + (hasEnd(text) ? "" : lexicon.conventions().lineEnds().get(0));
      LineStarts.Spelled spelled = starts.best(line);
      int[] ids = spelled.ids();
      int indented = spelled.given();
      if (ids.length == 1) { // a usual blank line is all in the given token
        results.add(
            () ->
                scored(
                    lexicon,
                    line.substring(0, indented - 1),
                    new int[] {ids[0], line.charAt(indented - 1)},
                    new float[1]));
      } else {
        Cursor cursor = batches.cursor(ids, ids.length - 2);
        cursors.add(cursor);
        results.add(() -> scored(lexicon, line.substring(0, indented), ids, cursor.scores));
      }
    }
    batches.advance(cursors);
    Map<Integer, int[]> extensions = new HashMap<>();
    batches.predict(
        cursors,
        (one, next) -> {
          int[] ends = extensions.computeIfAbsent(one.ids[one.scores.length], subwords::extensions);
          one.scores[one.scores.length - 1] =
              (float) Math.log(IntStream.of(ends).mapToDouble(id -> Math.exp(next[id])).sum());
        });
    return results.stream().map(Supplier::get).toList();
  }

  private static ScoredText scored(Lexicon lexicon, String indentation, int[] ids, float[] scores) {
    return new ScoredText(
        lexicon, new TextScore(0, 0, scores.length, 0, 0), indentation, ids, scores);
  }
}
