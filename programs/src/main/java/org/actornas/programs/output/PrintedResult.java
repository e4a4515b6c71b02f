package org.actornas.programs.output;

import static org.actornas.programs.trial.Scoring.LOSS;
import static org.actornas.programs.trial.Scoring.REWARD;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.programs.output.PrintedObjects.Printed;
import org.actornas.programs.trial.EvaluationMethod.StepListener;
import org.actornas.programs.trial.Scoring;
import org.actornas.programs.trial.ValidationLoss;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Report.NamedNumber;
import org.jspecify.annotations.Nullable;

/**
 * Reads one stream of a program.
 *
 * <p>The last object with a {@code reward} or a {@code loss} is the result. If that object cannot
 * be used, or the loss diverges afterwards, the evaluation fails. An earlier result never replaces
 * it. If further numbers or steps count, a {@link MetricAccumulator} gets them all, also those in
 * text.
 */
public final class PrintedResult {
  private static final int LONGEST_QUOTE = 200;

  /** Matches a number, or what a program prints when it has none. */
  private static final Pattern NUMBER =
      Pattern.compile(
          "(?i)(?<![\\w.])(?:\\d*+\\.?\\d*+(?<=\\d|\\d\\.)(?:e[-+]?\\d++)?|nan|inf|infinity|none|null)(?!\\w)|^\\W*+$");

  /** Matches a loss that has diverged, as in {@code Loss is nan} or at the end of a list. */
  private static final Pattern DIVERGED =
      Pattern.compile(
          "(?i)(?<![\\w/.-])loss[\"']?+ *+(?:is|became|[=:]) *+(?:[-+]?(?:nan|inf(?:inity)?)\\b|\\[[^\\[\\]]*+(?<=nan|inf)])"
              + "|(?<!\\b(?:no|without|0|0 batches with|0 steps with) )\\b(?:nan|non-finite) loss\\b");

  /** Matches a result in a list of pairs, which cannot be read. */
  private static final Pattern PAIR = Pattern.compile("(?i)\\('(loss|reward)', [-\\dn]");

  private static final Pattern DECIMAL = Pattern.compile("-?\\d++(\\.\\d++)?([eE][-+]?\\d++)?");

  private static final Pattern SUMMARY = Pattern.compile("(?i)\\W*+final\\b");

  private static final Pattern TRAINING =
      Pattern.compile("(?i)\\btrain(?:ing)?\\W{1,3}[^=:\\d]+[=:]?\\h*$");

  /** Matches colours, and the lines that pretty-printers draw to show the indentation. */
  private static final Pattern DECORATION = Pattern.compile("\u001B\\[[\\d;?]*[A-Za-z]|\u2502");

  /** Stands for a result whose numbers the tally has. */
  private static final Report COUNTED = Report.of(0, List.of());

  private final Scoring scoring;
  private final StepListener listener;
  private final StepListener doubts;
  private final MetricAccumulator metrics;
  private final LabelledNumbers labelled;
  private final PatternNumbers patterns;
  private final StreamUnits units;
  private final Folds folds = new Folds();
  private final StepOrder order;
  private final Set<String> wanted;
  private final List<String> resultKeys;
  private final PrintedObjects objects = new PrintedObjects(this::read);

  /** The last result, or the failure that has outdated it. */
  private Optional<Report> last = Optional.empty();

  /** The line of the last result, if there is no tally. */
  private Map<String, SourceLine> lastSource = Map.of();

  private boolean isLastInText;
  private boolean hasPlainReward;

  /** The last object that is no result, for the error message. */
  private String other = "";

  /** The numbers that came in a line of JSON. */
  private final Map<String, InJson> inJson = new HashMap<>();

  /** Of these, the names to which a text has since given another value. */
  private final Map<String, Ambiguity> disputed = new HashMap<>();

  /** The names that came in a line of JSON with a step. A text does not replace their values. */
  private final Set<String> exact = new HashSet<>();

  /** The step of a heading such as {@code Epoch 3/10}, which holds for the following lines. */
  private OptionalDouble heading = OptionalDouble.empty();

  private boolean headingHasMain;

  /** The latest validation loss of any object. */
  private Optional<Map.Entry<String, Double>> validationLoss = Optional.empty();

  /** Whether the last result is a line that a library logs during its training. */
  private boolean isLastOfTraining;

  private record InJson(double value, Place place) {}

  /**
   * @param listener receives the steps
   * @param doubts receives the findings about the result
   */
  PrintedResult(Scoring scoring, StepListener listener, StepListener doubts) {
    this.doubts = doubts;
    this.scoring = scoring;
    this.listener = listener;
    this.metrics = new MetricAccumulator(scoring, "The program printed", listener);
    this.units = new StreamUnits(scoring);
    this.labelled = new LabelledNumbers(scoring.labels(), scoring.stepName(), units);
    this.patterns = new PatternNumbers(scoring, units);
    this.order = new StepOrder(scoring, listener);
    this.wanted = scoring.wanted();
    this.resultKeys = scoring.resultKeys();
  }

