package org.actornas.languagemodel.inference;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.languagemodel.inference.Prompt.Opening;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.TextDecoder;

/**
 * Finds the most probable whole words for the end of a text. A word may span several tokens, so the
 * search always extends the most probable unfinished spelling. If the model has its training text,
 * each word must occur there or in the prefix.
 */
public final class WordSearch {
  /** The most words to ask for. */
  public static final int MOST = 100;

  /** A word may have apostrophes and hyphens inside. */
  public static final Pattern WORD = KnownWords.WORD;

  private static final Pattern BEGUN = Pattern.compile(WORD + "['’-]?\\z");
  private static final Pattern NEXT = Pattern.compile("\\h*+(" + WORD + ")");

  /** In these scripts, no space tells where a word ends. */
  private static final Pattern UNSPACED =
      Pattern.compile(
          "[\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsThai}\\p{IsLao}\\p{IsKhmer}\\p{IsMyanmar}]");

  /** The last characters of a prefix in which a word may have begun. */
  private static final int LONGEST = 200;

  /** A token with a lower log probability is not tried. */
  private static final float RARE = -14;

  /** The search runs the model at most so often for each wanted word, and for four more. */
  private static final int STEPS = 20;

  /**
   * A whole word.
   *
   * @param completion the text to append to the prefix
   * @param logProbability that of the completion and of the word's end after it
   */
  public record Word(String word, String completion, double logProbability) {}

  /** A beginning of a word. Its bytes are those after the prefix, one character each. */
  private record Spelling(Opening last, String bytes, double logProbability) {}

  private final Lexicon lexicon;
  private final String prefix;
  private final String begun;
  private final Optional<KnownWords> trained;
  private final KnownWords typed;
  private final Queue<Spelling> open =
      new PriorityQueue<>(Comparator.comparingDouble(one -> -one.logProbability()));

  /** The probability of each completion, summed over its spellings. */
  private final Map<String, Double> found = new TreeMap<>();

  private WordSearch(ExportedModel model, String prefix, String begun) {
    this.lexicon = model.lexicon();
    this.trained = model.words();
    this.typed = KnownWords.of(prefix.substring(0, prefix.length() - begun.length()));
    this.prefix = prefix;
    this.begun = begun;
  }

  /**
   * Completes the word in which a prefix ends, or else finds the next word. Returns the best first.
   */
  public static List<Word> complete(ExportedModel model, String prefix, int count) {
    Lexicon lexicon = model.lexicon();
    if (!lexicon.reading().isRaw() && !lexicon.hasCharacters()) {
      return inVocabulary(model, prefix, count);
    }
    String text = model.adapted(prefix);
    Matcher begun = BEGUN.matcher(text);
    WordSearch search =
        new WordSearch(
            model, text, begun.find(Math.max(0, text.length() - LONGEST)) ? begun.group() : "");
    search.extend("", 0, Prompt.toComplete(model, model.anywhere(), text));
    for (int step = 0; step < STEPS * (count + 4) && search.mayImprove(count); step++) {
      Spelling best = search.open.remove();
      search.extend(
          best.bytes(),
          best.logProbability(),
          Prompt.whole(model.predict(new int[] {best.last().token()}, best.last().before())));
    }
    return best(
        search.found.entrySet().stream()
            .map(
                one ->
                    new Word(
                        (search.begun + one.getKey()).replaceFirst("^\\h+", ""),
                        one.getKey(),
                        Math.log(one.getValue()))),
        count);
  }

  private boolean mayImprove(int count) {
    if (open.isEmpty()) {
      return false;
    }
    double bound = Math.exp(open.element().logProbability());
    return found.values().stream().filter(probability -> probability >= bound).count() < count;
  }

  @SuppressWarnings("JdkObsolete") // hitEnd tells whether more text could extend the word
  private void extend(String before, double logProbability, Prompt next) {
    Matcher word = NEXT.matcher("");
    for (int i = 0; i < next.logProbabilities.length; i++) {
      if (next.logProbabilities[i] > RARE) {
        Spelling longer =
            new Spelling(
                next.opening(i),
                before + bytes(next.opening(i)),
                logProbability + next.logProbabilities[i]);
        String text = begun + new String(longer.bytes().getBytes(ISO_8859_1), UTF_8);
        int whole =
            text.length() - (text.endsWith("\uFFFD") ? 1 : 0); // a token may end inside a character
        boolean isWord = word.reset(text).region(0, whole).lookingAt();
        if (word.hitEnd()) {
          if (!isWord
              || isKnown(text.substring(word.start(1), whole), false)
              || isKnown(word.group(1), true)) {
            open.add(longer);
          }
        } else if (isWord && word.end() >= begun.length() && isKnown(word.group(1), true)) {
          found.merge(
              text.substring(begun.length(), word.end()),
              Math.exp(longer.logProbability()),
              Double::sum);
        }
      }
    }
  }

  private boolean isKnown(String letters, boolean areWhole) {
    return trained.isEmpty()
        || trained.get().has(letters, areWhole)
        || typed.has(letters, areWhole)
        || isUnspaced(prefix, begun, letters);
  }

  /** A drawn letter of such a script excuses no word after a prefix in another one. */
  static boolean isUnspaced(String prefix, String begun, String letters) {
    return UNSPACED.matcher(begun).find()
        || (UNSPACED.matcher(letters).lookingAt() && UNSPACED.matcher(prefix).find());
  }

  private String bytes(Opening one) {
    byte[] bytes =
        lexicon
            .subwords()
            .map(all -> all.decode(one.token()))
            .orElseGet(() -> new TextDecoder(lexicon).text(one.token()).getBytes(UTF_8));
    return new String(bytes, one.known(), bytes.length - one.known(), ISO_8859_1);
  }

  /** For a model whose tokens are words. */
  private static List<Word> inVocabulary(ExportedModel model, String prefix, int count) {
    Lexicon lexicon = model.lexicon();
    List<String> before =
        new ArrayList<>(
            prefix.endsWith("\n")
                ? LineScores.words(lexicon, prefix)
                : lexicon.promptTokens(prefix));
    boolean isInWord = !before.isEmpty() && prefix.equals(prefix.stripTrailing());
    String begun = isInWord ? before.remove(before.size() - 1) : "";
    float[] next =
        model.after(model.anywhere(), lexicon.idsAfterLineEnd(before)).logProbabilities();
    List<String> words = lexicon.vocabulary().words();
    int[] fitting =
        IntStream.range(0, next.length).filter(id -> words.get(id).startsWith(begun)).toArray();
    double total = Math.log(IntStream.of(fitting).mapToDouble(id -> Math.exp(next[id])).sum());
    return best(
        IntStream.of(fitting)
            .filter(id -> !lexicon.endsLine(id) && !lexicon.isUnknown(words.get(id)))
            .mapToObj(
                id ->
                    new Word(
                        words.get(id), words.get(id).substring(begun.length()), next[id] - total)),
        count);
  }

  /** A word may have been found with and without a space before it. */
  private static List<Word> best(Stream<Word> words, int count) {
    Set<String> seen = new HashSet<>();
    return words
        .sorted(Comparator.comparingDouble(one -> -one.logProbability()))
        .filter(one -> seen.add(one.word()))
        .limit(count)
        .toList();
  }
}
