package org.actornas.text.corpus;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Splits a WordNet gloss into sentences and normalizes them in the style of the Penn Treebank:
 * lower case, no punctuation, numbers as {@code N}.
 */
final class GlossText {
  private static final Pattern NUMBER = Pattern.compile("\\d(?:[.,]?\\d)*");
  private static final Pattern WORD = Pattern.compile("[a-zN]+(?:['-][a-zN]+)*");

  private GlossText() {}

  /**
   * The sentences of a gloss: its definition, then each of its quoted examples. The text between
   * and after the examples is left out. Sentences without words are left out too.
   *
   * @param gloss the raw gloss, such as {@code not wide; "a narrow road"; "narrow is the way"-
   *     anonymous}
   */
  static List<String> sentences(String gloss) {
    List<String> sentences = new ArrayList<>();
    String[] parts = gloss.split("\"");
    for (int part = 0; part < parts.length; part++) {
      boolean definition = part == 0;
      boolean example = part % 2 == 1;
      if (definition || example) {
        String words = words(parts[part]);
        if (!words.isEmpty()) {
          sentences.add(words);
        }
      }
    }
    return sentences;
  }

  /**
   * The words of a sentence, separated by single spaces. A word consists of letters a to z and
   * numbers. A single apostrophe or hyphen inside a word is preserved, so {@code know-how} and
   * {@code dante's} are one word each. A number becomes {@code N}, including any {@code .} or
   * {@code ,} between its digits: {@code 1,000} becomes {@code N}, and {@code 19th} becomes {@code
   * Nth}. All other characters separate words.
   */
  private static String words(String sentence) {
    String text = NUMBER.matcher(sentence.toLowerCase(Locale.ROOT)).replaceAll("N");
    return WORD.matcher(text).results().map(MatchResult::group).collect(Collectors.joining(" "));
  }
}