  boolean hasSteps() {
    return metrics.hasSteps() || order.hasSteps();
  }

  public synchronized void readLine(String line) {
    if (line.startsWith(HeldLines.MATCH)) {
      patterns.readLine(line.substring(HeldLines.MATCH.length()));
      return;
    }
    String rest = PrintedTexts.take(line, doubts::recorded);
    String plain = DECORATION.matcher(rest).replaceAll("");
    folds.readLine(plain);
    objects.flushBefore(plain);
    patterns.readLine(rest);
    objects.readLine(plain);
  }

  /**
   * Returns the result after the last line. What stderr has counts only if this stream lacks it.
   */
  synchronized Report result(PrintedResult stderr) {
    return new ReadingReview(scoring, this, stderr, doubts).of(combined(stderr));
  }

  /** The line of the value that counts in this stream. */
  synchronized Optional<SourceLine> source(String name) {
    return metrics.source(name).or(() -> Optional.ofNullable(lastSource.get(name)));
  }

  /** A place after the last number at which a name's pattern has found something else. */
  synchronized Optional<Place> unread(String name) {
    return patterns.unread(name);
  }

  /** A number after the last value of a name that is in another notation. */
  synchronized Optional<Ambiguity> foreignNumber(String name) {
    return labelled
        .unreadable(name)
        .or(
            () ->
                unread(name)
                    .filter(PatternNumbers::isForeign)
                    .map(place -> LabelledNumbers.unreadable(name, place)));
  }

  /** Explains why the value of a name in this stream may not be the one that the user means. */
  synchronized Optional<String> ambiguity(String name, SourceLine source) {
    // An object replaces the texts before it, unless their steps have been compared.
    boolean textsCount = !source.isField() || (scoring.stopsEarly() && !exact.contains(name));
    Optional<String> ofTexts =
        labelled
            .ambiguity(name)
            .or(() -> foreignNumber(name))
            .map(Ambiguity::text)
            .or(() -> units.conflict(name))
            .filter(_ -> textsCount);
    return ofTexts
        .or(() -> Optional.ofNullable(disputed.get(name)).map(Ambiguity::text))
        .or(() -> lastFold(name, source).map(Ambiguity::text))
        .or(this::trainingLoss);
  }

  private Optional<Ambiguity> lastFold(String name, SourceLine source) {
    boolean isMain = scoring.mainNames().contains(name) && !scoring.patterns().containsKey(name);
    boolean hasStep =
        source
            .place()
            .text()
            .toLowerCase(Locale.ROOT)
            .contains(scoring.stepName().toLowerCase(Locale.ROOT));
    boolean isRepeated = hasStep && (order.hasRestarted() || metrics.endsInRepeatedSteps());
    return folds.of(name, source.place(), isRepeated).filter(_ -> isMain);
  }

  private Optional<String> trainingLoss() {
    return validationLoss
        .filter(_ -> isLastOfTraining && !scoring.named())
        .map(other -> ValidationLoss.reason(-last.orElseThrow().reward(), other));
  }

  MetricAccumulator tally() {
    return metrics;
  }

  private Report combined(PrintedResult stderr) {
    Optional<Report> printed = finish();
    Optional<Report> logged = stderr.finish();
    Optional<Report> result = printed.or(() -> logged);
    if (scoring.takesLastReward()) {
      return result.orElseGet(this::missing);
    }
    Report counted = metrics.result(stderr.metrics);
    if (scoring.named() && (counted.hasFailed() || result.isEmpty())) {
      return counted;
    }
    return result.map(one -> one.hasFailed() ? one : counted).orElseGet(this::missing);
  }

  private synchronized Optional<Report> finish() {
    objects.flush();
    add(patterns.take(), false, false);
    metrics.finishStep();
    return last;
  }

  /** Reads a line, or all lines of an object. */
  private void read(String text, List<Printed> found) {
    if (last.isPresent() && !hasPlainReward) {
      // if the text has a result, that replaces this failure
      text.lines().filter(this::outdates).forEach(line -> last = Optional.of(unreadable(line)));
    }
    for (Printed object : found) {
      object.fields().ifPresent(this::noteValidationLoss);
      if (isResult(object)) {
        take(object);
      } else {
        other = object.text();
      }
    }
    if (!scoring.takesLastReward()) {
      count(text, found);
    }
  }

