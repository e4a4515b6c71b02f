package org.actornas.text.corpus;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.actornas.text.chat.Turns;
import org.actornas.text.corpus.Reading.Tokens;
import org.actornas.text.file.Table;
import org.actornas.text.file.TextFile;
import org.actornas.text.file.Utf8;

/** Recognizes texts that can be read, but probably not as the user intends, and gives advice. */
final class Misreadings {
  private static final Pattern RECORD = Pattern.compile("\\s*+\\{\\s*+[\"']");
  private static final Pattern TABLE_HEADER =
      Pattern.compile(
          "(?i)(?=.*[,;\\t])([\\w\"]*+[,;\\t])*\"?(text|sentence|content)\"?([,;\\t][\\w\"]++)*");
  private static final Pattern MARKUP =
      Pattern.compile("(?i)\\s*+(\\{\\\\rtf|<!doctype html|<html|<\\?xml|%PDF-)");
  private static final Pattern LONE_RETURN = Pattern.compile("[^\\r\\n]\\r++[^\\n]");
  private static final String LFS_POINTER = "version https://git-lfs";
  private static final String UNICODE_WORDS =
      " A new search with --set corpus.tokens=words reads it as an editor does.";

  /** The mean length of words, in letters, from which they must be phrases. */
  private static final int PHRASE = 20;

  private static final int SHOWN_WARNINGS = 10;

  private static final String TABLE_ADVICE =
      "looks like a table (CSV or TSV), but all its columns are read as text. To read one, let the name end in .csv, and give ";

  private static final String LFS_ADVICE =
      "is a pointer of Git LFS, not the text. Run git lfs pull.";

  /** A word that punctuation follows. */
  private static final Pattern STUCK =
      Pattern.compile(".*\\p{L}[\\p{P}&&[^.,;:!?]]*[.,;:!?]+\\p{P}*");

  /** A share of words or lines that abbreviations and headings do not reach. */
  private static final double OFTEN = 0.05;

  private Misreadings() {}

  /** Joins the warnings about one text, each on its own line. */
  static Optional<String> joined(List<String> warnings) {
    List<String> all = warnings.stream().distinct().toList();
    int more = all.size() - SHOWN_WARNINGS;
    return all.stream()
        .limit(SHOWN_WARNINGS)
        .reduce((earlier, later) -> earlier + "\n" + later)
        .map(
            shown ->
                more > 0
                    ? "%s\nFurther warnings about the text: %d.".formatted(shown, more)
                    : shown);
  }

  /** Judges the first characters of a file that is read as plain text. */
  static Optional<String> ofStart(String name, String start, Reading reading, String option) {
    List<String> lines = start.lines().filter(line -> !line.isBlank()).toList();
    long records = lines.stream().filter(line -> RECORD.matcher(line).lookingAt()).count();
    String doubt = null;
    if (2 * records > lines.size()) {
      doubt =
          "looks like JSON Lines, but is read as plain text, with its field names and braces. "
              + (reading.textField().isEmpty()
                  ? "A new run with " + option + "=text reads only that field."
                  : "To read only the text, make each line a JSON object, the first one too.");
    } else if (!reading.textField().isEmpty() && JsonRecords.beginsLikeJson(start)) {
      doubt = "begins like JSON, but its first record is not valid, so it is read as plain text.";
    } else if (!lines.isEmpty() && isTableHeader(lines.get(0))) {
      doubt = TABLE_ADVICE + option + "=NAME.";
    } else if (MARKUP.matcher(start).lookingAt()) {
      doubt =
          "looks like HTML, XML, RTF or PDF, and its markup is read as text. Save it as plain text.";
    } else if (start.startsWith(LFS_POINTER)) {
      doubt = LFS_ADVICE;
    } else if (reading.tokens() == Tokens.ASCII_WORDS && LONE_RETURN.matcher(start).find()) {
      doubt = "has a carriage return without a line feed, which ends no line." + UNICODE_WORDS;
    }
    return Optional.ofNullable(doubt).map(text -> name + " " + text);
  }

  /** Judges a file that is read as raw text. Its markup may be what the user wants. */
  static Optional<String> ofRawFile(Path file, byte[] text, Reading reading) {
    String start = new String(text, 0, Math.min(text.length, Utf8.START), StandardCharsets.UTF_8);
    String doubt = null;
    if (JsonRecords.beginsLikeJson(start)
        || (Turns.beginsLikeMessages(start) && RawFile.hasTextColumn(file, reading))) {
      doubt =
          RawFile.hasTextColumn(file, reading)
              ? "has JSON in its column, which is read as plain text. To read records or conversations, save them as JSON Lines."
              : "looks like JSON, but is read as plain text. To read only the field corpus.text-field, let its name end in .jsonl.";
    } else if (Table.isNamed(file.toString())
        && reading.isExtended()
        && !reading.textField().isEmpty()
        && !RawFile.hasTextColumn(file, reading)) {
      doubt = ofMissingColumn(reading);
    } else if (reading.isComplete()
        && !reading.textField().isEmpty()
        && start.lines().limit(1).anyMatch(Misreadings::isTableHeader)) {
      doubt = TABLE_ADVICE + Text.FIELD_OPTION + "=NAME.";
    } else if (start.startsWith(LFS_POINTER)) {
      doubt = LFS_ADVICE;
    }
    return Optional.ofNullable(doubt).map(reason -> file + " " + reason);
  }

