package org.actornas.text.corpus;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.actornas.text.file.TextFile;

/** Reads a text as rows: the records of a table or of JSON, or else the lines. */
public final class Rows {
  private final Reading reading;
  private final String option;
  private final Consumer<String> doubts;

  /**
   * @param field the column or the field that has the text
   * @param option the option that names the field, for advice
   * @param doubts receives a warning if the text may not be read as intended
   */
  public Rows(String field, String option, Consumer<String> doubts) {
    this.reading =
        new Reading(
            0,
            Reading.Tokens.SUBWORDS,
            field,
            false,
            Reading.Listing.GIT,
            Reading.Formats.COMPLETE);
    this.option = option;
    this.doubts = doubt -> doubts.accept(doubt.replace(Text.FIELD_OPTION, option));
  }

  /**
   * Passes each row of a file or a folder to {@code rows}, also the empty ones.
   *
   * @return whether all rows are records
   * @throws CorpusException if the text cannot be read or decoded
   */
  public boolean read(Path path, Consumer<String> rows) {
    boolean[] hasLines = {false};
    try {
      boolean isNamed = !Files.isDirectory(path);
      for (Path file : RawText.files(path, reading)) {
        TextFile.read(
            file,
            false,
            Optional.of(doubts),
            characters -> hasLines[0] |= !read(file, isNamed, characters, rows));
      }
    } catch (IOException e) {
      throw CorpusException.unreadable(path.toString(), e);
    } catch (CorpusException e) {
      throw new CorpusException(
          String.valueOf(e.getMessage()).replace(Text.FIELD_OPTION, option), e);
    }
    return !hasLines[0];
  }

  private boolean read(Path file, boolean isNamed, BufferedReader characters, Consumer<String> rows)
      throws IOException {
    String start = TextFile.beginning(characters);
    Optional<Records> records = RawFile.records(file, start, isNamed, reading, doubts);
    if (records.isPresent()) {
      records.get().read(characters, rows);
      return true;
    }
    if (isNamed) {
      Misreadings.ofRawFile(file, start.getBytes(StandardCharsets.UTF_8), reading)
          .ifPresent(doubts);
    }
    for (String line; (line = characters.readLine()) != null; ) {
      rows.accept(line);
    }
    return false;
  }
}
