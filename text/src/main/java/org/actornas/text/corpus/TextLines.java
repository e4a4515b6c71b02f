package org.actornas.text.corpus;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.actornas.text.file.Table;
import org.actornas.text.file.TextFile;
import org.actornas.text.subword.Subwords;

/** Reads a text for a model to score, whole or line by line, by the rules of a training text. */
public final class TextLines {
  /** The names of input whose format no extension can tell. */
  private static final Pattern PIPE = Pattern.compile("standard input|/(dev|proc)/(.*/)?[^./]+");

  /** The line ends that begin a document, with the end of the document before it. */
  private static final Pattern BEFORE_DOCUMENT =
      Pattern.compile("(\\A|(?<=\n)" + Pattern.quote(Subwords.END_NAME) + ")[\r\n]+");

  /** The most characters that are read to see the whole first record. */
  private static final int LONGEST_START = 1 << 22;

  /**
   * A line of the text.
   *
   * @param number counts the lines from 1. Each record has at least one
   * @param record the number of its JSON record or row, from 1; 0 in plain text
   * @param text for subwords, with its line end and without ends of documents. For words, the
   *     joined tokens without {@code <eos>}
   */
  public record Line(long number, long record, String text) {}

  private interface Use {
    void accept(Reader characters, Optional<Records> records) throws IOException;
  }

  private final Lexicon lexicon;
  private final Reading reading;
  private final String name;
  private final boolean fieldIsGiven;
  private final String option;
  private final Consumer<String> doubts;

  /**
   * @param name the name of the file, or "standard input"
   * @param fieldIsGiven whether the user has chosen the {@linkplain Lexicon#withTextField field}
   * @param option the option that names the field, for advice
   * @param doubts receives a warning if the text may not be read as intended
   */
  public TextLines(
      Lexicon lexicon, String name, boolean fieldIsGiven, String option, Consumer<String> doubts) {
    Reading trained = lexicon.reading();
    this.lexicon = lexicon;
    this.reading =
        new Reading(
            0,
            trained.tokens(),
            trained.textField(),
            lexicon.hasDocuments(),
            Reading.Listing.ALL,
            trained.isComplete() ? Reading.Formats.COMPLETE : Reading.Formats.EXTENDED);
    this.name = name;
    this.fieldIsGiven = fieldIsGiven;
    this.option = option;
    this.doubts = doubts;
  }

  /**
   * Returns the tokens of the whole text, and closes the stream. Except for subwords, each line
   * ends with {@code <eos>}.
   *
   * @throws CorpusException if the text cannot be read or decoded, or is empty
   */
  public List<String> tokens(InputStream in) {
    List<String> tokens = new ArrayList<>();
    open(
        in,
        (characters, records) -> {
          if (reading.isRaw()) {
            byte[] text = RawFile.text(name, characters, records, reading);
            if (text.length == 0) {
              throw Text.empty(name, reading);
            }
            doubtOfLineEnds(text).ifPresent(doubts);
            tokens.addAll(lexicon.names(lexicon.subwords().orElseThrow().encode(text)));
          } else {
            Text.words(name, characters, records, reading).forEachWord(tokens::add);
          }
        });
    return tokens;
  }

  /**
   * Passes each line to {@code lines} as soon as it has arrived, and closes the stream. Blank lines
   * at the beginning wait for the first other line, which tells the format.
   *
   * @throws CorpusException if the text cannot be read or decoded, or is empty
   */
  public void read(InputStream in, Consumer<Line> lines) {
    Cutter cutter = new Cutter(lines);
    open(
        in,
        (characters, records) -> {
          if (records.isPresent()) {
            records.get().read(characters, cutter::addRecord);
          } else {
            Text.forEachPiece(characters, cutter::add);
            cutter.end();
          }
        });
    if (!cutter.hasText) {
      throw Text.empty(name, reading);
    }
  }

  private void open(InputStream in, Use use) {
    try (in;
        BufferedReader characters = TextFile.open(name, in, reading.keepsMarks(), false)) {
      use.accept(characters, records(arrived(characters)));
    } catch (IOException e) {
      throw CorpusException.unreadable(name, e);
    }
  }

  /** Waits for the first line or record, returns all that has arrived, and leaves it unread. */
  private static String arrived(BufferedReader characters) throws IOException {
    char[] buffer = new char[TextFile.BUFFER];
    StringBuilder start = new StringBuilder();
    characters.mark(LONGEST_START + buffer.length);
    for (int count; start.length() < LONGEST_START && (count = characters.read(buffer)) >= 0; ) {
      start.append(buffer, 0, count);
      String lines =
          start.substring(0, 1 + Math.max(start.lastIndexOf("\n"), start.lastIndexOf("\r")));
      if (!lines.isBlank() && (lines.length() >= Text.START || !JsonRecords.isUnfinished(lines))) {
        break;
      }
    }
    characters.reset();
    return start.toString();
  }

