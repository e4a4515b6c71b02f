package org.actornas.text.file;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The layout of a CSV or TSV file with a header: its separator, its quoting and its columns. */
public final class Table {
  private static final Pattern NAME = Pattern.compile("(?i)\\.(csv|tsv)(\\.gz)?$");
  private static final Pattern CSV = Pattern.compile("(?i)\\.csv(\\.gz)?$");
  private static final Pattern RETURN = Pattern.compile("\r+\n|\r");

  /** A separator or quote that no decoded text has. */
  private static final char NONE = '\0';

  /** Stands for no quote where the separator may be {@link #NONE}. */
  private static final char NO_CHARACTER = '\uFFFF';

  /** The most lines above the header of a {@linkplain #isRegular regular} table. */
  private static final int MOST_TITLES = 4;

  private static final int COMPARED_ROWS = 20;

  private final char separator;
  private final char quote;
  private final CsvRecord header;
  private final boolean isRegular;
  private final List<String> columns;

  /** Whether a space follows each separator, as in "id, text". */
  private final boolean isSpaced;

  private Table(char separator, char quote, CsvRecord header, boolean isRegular) {
    this.header = header;
    this.isRegular = isRegular;
    this.columns = names(header);
    this.separator = columns.size() == 1 ? NONE : separator;
    this.quote = quote;
    this.isSpaced =
        columns.size() > 1
            && header.getFields().stream().skip(1).allMatch(cell -> cell.startsWith(" "));
  }

  /** Whether the name of a file is that of a table. */
  public static boolean isNamed(String name) {
    return NAME.matcher(name).find();
  }

  /** Finds the separator with which the first characters of a file have a wanted header. */
  public static Optional<Table> find(String start, Predicate<Table> isWanted) {
    return Stream.of(',', ';', '\t', '|')
        .flatMap(separator -> candidates(start, separator).stream())
        .filter(isWanted)
        .max(Comparator.comparingInt(table -> table.columns.size()));
  }

  /** The header is the first row, or the first one with several cells, which follows any titles. */
  private static List<Table> candidates(String start, char separator) {
    List<CsvRecord> rows = new ArrayList<>();
    char quote = '"';
    try {
      parser(separator, quote).allowUnclosedQuote(true).ofCsvRecord(start).forEach(rows::add);
    } catch (CsvParseException e) {
      // Many TSV files have no quoting. In other tables, read() reports the row.
      quote = separator == '\t' ? NONE : quote;
    }
    List<Table> tables = new ArrayList<>();
    for (CsvRecord row : rows) {
      boolean isWide = !row.getFields().stream().skip(1).allMatch(String::isBlank);
      if (isWide || (tables.isEmpty() && !row.getField(0).isBlank())) {
        tables.add(
            new Table(separator, quote, row, isWide && isRegular(start, separator, quote, row)));
      }
      if (isWide) {
        break;
      }
    }
    return tables.stream().filter(table -> table.separator != table.quote).toList();
  }

  private static boolean isRegular(String start, char separator, char quote, CsvRecord header) {
    long line = header.getStartingLineNumber();
    try {
      List<CsvRecord> rows =
          parser(separator, quote).allowUnclosedQuote(true).ofCsvRecord(start).stream()
              .filter(row -> row.getStartingLineNumber() > line)
              .limit(COMPARED_ROWS)
              .toList();
      // the last row may be cut off
      return line <= MOST_TITLES + 1
          && rows.size() > 1
          && rows.stream()
              .limit(rows.size() - 1L)
              .allMatch(row -> row.getFieldCount() == header.getFieldCount());
    } catch (CsvParseException e) {
      return false;
    }
  }

  /** Whether the file begins with several columns, and its first rows have as many. */
  public boolean isRegular() {
    return isRegular;
  }

  public boolean hasTabs() {
    return separator == '\t';
  }

