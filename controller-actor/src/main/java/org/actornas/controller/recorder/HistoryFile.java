package org.actornas.controller.recorder;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Report.NamedNumber;
import org.jspecify.annotations.Nullable;

/**
 * {@code history.jsonl}: a JSON object for each evaluated architecture. A non-finite number is
 * written as a string: {@code "Infinity"} or {@code "NaN"}. If a program has evaluated the
 * architecture, the line has {@code numbers} instead of {@code perplexity}. Inactive decisions are
 * written as null.
 */
public final class HistoryFile {
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .enable(
              DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
              DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  private static final String CHOICES = "choices";

  private HistoryFile() {}

  /** The JSON keys, in order, for an evaluated cell. */
  @SuppressWarnings("ArrayRecordComponent") // lines are never compared
  private record CellLine(
      String stage,
      int epoch,
      long step,
      int[] decisions,
      double perplexity,
      double reward,
      double entropy,
      String worker,
      long policyVersion,
      long weightsVersion,
      String time) {}

  /**
   * The JSON keys, in order, for an architecture that a program evaluated.
   *
   * @param choices the names and values of the choices, as a JSON object
   * @param failure the reason why the program failed; omitted if it succeeded
   * @param stopped whether the program was stopped early; omitted if false
   * @param promotions the number of rungs that the program has passed; omitted if 0
   */
  private record ProgramLine(
      String stage,
      int epoch,
      long step,
      List<@Nullable Integer> decisions,
      @JsonRawValue String choices,
      double reward,
      Map<String, Double> numbers,
      double entropy,
      String worker,
      long policyVersion,
      String time,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String failure,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean stopped,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) int promotions) {}

  /** The line of an architecture, with its line feed. */
  static byte[] line(Trial evaluated, SearchSpace space, Instant now) {
    String time = now.truncatedTo(ChronoUnit.MILLIS).toString();
    Object line =
        evaluated.report().isPresent()
            ? new ProgramLine(
                evaluated.stage().label(),
                evaluated.epoch(),
                evaluated.step(),
                active(evaluated.architecture(), space),
                space.json(evaluated.architecture()),
                evaluated.reward(),
                evaluated.report().get().numbersByName(),
                evaluated.origin().entropy(),
                evaluated.origin().worker(),
                evaluated.origin().policyVersion(),
                time,
                evaluated.report().get().failure(),
                evaluated.report().get().stopped(),
                evaluated.report().get().promotions())
            : new CellLine(
                evaluated.stage().label(),
                evaluated.epoch(),
                evaluated.step(),
                evaluated.architecture().decisions(),
                evaluated.perplexity(),
                evaluated.reward(),
                evaluated.origin().entropy(),
                evaluated.origin().worker(),
                evaluated.origin().policyVersion(),
                evaluated.origin().weightsVersion(),
                time);
    try {
      return (JSON.writeValueAsString(line) + "\n").getBytes(StandardCharsets.UTF_8);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("numbers and strings can always be written", e);
    }
  }

  private static List<@Nullable Integer> active(Architecture architecture, SearchSpace space) {
    List<@Nullable Integer> decisions = new ArrayList<>();
    for (boolean active : space.active(architecture.decisions())) {
      decisions.add(active ? architecture.decision(decisions.size()) : null);
    }
    return decisions;
  }

  private static Report report(ProgramLine line) {
    return new Report(
        line.reward,
        line.numbers.entrySet().stream()
            .map(number -> new NamedNumber(number.getKey(), number.getValue()))
            .toList(),
        line.failure,
        line.stopped,
        line.promotions);
  }

  /**
   * Reads the file.
   *
   * @throws DamagedFileException if a line is invalid
   */
  public static RecordedLines<Trial> read(Path file, SearchSpace space) throws IOException {
    return RecordedLines.read(file, any -> "", line -> parse(line, space));
  }

