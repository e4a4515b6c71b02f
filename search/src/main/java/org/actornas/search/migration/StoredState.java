package org.actornas.search.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.FinalsPlan;

/**
 * Lifts the JSON of a search's checkpoint from the formats 10 to 15 to format 16. Each record is
 * recognized by its fields, wherever it occurs.
 */
public final class StoredState {
  public static final int OLDEST = 10;

  private static final int LIFTED = 16;

  private final JsonMapper json;
  private final float rewardScale;

  private StoredState(JsonMapper json, float rewardScale) {
    this.json = json;
    this.rewardScale = rewardScale;
  }

  /**
   * Changes a state of any format into one of today's.
   *
   * @param json writes today's records
   */
  public static void lift(JsonNode state, int format, JsonMapper json) {
    if (format < LIFTED) {
      String scale = state.at("/identity/settings/nas.search.reward-scale").asText("NaN");
      new StoredState(json, Float.parseFloat(scale)).visit(state);
    }
  }

  /** Whether a search has saved its state in a journal, which is imported at its first resume. */
  public static boolean isInJournal(Path run) {
    return Files.isDirectory(run.resolve("journal"))
        || Files.isDirectory(RunFile.CHECKPOINTS.in(run).resolve("weights"));
  }

  private void visit(JsonNode node) {
    node.forEach(this::visit);
    if (!(node instanceof ObjectNode record)) {
      return;
    }
    if (has(record, "reward", "numbers", "failure")) {
      liftReport(record);
    } else if (has(record, "stage", "epoch", "step")) {
      record.put("confirms", false);
    } else if (has(record, "entropy", "worker")) {
      record.put("replacement", false);
    } else if (has(record, "position", "perplexity")) {
      liftTrialOfFormat10(record);
    } else if (has(record, "reports", "gradients")) {
      liftOutcome(record);
    } else if (has(record, "best", "worst", "sums")) {
      liftStatistics(record);
    } else if (has(record, "logProbabilities", "architectures")) {
      record.putIfAbsent("replacements", record.arrayNode());
    } else if (has(record, "steps", "rewarded")) {
      record.remove("ranked");
    } else if (has(record, "derivation", "retraining")) {
      record.putIfAbsent("finals", record.nullNode());
    } else if (has(record, "trial", "yardstick", "restarts")) {
      liftFinalist(record);
    } else if (has(record, "finalists", "lease")) {
      liftPlan(record);
    }
  }

  private static boolean has(ObjectNode record, String... fields) {
    return Stream.of(fields).allMatch(record::has);
  }

  /** The facts about a training stood among the numbers. */
  private void liftReport(ObjectNode report) {
    report.putNull("course").putNull("cause").putNull("facts");
    Report read = json.convertValue(report, Report.class).withFactsApart();
    List<Report.NamedNumber> numbers = new ArrayList<>(read.numbers());
    numbers.removeIf(number -> number.name().equals("nas.noise"));
    report.setAll(json.<ObjectNode>valueToTree(read.withNumbers(numbers)));
  }

  /** Only a program's trial had a report. */
  private void liftTrialOfFormat10(ObjectNode trial) {
    double perplexity = trial.remove("perplexity").asDouble();
    double reward = trial.path("reward").asDouble();
    JsonNode report = trial.path("report");
    trial.remove(List.of("reward", "report"));
    trial.set("result", report.isObject() ? report : ofCell(perplexity, reward));
  }

  private JsonNode ofCell(double perplexity, double reward) {
    return json.valueToTree(Objective.PERPLEXITY.report(perplexity, reward));
  }

  /** Format 10 has not saved the rewards of cells. */
  private void liftOutcome(ObjectNode outcome) {
    for (JsonNode one : outcome.path("perplexities")) {
      double value = one.asDouble();
      outcome
          .withArrayProperty("reports")
          .add(ofCell(value, Double.isNaN(value) ? 0 : rewardScale / value));
    }
    outcome.put("untrained", 0).remove("perplexities");
  }

  private static void liftStatistics(ObjectNode statistics) {
    JsonNode sums = statistics.path("sums");
    ObjectNode renamed = statistics.putObject("sums");
    sums.forEachEntry((name, sum) -> renamed.set(name.replace("PERPLEXITY", "COST"), sum));
  }

  /** The speed of a yardstick stood among the numbers of its result. */
  private static void liftFinalist(ObjectNode finalist) {
    finalist.putIfAbsent("variant", finalist.nullNode());
    finalist.putIfAbsent("bracket", finalist.numberNode(0));
    finalist.putIfAbsent("leader", finalist.nullNode());
    finalist.put("secondsPerStep", Double.NaN);
    ArrayNode numbers = finalist.withArray("/trial/result/numbers");
    for (int at = numbers.size() - 1; at >= 0; at--) {
      if (numbers.get(at).path("name").asText().equals("nas.seconds_per_step")) {
        finalist.set("secondsPerStep", numbers.remove(at).path("value"));
      }
    }
  }

  /** Format 12 lists no rounds. The yardsticks and the brackets follow from the finalists. */
  private void liftPlan(ObjectNode plan) {
    if (!plan.has("rounds")) {
      FinalsPlan doubling =
          new FinalsPlan(
              plan.path("finalists").asInt(),
              plan.path("first").asLong(),
              plan.path("total").asLong(),
              plan.path("lease").asInt());
      plan.removeAll().setAll(json.<ObjectNode>valueToTree(doubling));
    }
    plan.put("yardsticks", 0).putArray("brackets");
  }
}
