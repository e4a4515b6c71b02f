package org.actornas.languagemodel.inference;

import java.util.Arrays;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.TextDecoder;

/** The different words of a text. Immutable. */
final class KnownWords {
  static final Pattern WORD =
      Pattern.compile("[\\p{L}\\p{M}\\p{N}_]++(?:['’-][\\p{L}\\p{M}\\p{N}]++)*+");

  /** The tokens that are decoded at once. */
  private static final int PIECE = 1 << 16;

  private final NavigableSet<String> words;

  private KnownWords(Set<String> words) {
    this.words = new TreeSet<>(words);
  }

  static KnownWords of(String text) {
    Set<String> words = new HashSet<>();
    var _ = addFinished(text + "\n", words);
    return new KnownWords(words);
  }

  static KnownWords of(Lexicon lexicon, int[] tokens) {
    Set<String> words = new HashSet<>();
    TextDecoder decoder = new TextDecoder(lexicon);
    String open = "";
    for (int from = 0; from < tokens.length; from += PIECE) {
      int to = Math.min(tokens.length, from + PIECE);
      open =
          addFinished(
              open
                  + decoder.text(Arrays.copyOfRange(tokens, from, to))
                  + (to == tokens.length ? "\n" : ""),
              words);
    }
    return new KnownWords(words);
  }

  /** Returns the end of the text in which a word may go on. */
  @SuppressWarnings("JdkObsolete") // hitEnd tells whether more text could extend the word
  private static String addFinished(String text, Set<String> words) {
    for (Matcher word = WORD.matcher(text); word.find(); words.add(word.group())) {
      if (word.hitEnd()) {
        return text.substring(word.start());
      }
    }
    return "";
  }

  /** Whether some letters are a whole word, or else the beginning of one. */
  boolean has(String letters, boolean areWhole) {
    String next = words.ceiling(letters);
    return next != null && (areWhole ? next.equals(letters) : next.startsWith(letters));
  }
}