  private void noteValidationLoss(JsonNode object) {
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      if (field.getValue().isNumber() && ValidationLoss.isName(field.getKey())) {
        validationLoss = Optional.of(Map.entry(field.getKey(), field.getValue().doubleValue()));
      }
    }
  }

  private boolean outdates(String line) {
    Matcher pair = PAIR.matcher(line);
    return (resultKeys.contains(LOSS) && DIVERGED.matcher(line).find())
        || (!isLastInText
            && pair.find()
            && resultKeys.contains(pair.group(1).toLowerCase(Locale.ROOT)));
  }

  /**
   * Whether an object is a result and no log message: a loss beside a printed reward, a list of
   * losses, or a setting such as {@code {'loss': 'mse', 'rate': 0.1}}.
   */
  private boolean isResult(Printed object) {
    if (object.result().filter(result -> resultKeys.contains(result.key())).isEmpty()) {
      return false;
    }
    String value = object.result().get().value();
    JsonNode fields = object.fields().orElse(MissingNode.getInstance());
    boolean isList = value.startsWith("[") || value.startsWith("{");
    boolean hasStep = fields.has(scoring.stepName());
    boolean isAlone = fields.size() == (hasStep ? 2 : 1);
    boolean isValue = !isList && (isAlone || NUMBER.matcher(value).find());
    if (scoring.named()) {
      // The program may not be written for nas, so an object only replaces another one.
      return last.isPresent()
          && !isLastInText
          && isValue
          && (object.isPlain() || NUMBER.matcher(value).find());
    }
    return object.isPlain()
        || ((isValue || hasStep) && (!hasPlainReward || object.text().contains(REWARD)));
  }

  private void take(Printed object) {
    Report result =
        object.fields().map(PrintedResult::report).orElseGet(() -> unreadable(object.text()));
    last = Optional.of(result);
    JsonNode fields = object.fields().orElse(MissingNode.getInstance());
    hasPlainReward |= !scoring.named() && object.isPlain() && fields.has(REWARD);
    isLastOfTraining = !object.isPlain() && !fields.has(REWARD) && fields.has("learning_rate");
    if (scoring.takesLastReward()) {
      String key = fields.has(REWARD) ? REWARD : LOSS;
      lastSource = Map.of(key, SourceLine.plain(Place.ofField(object.text(), key), true));
      JsonNode step = fields.path(scoring.stepName());
      if (step.isNumber()) {
        order.measured(step.doubleValue(), result.reward());
        listener.reached(step.longValue(), result);
      } else {
        listener.printed(result);
      }
    }
  }

  /** Passes the numbers in a text and in its objects to the tally. */
  private void count(String text, List<Printed> found) {
    Map<String, Double> fields = new LinkedHashMap<>();
    StringBuilder rest = new StringBuilder();
    int copied = 0;
    boolean isJson = false;
    for (Printed object : found) {
      Map<String, Double> own = new LinkedHashMap<>();
      object.fields().ifPresent(node -> collect("", node, own));
      own.keySet().removeAll(scoring.patterns().keySet());
      int start =
          Collections.disjoint(wanted, own.keySet()) ? -1 : text.indexOf(object.text(), copied);
      if (start >= 0) {
        fields.putAll(own);
        isJson = object.isPlain();
        rest.append(text, copied, start).append(';');
        copied = start + object.text().length();
      }
    }

    FoundNumbers all = labelled.in(rest.append(text, copied, text.length()).toString(), text);
    Map<String, Double> numbers = all.values();
    numbers.keySet().removeAll(scoring.patterns().keySet());
    if (!scoring.named()) {
      scoring.mainNames().forEach(numbers::remove);
    } else if (resultKeys.stream()
        .anyMatch(key -> fields.containsKey(key) || numbers.containsKey(key))) {
      last = Optional.of(COUNTED);
      isLastInText = Collections.disjoint(resultKeys, fields.keySet());
    }
    if (text.contains("Namespace(")) {
      numbers.remove(scoring.stepName()); // argparse prints its option --epoch
    }
    all.sources().forEach((name, source) -> dispute(name, numbers.get(name), source));
    disputed.keySet().removeAll(fields.keySet());
    numbers
        .entrySet()
        .removeIf(one -> exact.contains(one.getKey()) && Double.isFinite(one.getValue()));
    numbers.putAll(fields);
    fields.forEach(
        (name, value) -> {
          if (wanted.contains(name)) {
            Place place = Place.ofField(text, name);
            Optional<Ambiguity> rival = labelled.rivals(name).inObject(value, place);
            all.put(name, value, new SourceLine(place, true, units.ofField(name, value), rival));
          }
        });
    all.putAll(patterns.take());
    all.sources().keySet().retainAll(numbers.keySet());
    if (SUMMARY.matcher(text).lookingAt() && headingHasMain) {
      heading = OptionalDouble.empty();
    }
    add(all, isJson, fields.containsKey(scoring.stepName()));
  }

  /** Notes a text that contradicts a line of JSON. */
  private void dispute(String name, @Nullable Double value, SourceLine source) {
    InJson json = inJson.get(name);
    if (json == null || value == null || RivalLines.agree(value, json.value())) {
      return;
    }
    Place place = source.place();
    String before =
        place
            .text()
            .substring(Math.max(0, place.position() - RivalLines.CONTEXT), place.position());
    boolean isRemark =
        RivalLines.agree(value, 100 * json.value()) || TRAINING.matcher(before).find();
    if (!exact.contains(name) || !isRemark) {
      disputed.put(
          name,
          new Ambiguity(name, "a text follows its line of JSON", List.of(json.place(), place)));
    }
  }

  private void collect(String prefix, JsonNode object, Map<String, Double> numbers) {
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      String name = prefix + field.getKey();
      JsonNode value = field.getValue();
      boolean isRead = wanted.contains(name) || name.equals(scoring.stepName());
      if (value.isNumber() || (isRead && DECIMAL.matcher(value.asText()).matches())) {
        numbers.put(name, value.asDouble());
      } else if (isRead && value.asText().matches("(?i)null|nan|-?inf(inity)?")) {
        numbers.put(name, Double.NaN);
      } else if (wanted.stream().anyMatch(one -> one.startsWith(name + "."))) {
        collect(name + ".", value, numbers);
      }
    }
  }

  /**
   * @param isWhole whether an object has named its own step, so that no later line belongs to it
   */
  private void add(FoundNumbers found, boolean isJson, boolean isWhole) {
    Map<String, Double> numbers = found.values();
    double own = numbers.getOrDefault(scoring.stepName(), Double.NaN);
    boolean hasStep = Double.isFinite(own);
    if (hasStep) {
      heading = OptionalDouble.of(own);
      headingHasMain = numbers.containsKey(scoring.mainName(numbers));
      metrics.beginStep(heading);
    }
    String main = scoring.mainName(numbers);
    boolean hasMain = numbers.containsKey(main);
    if (isJson) {
      if (hasStep && hasMain && !exact.contains(main)) {
        metrics.forgetSteps();
      }
      List<String> finite =
          wanted.stream()
              .filter(name -> Double.isFinite(numbers.getOrDefault(name, Double.NaN)))
              .toList();
      for (String name : finite) {
        SourceLine source = found.sources().get(name);
        if (source != null) {
          inJson.put(name, new InJson(numbers.getOrDefault(name, Double.NaN), source.place()));
        }
      }
      if (heading.isPresent()) {
        exact.addAll(finite);
      }
    }
    OptionalDouble step = heading;
    if (Collections.disjoint(wanted, numbers.keySet())) {
      metrics.mention(numbers.keySet());
    } else {
      step.ifPresent(value -> numbers.put(scoring.stepName(), value));
      metrics.addPart(step, numbers, found.sources());
    }
    if (isWhole && hasMain) {
      heading = OptionalDouble.empty();
      metrics.finishStep();
    }
  }

  private Report missing() {
    return Report.failed(
        other.isEmpty()
            ? "The program printed no result. Its last line must be like {\"reward\": 0.9}"
            : "The program printed no result. The line %s has no number \"reward\" or \"loss\", like {\"reward\": 0.9}"
                .formatted(quote(other)));
  }

  private static String quote(String printed) {
    String text = printed.strip().replaceAll("[\\s\\p{Cc}]+", " ");
    return text.length() > LONGEST_QUOTE ? text.substring(0, LONGEST_QUOTE) + "..." : text;
  }

  private static Report unreadable(String printed) {
    Report failure =
        Report.failed(
            "The program's last result cannot be read: %s. Expected JSON like {\"reward\": 0.9}, of at most %d MiB"
                .formatted(quote(printed), ProgramOutput.LONGEST_LINE >> 20));
    return DIVERGED.matcher(printed).find() ? failure.asInvalid() : failure;
  }

  private static Report report(JsonNode object) {
    String name = object.has(REWARD) ? REWARD : LOSS;
    JsonNode value = object.path(name);
    if (!isFinite(value)) {
      Report failure =
          Report.failed(
              "The program printed the %s %s, which is not a finite number%s"
                  .formatted(
                      name,
                      value.isNumber() ? value.asText() : value,
                      value.isTextual() ? ", but a text" : ""));
      return value.isNumber() || value.asText().matches("(?i)nan|-?inf(inity)?")
          ? failure.asInvalid()
          : failure;
    }
    List<NamedNumber> numbers = new ArrayList<>();
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      if (!field.getKey().equals(REWARD) && isFinite(field.getValue())) {
        numbers.add(new NamedNumber(field.getKey(), field.getValue().doubleValue()));
      }
    }
    double reward = name.equals(REWARD) ? value.doubleValue() : -value.doubleValue();
    return Report.of(reward, numbers);
  }

  private static boolean isFinite(JsonNode value) {
    return value.isNumber() && Double.isFinite(value.doubleValue());
  }
}