  /** Chooses the reader of the records; empty for plain text. */
  private Optional<Records> records(String start) throws IOException {
    Optional<Records> table = table(start);
    if (table.isPresent()) {
      return table;
    }
    JsonRecords json = new JsonRecords(name, reading, option, true, doubts);
    if (reading.isRaw() ? isJson(start, json) : Text.isJson(name, start, reading)) {
      return Optional.of(json);
    }
    Misreadings.of(name, start, false, reading, option).ifPresent(doubts);
    return Optional.empty();
  }

  private Optional<Records> table(String start) {
    if (reading.textField().isEmpty()
        || JsonRecords.isNamed(name)
        || JsonRecords.beginsLikeJson(start)) {
      return Optional.empty();
    }
    Optional<Path> file =
        PIPE.matcher(name).matches()
            ? Optional.empty()
            : Optional.of(Path.of(name)).filter(Files::isRegularFile);
    TableRecords.Source source =
        new TableRecords.Source(name, file, start, reading, option, doubts);
    if (fieldIsGiven) {
      return file.isPresent() || Table.isNamed(name) ? source.named() : source.find();
    }
    // a model with fewer formats has learned such a table as plain text
    Optional<Records> table =
        Table.isNamed(name)
            ? source.find().filter(any -> lexicon.reading().isExtended())
            : source.recognize().filter(any -> file.isPresent());
    table.ifPresent(any -> announce("a table"));
    return table;
  }

  private boolean isJson(String start, JsonRecords json) {
    if (reading.textField().isEmpty()) {
      return false;
    }
    boolean isPipe = PIPE.matcher(name).matches();
    if (JsonRecords.isNamed(name)
        || (fieldIsGiven && (isPipe || JsonRecords.beginsLikeJson(start)))) {
      return true;
    }
    // a model that has learned the syntax of JSON, as from a log, must score that syntax too
    boolean hasRecords =
        (isPipe || (reading.isComplete() && reading.hasOwnField()))
            && json.beginsWithText(start)
            && lexicon.vocabulary().words().stream().noneMatch(token -> token.contains("\":"));
    if (hasRecords) {
      announce("JSON");
    }
    return hasRecords;
  }

  private void announce(String format) {
    doubts.accept(
        "%s is read as %s, so only the text of its records is scored. %s= scores its lines as they are."
            .formatted(name, format, option));
  }

  private Optional<String> doubtOfLineEnds(byte[] text) {
    return lexicon.conventions().doubt(text).map(doubt -> name + " " + doubt);
  }

  /** Cuts characters into numbered lines. */
  private final class Cutter {
    private final Consumer<Line> lines;
    private final StringBuilder rawLine = new StringBuilder();
    private final List<String> words = new ArrayList<>();
    private final Tokenizer tokenizer = new Tokenizer(reading.tokens(), this::addWord);
    private long number;
    private long record;
    private boolean hasText;

    Cutter(Consumer<Line> lines) {
      this.lines = lines;
    }

    void addRecord(String text) {
      record++;
      long before = number;
      add(reading.documents() ? BEFORE_DOCUMENT.matcher(text).replaceAll("") : text);
      end();
      if (number == before) {
        emit(reading.isRaw() ? "\n" : "");
      }
    }

    void add(String piece) {
      if (!reading.isRaw()) {
        tokenizer.accept(piece);
        return;
      }
      int from = 0;
      for (int end; (end = piece.indexOf('\n', from)) >= 0; from = end + 1) {
        rawLine.append(piece, from, end + 1);
        endRawLine("");
      }
      rawLine.append(piece, from, piece.length());
      RawFile.requireRoom("a line of " + name, rawLine.length());
    }

    /** Ends the text or a record. A record ends with a line feed, as it does in a training text. */
    void end() {
      tokenizer.end();
      endRawLine(record > 0 ? "\n" : "");
    }

    private void endRawLine(String end) {
      String written = rawLine.toString();
      String text = reading.documents() ? written.replace(Subwords.END_NAME, "") : written;
      rawLine.setLength(0);
      if (text.isEmpty()) {
        return;
      }

      emit(text + end);
    }

    private void addWord(String token) {
      if (token.equals(Vocabulary.END_OF_SENTENCE)) {
        emit(lexicon.text(words));
        words.clear();
      } else {
        words.add(token);
      }
    }

    private void emit(String text) {
      hasText |= !text.isEmpty();
      lines.accept(new Line(++number, record, text));
    }
  }
}
