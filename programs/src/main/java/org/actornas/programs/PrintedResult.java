package org.actornas.programs;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.actornas.programs.EvaluationMethod.StepListener;
import org.actornas.programs.PrintedObjects.Printed;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Report.NamedNumber;
import org.jspecify.annotations.Nullable;

/**
 * Finds the result in the output of a program: the last object with a {@code reward} or a {@code
 * loss}. If that object cannot be used, the evaluation fails. An earlier result never replaces it.
 */
final class PrintedResult {
  private static final String REWARD = "reward";
  private static final String LOSS = "loss";
  private static final int LONGEST_QUOTE = 200;

  /** Matches a number, or what a program prints when it has none. */
  private static final Pattern NUMBER =
      Pattern.compile(
          "(?i)(?<![\\w.])(?:\\d*+\\.?\\d*+(?<=\\d|\\d\\.)(?:e[-+]?\\d++)?|nan|inf|infinity|none|null)(?!\\w)|^\\W*+$");

  /**
   * Matches what outdates an earlier result without being one: a loss that has diverged, as in
   * {@code Loss is nan} or at the end of a list, and a result as a list of pairs.
   */
  private static final Pattern OUTDATING =
      Pattern.compile(
          "(?i)(?<![\\w/.-])loss[\"']?+ *+(?:is|became|[=:]) *+(?:[-+]?(?:nan|inf(?:inity)?)\\b|\\[[^\\[\\]]*+(?<=nan|inf)])"
              + "|\\b(?:nan|non-finite) loss\\b|\\('(?:loss|reward)', [-\\dn]");

  /** Matches colours, and the lines that pretty-printers draw to show the indentation. */
  private static final Pattern DECORATION = Pattern.compile("\u001B\\[[\\d;?]*[A-Za-z]|\u2502");

  private final String stepName;
  private final StepListener steps;
  private final PrintedObjects objects = new PrintedObjects(this::read, text -> {});
  private @Nullable Printed last;
  private boolean hasPlainReward;

  /** The last object that is no result, for the error message. */
  private @Nullable Printed other;

  PrintedResult(String stepName, StepListener steps) {
    this.stepName = stepName;
    this.steps = steps;
  }

  static String undecorated(String line) {
    return DECORATION.matcher(line).replaceAll("");
  }

  synchronized void readLine(String decorated) {
    String line = undecorated(decorated);
    if (last != null && !hasPlainReward && OUTDATING.matcher(line).find()) {
      // if the line has a result, that replaces this one
      last = new Printed(line, Optional.empty(), Optional.of(line), false);
    }
    objects.readLine(line);
  }

  private void read(Printed object) {
    if (object.result().isEmpty() || (!object.isPlain() && isOnlyLogged(object))) {
      other = object;
      return;
    }
    last = object;
    hasPlainReward |=
        object.isPlain() && object.fields().filter(fields -> fields.has(REWARD)).isPresent();
    object
        .fields()
        .map(fields -> fields.path(stepName))
        .filter(JsonNode::isNumber)
        .ifPresentOrElse(
            step -> {
              Report result = result(object);
              steps.measured(step.doubleValue(), result.reward());
              steps.reached(step.longValue(), result);
            },
            () -> steps.printed(result(object)));
  }

  /**
   * Whether an object is a log message: a loss beside a printed reward, a list of losses, or a
   * setting such as {@code {'loss': 'mse', 'rate': 0.1}}.
   */
  private boolean isOnlyLogged(Printed object) {
    if (hasPlainReward && !object.text().contains(REWARD)) {
      return true;
    }
    String value = object.result().orElseThrow();
    if (object.fields().filter(fields -> fields.has(stepName)).isPresent()) {
      return false;
    }
    boolean isAlone = object.fields().filter(fields -> fields.size() == 1).isPresent();
    return value.startsWith("[")
        || value.startsWith("{")
        || (!isAlone && !NUMBER.matcher(value).find());
  }

  /** Whether the output has something that looks like a result. Call this at its end. */
  synchronized boolean hasResult() {
    objects.flush();
    return last != null;
  }

  /** Returns the printed reward and metrics, or a failure if there is no valid result. */
  synchronized Report result() {
    objects.flush();
    if (last != null) {
      return result(last);
    }
    return Report.failed(
        other == null
            ? "The program printed no result. Its last line must be like {\"reward\": 0.9}"
            : "The program printed no result. The line %s has no number \"reward\" or \"loss\", like {\"reward\": 0.9}"
                .formatted(quote(other)));
  }

  private static String quote(Printed object) {
    String text = object.text().strip().replaceAll("[\\s\\p{Cc}]+", " ");
    return text.length() > LONGEST_QUOTE ? text.substring(0, LONGEST_QUOTE) + "..." : text;
  }

  private static Report result(Printed printed) {
    if (printed.fields().isEmpty()) {
      return Report.failed(
          "The program's last result cannot be read: %s. Expected JSON like {\"reward\": 0.9}, of at most %d MiB"
              .formatted(quote(printed), ProgramOutput.LONGEST_LINE >> 20));
    }
    JsonNode object = printed.fields().get();
    String name = key(object);
    JsonNode value = object.path(name);
    if (!isFinite(value)) {
      return Report.failed(
          "The program printed the %s %s, which is not a finite number%s"
              .formatted(
                  name,
                  value.isNumber() ? value.asText() : value,
                  value.isTextual() ? ", but a text" : ""));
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

  private static String key(JsonNode object) {
    return object.has(REWARD) ? REWARD : LOSS;
  }

  private static boolean isFinite(JsonNode value) {
    return value.isNumber() && Double.isFinite(value.doubleValue());
  }
}