  /** For a table with tabs, returns the layout whose quoting fits the whole file. */
  public Table fittedTo(Path file, int needed, Consumer<String> doubts) throws IOException {
    boolean isColumnOfTsv = separator == NONE && !CSV.matcher(file.toString()).find();
    if (!(hasTabs() || isColumnOfTsv) || isSpaced) {
      return this;
    }
    try (BufferedReader lines = TextFile.open(file, false, true)) {
      TabQuotes quotes =
          new TabQuotes(lines, header.getStartingLineNumber(), columns.size(), needed);
      quotes.doubt().ifPresent(doubt -> doubts.accept(file + " " + doubt));
      return new Table(separator, quotes.areText() ? NO_CHARACTER : '"', header, isRegular);
    }
  }

  private static CsvReader.CsvReaderBuilder parser(char separator, char quote) {
    return CsvReader.builder()
        .fieldSeparator(separator)
        .quoteCharacter(quote)
        .skipEmptyLines(separator != NONE) // in a single column, an empty line is an empty cell
        .allowUnclosedQuote(false)
        .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
        .missingFieldStrategy(FieldMismatchStrategy.IGNORE);
  }

  private static List<String> names(CsvRecord row) {
    return row.getFields().stream().map(cell -> cell.replace("\uFEFF", "").strip()).toList();
  }

  public List<String> columns() {
    return columns;
  }

  /** The index of the column with a name, in any case if none has it exactly; otherwise -1. */
  public int indexOf(String column) {
    return columns.contains(column)
        ? columns.indexOf(column)
        : IntStream.range(0, columns.size())
            .filter(at -> columns.get(at).equalsIgnoreCase(column))
            .findFirst()
            .orElse(-1);
  }

  /**
   * Passes each row below the header to {@code rows} as it arrives. A row has a cell for each
   * column, and the line ends in a cell are line feeds.
   *
   * @param name the name of the file, for error messages
   * @param needed the number of cells that a row must have unless it is empty
   */
  public void read(String name, Reader characters, int needed, Consumer<List<String>> rows)
      throws IOException {
    readNumbered(name, characters, needed, (_, cells) -> rows.accept(cells));
  }

  /** Like {@link #read}, with the line at which each row begins. */
  public void readNumbered(
      String name, Reader characters, int needed, BiConsumer<Long, List<String>> rows)
      throws IOException {
    try {
      for (CsvRecord row :
          parser(separator, quote).trimWhitespacesAroundQuotes(isSpaced).ofCsvRecord(characters)) {
        if (row.getStartingLineNumber() > header.getStartingLineNumber()
            && (columns.size() == 1 || hasData(row))) {
          rows.accept(row.getStartingLineNumber(), cells(name, row, needed));
        }
      }
    } catch (UncheckedIOException e) {
      throw Objects.requireNonNull(e.getCause());
    } catch (CsvParseException e) {
      throw new InvalidTextException(
          name,
          "is not a valid table: %s. A cell with a quote must be in quotes, and double its own: \"a \"\"b\"\" c\""
              .formatted(Objects.requireNonNullElse(e.getCause(), e).getMessage()),
          e);
    }
  }

  /** Whether a row is neither a blank line nor the header again, as joined files have it. */
  private boolean hasData(CsvRecord row) {
    List<String> cells = names(row);
    return !cells.equals(columns) && !cells.equals(List.of(""));
  }

  private List<String> cells(String name, CsvRecord row, int needed) throws InvalidTextException {
    List<String> cells = row.getFields();
    int expected = cells.size() < needed ? 0 : columns.size();
    if (!cells.stream().skip(expected).allMatch(String::isBlank)) {
      throw new InvalidTextException(
          name,
          "line %d: the header has %d cells, but this row has %d. A cell with a separator or a line break must be in quotes"
              .formatted(row.getStartingLineNumber(), columns.size(), cells.size()));
    }
    return IntStream.range(0, columns.size())
        .mapToObj(at -> at < cells.size() ? RETURN.matcher(cells.get(at)).replaceAll("\n") : "")
        .map(cell -> isSpaced ? cell.stripLeading() : cell)
        .toList();
  }
}