  static String ofMissingColumn(Reading reading) {
    return "has no column '%s', so all its columns are read as text. Name one with %s=NAME."
        .formatted(reading.textField(), Text.FIELD_OPTION);
  }

  /** Judges the first characters of a text that a model of subwords scores as plain text. */
  static Optional<String> ofScoredText(String name, String start, String option) {
    String advice =
        "looks like %s, but is read as plain text. %s=NAME scores only that %s, and %s= hides this warning.";
    String doubt = null;
    if (JsonRecords.beginsLikeJson(start)) {
      doubt = advice.formatted("JSON", option, "field", option);
    } else if (Table.isNamed(name) || start.lines().limit(1).anyMatch(Misreadings::isTableHeader)) {
      doubt = advice.formatted("a table", option, "column", option);
    } else if (start.startsWith(LFS_POINTER)) {
      doubt = LFS_ADVICE;
    }
    return Optional.ofNullable(doubt).map(reason -> name + " " + reason);
  }

  /** Points to raw reading if words or characters lose what a file has. */
  static Optional<String> ofLosses(Path file, NumberedText text) {
    List<String> losses = new ArrayList<>();
    if (hasStuckPunctuation(text)) {
      losses.add("punctuation counts as a part of words, so 'king' and 'king,' are two words");
    }
    if (isIndented(file)) {
      losses.add("indentation is dropped");
    }
    return Optional.of(
            "In %s, %s. --text in place of --data reads a text as it is."
                .formatted(file, String.join(", and ", losses)))
        .filter(any -> !losses.isEmpty());
  }

  private static boolean hasStuckPunctuation(NumberedText text) {
    long stuck = 0;
    for (int number = 0; number < text.words().size(); number++) {
      stuck += STUCK.matcher(text.words().get(number)).matches() ? text.counts()[number] : 0;
    }
    return stuck > OFTEN * text.numbers().size();
  }

  /** Prepared corpora begin each line with one space, which means nothing. */
  private static boolean isIndented(Path file) {
    String start;
    try {
      start = TextFile.beginning(file);
    } catch (IOException e) {
      return false; // the file was read a moment ago, and a hint is not worth a failure
    }
    List<String> lines = start.lines().filter(line -> !line.isBlank()).toList();
    long indented =
        lines.stream().filter(line -> line.startsWith("  ") || line.startsWith("\t")).count();
    return indented > OFTEN * lines.size() && !JsonRecords.beginsLikeJson(start);
  }

  private static boolean isTableHeader(String line) {
    return line.length() < 500 && TABLE_HEADER.matcher(line).matches();
  }

  /** Judges the words of a text. */
  static Optional<String> ofWords(NumberedText text, Tokens tokens) {
    return switch (tokens) {
      case CHARACTERS, SUBWORDS -> Optional.empty();
      case WORDS -> phrases(text);
      case ASCII_WORDS -> phrases(text).or(() -> separatorInWord(text));
    };
  }

  private static Optional<String> phrases(NumberedText text) {
    long words = 0;
    long letters = 0;
    for (int number = 0; number < text.words().size(); number++) {
      String word = text.words().get(number);
      if (!word.equals(Vocabulary.END_OF_SENTENCE)) {
        long count = text.counts()[number];
        words += count;
        for (int i = 0; i < word.length(); i = word.offsetByCodePoints(i, 1)) {
          letters += count * letters(word.codePointAt(i));
        }
      }
    }
    return letters < PHRASE * words
        ? Optional.empty()
        : Optional.of(
            text.name()
                + " has few spaces, as Chinese, Japanese and Thai have, so whole phrases count as words. Read it with --text in place of --data, or make its characters the tokens with --set corpus.tokens=characters.");
  }

  /** The weight of a character in the length of a word. Scripts without spaces weigh more. */
  private static int letters(int point) {
    if (point < '\u0E00') {
      return 1;
    }
    return switch (Character.UnicodeScript.of(point)) {
      case HAN, HIRAGANA, KATAKANA -> 6;
      case THAI, LAO, KHMER, MYANMAR, TIBETAN -> 2;
      default -> 1;
    };
  }

  private static Optional<String> separatorInWord(NumberedText text) {
    for (int number = 0; number < text.words().size(); number++) {
      String word = text.words().get(number);
      for (int i = 0; i < word.length(); i++) {
        if (Tokenizer.isNoPartOfWords(word.charAt(i))) {
          return Optional.of(
              String.format(
                  Locale.ROOT,
                  "%s line %d has U+%04X, which is read as a part of a word.%s",
                  text.name(),
                  text.firstLines()[number],
                  (int) word.charAt(i),
                  UNICODE_WORDS));
        }
      }
    }
    return Optional.empty();
  }
}
