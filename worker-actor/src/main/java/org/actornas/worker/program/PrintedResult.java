package org.actornas.worker.program;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Report.NamedNumber;
import org.actornas.worker.program.EvaluationMethod.StepListener;
import org.jspecify.annotations.Nullable;

/**
 * Finds the result in the output of a program: the last line that is a JSON object with a {@code
 * reward} or a {@code loss}.
 */
final class PrintedResult {
  private static final String REWARD = "reward";
  private static final String LOSS = "loss";
  private static final String STEP = "step";

  /** Accepts {@code NaN} and {@code Infinity}. JSON has no such numbers, but Python prints them. */
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private final StepListener steps;
  private volatile @Nullable JsonNode last;

  /** The last malformed result line, for the error message. */
  private volatile @Nullable String wrong;

  PrintedResult(StepListener steps) {
    this.steps = steps;
  }

  void readLine(String line) {
    if (!line.stripLeading().startsWith("{")) {
      return;
    }
    try {
      JsonNode object = JSON.readTree(line);
      if (object.has(REWARD) || object.has(LOSS)) {
        last = object;
        if (object.path(STEP).isNumber()) {
          steps.reached(object.path(STEP).longValue(), result());
        }
      } else {
        wrong = line;
      }
    } catch (JsonProcessingException e) {
      wrong = line;
    }
  }

  /** Returns the printed reward and metrics, or a failure if there is no valid result. */
  Report result() {
    JsonNode object = last;
    if (object == null) {
      String found = wrong;
      return Report.failed(
          found == null
              ? "The program printed no result. Its last line must be like {\"reward\": 0.9}"
              : "The program printed no result. The line %.200s is not JSON with a \"reward\" or \"loss\", like {\"reward\": 0.9}"
                  .formatted(found.strip()));
    }
    String name = key(object);
    JsonNode value = object.path(name);
    if (!isFinite(value)) {
      return Report.failed(
          "The program printed the %s %s, which is not a finite number"
              .formatted(name, value.isNumber() ? value.asText() : value));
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
