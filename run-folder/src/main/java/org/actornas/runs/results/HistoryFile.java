package org.actornas.runs.results;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Course;
import org.actornas.protocol.work.Remarks;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Report.NamedNumber;
import org.jspecify.annotations.Nullable;

/**
 * {@code history.jsonl}: a JSON object for each evaluated architecture. A non-finite number is
 * written as a string: {@code "Infinity"} or {@code "NaN"}. Inactive decisions are written as null.
 * A line has {@code choices} and {@code numbers}, but a line of the paper's search has only the one
 * number, as a key of its own. With further objectives or constraints, it also has {@code numbers}.
 *
 * <p>The {@code decisions} of a line are levels of the search space at that time. A resume may have
 * widened the space since, so the {@code choices} count if the two disagree.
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
  private static final String NUMBERS = "numbers";
  private static final String WEIGHTS_VERSION = "weights_version";
  private static final String TIMEOUT = "timeout_seconds";

  /** Matches the failures in which earlier releases, which lack that key, stored a timeout. */
  private static final Pattern STORED_TIMEOUT =
      Pattern.compile(
          "The (?:program was killed|evaluator was interrupted) because it ran longer than (\\d+\\.?\\d*) s");

  private HistoryFile() {}

  /** The keys that make a trial. */
  private record Line(
      String stage,
      int epoch,
      long step,
      List<@Nullable Integer> decisions,
      double reward,
      @JsonSetter(contentNulls = Nulls.FAIL) Map<String, Double> numbers,
      double entropy,
      String worker,
      long policyVersion,
      long weightsVersion,
      String time,
      String failure,
      double timeoutSeconds,
      boolean invalid,
      boolean confirms,
      boolean replacement,
      boolean stopped,
      int promotions,
      String code,
      String started,
      double seconds,
      @JsonSetter(contentNulls = Nulls.FAIL) List<double[]> curve,
      @JsonSetter(contentNulls = Nulls.FAIL) List<String> doubts,
      @JsonSetter(contentNulls = Nulls.FAIL) Map<String, String> texts,
      @JsonSetter(contentNulls = Nulls.FAIL) Map<String, String> quotes,
      @JsonSetter(contentNulls = Nulls.FAIL) Map<String, String> units) {
    Report report() {
      Report report = new Report(reward, NamedNumber.all(numbers), failure, stopped, promotions);
      if (timeoutSeconds > 0) {
        report = report.timedOut(Duration.ofMillis(Math.round(timeoutSeconds * 1000)));
      } else if (invalid) {
        report = report.asInvalid();
      }
      if (started.isEmpty()) {
        Remarks remarks = Remarks.of(doubts, Map.of(), Map.of(), Map.of());
        return code.isEmpty() && doubts.isEmpty()
            ? report
            : report.with(Course.untimed(code.intern()).with(remarks));
      }
      return report.with(course());
    }

    private Course course() {
      if (curve.stream().anyMatch(point -> point.length != 2)) {
        throw new IllegalArgumentException("its curve is no list of [step, value]");
      }
      try {
        return new Course(
            Instant.parse(started).toEpochMilli(),
            seconds,
            curve.stream().map(point -> new Course.Point(point[0], point[1])).toList(),
            code.intern(),
            Remarks.of(doubts, texts, quotes, units));
      } catch (DateTimeException | ArithmeticException e) {
        throw new IllegalArgumentException("started is no time: " + started, e);
      }
    }
  }

  /** The keys that a line leaves out if they have these values. */
  private static final ObjectNode USUAL =
      JSON.createObjectNode()
          .put("failure", "")
          .put(TIMEOUT, 0)
          .put("stopped", false)
          .put("promotions", 0)
          .put("started", "")
          .put("code", "")
          .put("seconds", 0)
          .put("invalid", false)
          .put("confirms", false)
          .put("replacement", false)
          .<ObjectNode>set("doubts", JSON.createArrayNode())
          .<ObjectNode>set("texts", JSON.createObjectNode())
          .<ObjectNode>set("units", JSON.createObjectNode())
          .<ObjectNode>set("quotes", JSON.createObjectNode())
          .set("curve", JSON.createArrayNode());

  /** The line of a trial, with its line feed. */
  public static byte[] line(Trial trial, SearchSpace space, Objectives objectives, Instant now) {
    Report report = trial.result();
    ObjectNode line = JSON.createObjectNode();
    line.put("stage", trial.stage().label()).put("epoch", trial.epoch()).put("step", trial.step());
    ArrayNode decisions = line.putArray("decisions");
    int[] values = trial.architecture().decisions();
    for (boolean active : Arrays.copyOf(space.active(values), values.length)) {
      decisions.add(
          active ? Integer.valueOf(trial.architecture().decision(decisions.size())) : null);
    }
    if (objectives.main().ofPaper()
        && (report.numbers().size() == 1 || objectives.hasTradeOffs())) {
      line.put(objectives.main().name(), objectives.of(trial)).put("reward", report.reward());
      if (objectives.hasTradeOffs()) {
        line.putPOJO(NUMBERS, report.numbersByName());
      }
    } else {
      line.putRawValue(CHOICES, new RawValue(space.json(trial.architecture())));
      line.put("reward", report.reward()).putPOJO(NUMBERS, report.numbersByName());
    }
    Trial.Origin origin = trial.origin();
    line.put("entropy", origin.entropy()).put("worker", origin.worker());
    line.put("policy_version", origin.policyVersion());
    if (objectives.span() == Objectives.Span.STAGE) {
      line.put(WEIGHTS_VERSION, origin.weightsVersion());
    }
    line.put("time", now.truncatedTo(ChronoUnit.MILLIS).toString());
    line.put("failure", report.failure())
        .put("stopped", report.stopped())
        .put("promotions", report.promotions());
    report.timeout().ifPresent(limit -> line.put(TIMEOUT, limit.toMillis() / 1000.0));
    report
        .timing()
        .ifPresent(
            course -> {
              line.put("started", Instant.ofEpochMilli(course.startMillis()).toString());
              ArrayNode curve = line.put("seconds", course.seconds()).putArray("curve");
              course
                  .curve()
                  .forEach(point -> curve.addArray().add(point.step()).add(point.value()));
            });
    line.put("code", report.code())
        .put("invalid", report.isInvalid())
        .put("confirms", trial.confirms())
        .put("replacement", origin.replacement());
    Remarks remarks = report.remarks();
    remarks.doubts().forEach(line.putArray("doubts")::add);
    remarks.textsByName().forEach(line.putObject("texts")::put);
    remarks.quotesByName().forEach(line.putObject("quotes")::put);
    ObjectNode units = line.putObject("units");
    remarks.units().forEach(unit -> units.put(unit.name(), unit.text()));
    line.properties().removeIf(USUAL.properties()::contains);
    try {
      return (JSON.writeValueAsString(line) + "\n").getBytes(StandardCharsets.UTF_8);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("numbers and strings can always be written", e);
    }
  }

  /**
   * Reads the file.
   *
   * @throws DamagedFileException if a line is invalid
   */
  public static RecordedLines<Trial> read(Path file, SearchSpace space) throws IOException {
    return RecordedLines.read(file, any -> "", parser(space));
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
    JsonNode choices = NamedResult.parse(text).path(CHOICES);
    boolean isRecorded = choices.isObject(); // then the decisions may be those of another space
    return Optional.of(parse(text, isRecorded ? null : space))
        .filter(trial -> trial.stage() == Phase.CONTROLLER)
        .map(
            trial ->
                new NamedResult(
                    isRecorded ? choices : NamedResult.parse(space.json(trial.architecture())),
                    isRecorded,
                    trial.result()));
  }

  /** Returns a reader that follows the file while a search appends to it. */
  public static GrowingLines<Trial> growing(Path file, SearchSpace space) {
    return new GrowingLines<>(file, parser(space));
  }

  /**
   * Reads the last lines, back to the first one that is not wanted. This needs no search space, so
   * the decisions are not checked. A line with choices gets a number that stands for them as its
   * architecture, because equal decisions may be of different spaces.
   */
  public static List<Trial> end(Path file, Predicate<Trial> wanted) throws IOException {
    Map<JsonNode, Integer> numbers = new HashMap<>();
    Function<String, Trial> parser =
        text -> {
          JsonNode choices = NamedResult.parse(text).path(CHOICES);
          return choices.isObject()
              ? trial(
                  read(text),
                  Architecture.of(numbers.computeIfAbsent(choices, any -> numbers.size())))
              : parse(text, null);
        };
    return new GrowingLines<>(file, parser).readEnd(wanted);
  }

  private static Function<String, Trial> parser(SearchSpace space) {
    NamedChoices names = new NamedChoices(space);
    return text -> {
      Line line = read(text);
      return trial(line, byChoices(text, line, space, names).orElseGet(() -> chosen(line, space)));
    };
  }

  /** Empty unless the line has choices that fit the space and differ from its decisions. */
  private static Optional<Architecture> byChoices(
      String text, Line line, SearchSpace space, NamedChoices names) {
    String key = "\"" + CHOICES + "\":";
    try {
      if (!text.contains(key) || text.contains(key + space.json(chosen(line, space)))) {
        return Optional.empty();
      }
    } catch (IllegalArgumentException e) {
      // the decisions are those of another space
    }
    try {
      return Optional.of(names.architecture(NamedResult.parse(text).path(CHOICES)));
    } catch (InvalidArchitectureException e) {
      return Optional.empty();
    }
  }

  private static Trial parse(String text, @Nullable SearchSpace space) {
    Line line = read(text);
    return trial(line, chosen(line, space));
  }

  private static Trial trial(Line line, Architecture architecture) {
    // the name of the worker is interned, because a few names occur in up to millions of lines
    return new Trial(
        new Trial.Position(Phase.labelled(line.stage), line.epoch, line.step, line.confirms),
        architecture,
        line.report(),
        new Trial.Origin(
            line.entropy,
            line.worker.intern(),
            line.policyVersion,
            line.weightsVersion,
            line.replacement));
  }

  private static Line read(String text) {
    try {
      if (!(JSON.readTree(text) instanceof ObjectNode line)) {
        throw new IllegalArgumentException("is no JSON object");
      }
      String single = Objective.PERPLEXITY.name();
      if (line.has(single)) {
        line.putIfAbsent(NUMBERS, JSON.createObjectNode().set(single, line.get(single)));
      } else {
        line.putIfAbsent(WEIGHTS_VERSION, IntNode.valueOf(0));
      }
      Matcher timeout = STORED_TIMEOUT.matcher(line.path("failure").asText());
      if (!line.has(TIMEOUT) && timeout.lookingAt()) {
        line.put(TIMEOUT, Double.parseDouble(timeout.group(1)));
      }
      USUAL.properties().forEach(key -> line.putIfAbsent(key.getKey(), key.getValue()));
      return JSON.treeToValue(line, Line.class);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e.getOriginalMessage(), e);
    }
  }

  /**
   * Returns the architecture of a line. An inactive decision is stored as null, or as 0 in files
   * from older releases.
   */
  private static Architecture chosen(Line line, @Nullable SearchSpace space) {
    List<@Nullable Integer> decisions = line.decisions;
    Architecture architecture =
        Architecture.of(
            decisions.stream().mapToInt(choice -> choice == null ? 0 : choice).toArray());
    if (space == null) {
      return architecture;
    }
    boolean isShortened =
        line.stage.equals(Phase.FINALS.label()) && decisions.size() < space.size();
    space.require(
        isShortened
            ? Architecture.of(Arrays.copyOf(architecture.decisions(), space.size()))
            : architecture);
    boolean[] active = space.active(architecture.decisions());
    for (int step = 0; step < active.length; step++) {
      if (active[step] && decisions.get(step) == null) {
        throw new IllegalArgumentException("lacks the decision " + space.name(step));
      }
    }
    return architecture;
  }
}