  /**
   * Reads the results of the controller steps, with the names and values of their choices.
   *
   * @param space the search space that names the choices of lines that have only indices
   * @throws DamagedFileException if a line is invalid
   */
  public static List<NamedResult> readNamed(Path file, SearchSpace space) throws IOException {
    return RecordedLines.read(file, any -> "", line -> named(line, space)).lines().stream()
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<NamedResult> named(String text, SearchSpace space) {
    if (NamedResult.parse(text).path(CHOICES) instanceof ObjectNode choices) {
      return Optional.of(new NamedResult(choices, true, report(read(text, ProgramLine.class))));
    }
    return Optional.of(parse(text, space))
        .filter(line -> line.stage() == Phase.CONTROLLER)
        .map(
            line ->
                new NamedResult(
                    NamedResult.parse(space.json(line.architecture())),
                    false,
                    line.report().orElseGet(() -> Report.of(line.reward(), List.of()))));
  }

  /** Returns a reader that follows the file while a search appends to it. */
  public static GrowingLines<Trial> growing(Path file, SearchSpace space) {
    return new GrowingLines<>(file, line -> parse(line, space));
  }

  /**
   * Reads the last lines, back to the first one that is not wanted. This needs no search space, so
   * the decisions are not checked.
   */
  public static List<Trial> end(Path file, Predicate<Trial> wanted) throws IOException {
    return new GrowingLines<>(file, line -> parse(line, null)).readEnd(wanted);
  }

  private static Trial parse(String text, @Nullable SearchSpace space) {
    return text.contains("\"numbers\":")
        ? evaluated(read(text, ProgramLine.class), space)
        : evaluated(read(text, CellLine.class), space);
  }

  private static <T> T read(String text, Class<T> type) {
    try {
      if (!(JSON.readTree(text) instanceof ObjectNode line)) {
        throw new IllegalArgumentException("is no JSON object");
      }
      line.put(CHOICES, ""); // only readNamed needs them, and older files lack them
      line.putIfAbsent("failure", TextNode.valueOf("")); // most lines omit these keys
      line.putIfAbsent("stopped", BooleanNode.FALSE);
      line.putIfAbsent("promotions", IntNode.valueOf(0));
      return JSON.treeToValue(line, type);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e.getOriginalMessage(), e);
    }
  }

  private static Trial evaluated(CellLine line, @Nullable SearchSpace space) {
    // the name of the worker is interned, because a few names occur in up to millions of lines
    return new Trial(
        new Trial.Position(Phase.labelled(line.stage), line.epoch, line.step),
        architecture(line.decisions, space),
        line.perplexity,
        line.reward,
        new Trial.Origin(
            line.entropy, line.worker.intern(), line.policyVersion, line.weightsVersion));
  }

  private static Trial evaluated(ProgramLine line, @Nullable SearchSpace space) {
    return new Trial(
        new Trial.Position(Phase.labelled(line.stage), line.epoch, line.step),
        chosen(line.decisions, space),
        Double.NaN,
        line.reward,
        new Trial.Origin(line.entropy, line.worker.intern(), line.policyVersion, 0),
        Optional.of(report(line)));
  }

  /**
   * Returns the architecture of a line. An inactive decision is stored as null, or as 0 in files
   * from older releases.
   */
  private static Architecture chosen(
      List<@Nullable Integer> decisions, @Nullable SearchSpace space) {
    Architecture architecture =
        architecture(
            decisions.stream().mapToInt(choice -> choice == null ? 0 : choice).toArray(), space);
    if (space == null) {
      return architecture;
    }
    boolean[] active = space.active(architecture.decisions());
    for (int step = 0; step < active.length; step++) {
      if (active[step] && decisions.get(step) == null) {
        throw new IllegalArgumentException("lacks the decision " + space.name(step));
      }
    }
    return architecture;
  }

  private static Architecture architecture(int[] decisions, @Nullable SearchSpace space) {
    Architecture architecture = Architecture.of(decisions);
    if (space != null) {
      space.require(architecture);
    }
    return architecture;
  }
}
