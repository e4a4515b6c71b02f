package org.actornas.text.corpus;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.text.document.Documents;
import org.actornas.text.subword.Subwords;

/**
 * What a model has come to expect from its raw training text.
 *
 * @param lineEnds the usual line ends, the most frequent one first; not empty
 * @param start the text that the model reads before a prompt: a line end, or the end of a document
 *     if most lines begin one
 * @param conversations whether the text has answers of a {@link Conversation}
 */
public record Conventions(List<String> lineEnds, String start, boolean conversations) {
  /** Words are read in the same way with any line ends. */
  static final Conventions OF_WORDS = new Conventions(List.of("\n"), "\n", false);

  static final List<String> ENDS = List.of("\n", "\r\n", "\r");
  private static final List<String> NAMES = List.of("LF", "CR LF", "CR");
  private static final Pattern ANY_END = Pattern.compile("\r\n?|\n");

  /** A line end is usual if this share of the lines has it. */
  private static final double USUAL = 0.05;

  // Plain text is a transcript if each side has so many turns, and as many as this share of the
  // lines.
  private static final int FEWEST_TURNS = 5;
  private static final double SHARE_OF_TURNS = 0.005;

  /** For plain text. */
  static Conventions of(byte[] text) {
    return of(text, false);
  }

  /**
   * @param anyAnswerCounts true if the text was read from conversations
   */
  static Conventions of(byte[] text, boolean anyAnswerCounts) {
    int[] counts = countEnds(text);
    int lines = IntStream.of(counts).sum();
    List<String> ends = usual(counts);
    long answers = count(text, Conversation.ANSWER);
    return new Conventions(
        ends,
        2L * Documents.count(text) > lines ? Documents.END : ends.get(0),
        answers > 0
            && (anyAnswerCounts
                || Math.min(answers, count(text, "User: ") + count(text, "Human: "))
                    >= Math.max(FEWEST_TURNS, SHARE_OF_TURNS * lines)));
  }

  /** Whether the text of conversations has a user and an assistant. */
  static boolean hasChat(byte[] text) {
    return count(text, "User: ") > 0 && count(text, Conversation.ANSWER) > 0;
  }

  private static long count(byte[] text, String part) {
    byte[] bytes = part.getBytes(StandardCharsets.US_ASCII);
    return IntStream.range(0, text.length).filter(at -> Documents.has(text, at, bytes)).count();
  }

  /** For a model that has recorded none, its learned tokens stand in for the text. */
  static Conventions of(Subwords subwords) {

    return new Conventions(
        usual(countEnds(subwords.decode(subwords.learnedTokens()))),
        new String(subwords.decode(subwords.lineEnd()), StandardCharsets.US_ASCII),
        false);
  }

  /** Counts each of the {@link #ENDS}. */
  private static int[] countEnds(byte[] text) {
    int[] counts = new int[ENDS.size()];
    for (int at = 0; at < text.length; at++) {
      if (text[at] == '\n') {
        counts[at > 0 && text[at - 1] == '\r' ? 1 : 0]++;
      } else if (text[at] == '\r' && (at + 1 == text.length || text[at + 1] != '\n')) {
        counts[2]++;
      }
    }
    return counts;
  }

  private static List<String> usual(int[] counts) {
    int lines = IntStream.of(counts).sum();
    return IntStream.range(0, ENDS.size())
        .filter(kind -> lines == 0 ? kind == 0 : counts[kind] >= USUAL * lines)
        .boxed()
        .sorted(Comparator.comparingInt(kind -> -counts[kind]))
        .map(ENDS::get)
        .toList();
  }

  /** Replaces the line ends that are not usual by the most frequent one. */
  public String adapted(String text) {
    return ANY_END
        .matcher(text)
        .replaceAll(end -> lineEnds.contains(end.group()) ? end.group() : lineEnds.get(0));
  }

  /**
   * Warns if a text has other line ends than the training text. The sentence follows the name of
   * the text.
   */
  Optional<String> doubt(byte[] text) {
    int[] counts = countEnds(text);
    return usual(counts).stream()
        .filter(end -> counts[ENDS.indexOf(end)] > 0 && !lineEnds.contains(end))
        .findFirst()
        .map(
            end ->
                "has the line ends %s, but the model was trained on %s, so the score is worse than it should be. Convert the line ends."
                    .formatted(
                        name(end),
                        lineEnds.stream()
                            .map(Conventions::name)
                            .collect(Collectors.joining(" and "))));
  }

  private static String name(String end) {
    return NAMES.get(ENDS.indexOf(end));
  }
}
