package org.actornas.runs.results;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;

/**
 * {@code epochs.csv}: a header and a row for each epoch, with a column for each {@link Metric}. A
 * field is empty if there was nothing to average. Numbers have seven significant digits, the
 * precision of a float.
 */
public final class EpochsFile {
  /**
   * The number of columns before {@code seconds} and {@code time}. Metrics that were added later
   * come after these two columns.
   */
  private static final int TIMES = 20;

  /** The number of columns in the first version of the file. Later versions have more. */
  private static final int COLUMNS_AT_FIRST = TIMES + 2;

  private static final int COLUMNS = Metric.values().length + 3;
  private static final Pattern OBJECTIVE =
      Pattern.compile(",evaluations,(?:mean_([^,]+)|\"mean_((?:[^\"]++|\"\")++)\"),");
  private static final MathContext DIGITS = new MathContext(7);

  private EpochsFile() {}

  /**
   * A parsed row.
   *
   * @param epoch the epoch number, from 1
   * @param seconds the duration of the epoch
   */
  public record Epoch(int epoch, Map<Metric, Double> values, double seconds) {
    /** The value of a metric; NaN if there was nothing to average. */
    public double value(Metric metric) {
      return values.getOrDefault(metric, Double.NaN);
    }
  }

  private static List<String> row(
      String epoch, Function<Metric, String> cell, String seconds, String time) {
    List<String> row = new ArrayList<>(List.of(epoch));
    for (Metric metric : Metric.values()) {
      row.add(cell.apply(metric));
    }
    row.addAll(TIMES, List.of(seconds, time));
    return row;
  }

  /** The header, without its line feed. */
  public static String header(Objectives objectives) {
    return String.join(
        ",", row("epoch", metric -> quoted(metric.column(objectives)), "seconds", "time"));
  }

  private static String quoted(String name) {
    return name.contains(",") || name.contains("\"")
        ? '"' + name.replace("\"", "\"\"") + '"'
        : name;
  }

  /** The row of an epoch, with its line feed. */
  public static byte[] row(EpochSummary epoch, Duration took, Instant time) {
    List<String> row =
        row(
            Integer.toString(epoch.epoch()),
            metric -> text(metric.of(epoch)),
            text(took.toMillis() / 1000.0),
            time.truncatedTo(ChronoUnit.MILLIS).toString());
    return (String.join(",", row) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the header and the rows, with an empty field for each column that a row lacks. */
  public static Stream<String> withAllColumns(List<String> rows) {
    return Stream.concat(
        Stream.of(header(Objectives.PERPLEXITY)),
        rows.stream().map(row -> row + ",".repeat(COLUMNS - row.split(",", -1).length)));
  }

  private static String text(Number value) {
    if (!(value instanceof Double number) || number.isInfinite()) {
      return value.toString();
    }
    return number.isNaN()
        ? ""
        : Double.toString(new BigDecimal(number).round(DIGITS).doubleValue());
  }

  /**
   * Reads the file, whatever objective its header names.
   *
   * @throws DamagedFileException if a line is invalid
   */
  public static RecordedLines<Epoch> read(Path file) throws IOException {
    return RecordedLines.read(file, EpochsFile::expectedHeader, EpochsFile::parse);
  }

  private static String expectedHeader(String found) {
    Matcher name = OBJECTIVE.matcher(found);
    Objective objective =
        name.find()
            ? new Objective(
                name.group(1) != null ? name.group(1) : name.group(2).replace("\"\"", "\""),
                Objective.Goal.MIN,
                0)
            : Objective.REWARD;
    // of the searches for a perplexity, only those of a user's supernet have this column
    boolean hasLoss = found.contains(",train_loss,");
    return header(
        new Objectives(objective, hasLoss ? Objectives.Span.STAGE : Objectives.Span.SEARCH));
  }

  private static Epoch parse(String line) {
    List<String> cells = List.of(line.split(",", -1));
    if (cells.size() < COLUMNS_AT_FIRST || cells.size() > COLUMNS) {
      throw new IllegalArgumentException(
          "has %d cells, expected %d".formatted(cells.size(), COLUMNS));
    }
    Map<Metric, Double> values = new EnumMap<>(Metric.class);
    for (Metric metric : Metric.values()) {
      int column = List.of(Metric.values()).indexOf(metric) + 1;
      values.put(metric, number(cells, column < TIMES ? column : column + 2));
    }
    return new Epoch((int) number(cells, 0), values, number(cells, TIMES));
  }

  private static double number(List<String> cells, int index) {
    String cell = index < cells.size() ? cells.get(index) : "";
    return cell.isEmpty() ? Double.NaN : Double.parseDouble(cell);
  }
}
