package org.actornas.search.recorder;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.runs.results.EpochStatistics;
import org.actornas.runs.results.EpochStatistics.Sum;

/**
 * Reads checkpoints of format 10. There, the result of a cell is a perplexity, and only a program
 * has reports.
 */
final class Format10 {
  static final int VERSION = 10;

  private Format10() {}

  private record OldTrial(
      Trial.Position position,
      Architecture architecture,
      double perplexity,
      double reward,
      Trial.Origin origin,
      Optional<Report> report) {
    Trial migrated() {
      Report result = report.orElseGet(() -> Objective.PERPLEXITY.report(perplexity, reward));
      return new Trial(position, architecture, result, origin);
    }
  }

  /** The outcome of a step that awaits its update. Its rewards are not saved. */
  private record OldOutcome(
      List<Double> perplexities,
      long tokens,
      long weightsVersion,
      List<Report> reports,
      List<Double> gradients) {
    Outcome.Evaluated migrated(float scale) {
      List<Report> all = new ArrayList<>(reports);
      for (double value : perplexities) {
        all.add(Objective.PERPLEXITY.report(value, Double.isNaN(value) ? 0 : scale / value));
      }
      return new Outcome.Evaluated(all, tokens, weightsVersion, gradients);
    }
  }

  private record OldStatistics(double best, double worst, Map<String, Double> sums) {
    EpochStatistics migrated() {
      Map<Sum, Double> all = new EnumMap<>(Sum.class);
      sums.forEach((name, sum) -> all.put(Sum.valueOf(name.replace("PERPLEXITY", "COST")), sum));
      return new EpochStatistics(best, worst, all);
    }
  }

  /**
   * Adapts the reader of the current format.
   *
   * @param settings the settings of the search. Without them, open steps have no rewards
   */
  static JsonMapper reader(JsonMapper current, Map<String, String> settings) {
    float scale = Float.parseFloat(settings.getOrDefault("nas.search.reward-scale", "NaN"));
    SimpleModule old =
        new SimpleModule()
            .addDeserializer(Trial.class, from(OldTrial.class, OldTrial::migrated))
            .addDeserializer(
                Outcome.Evaluated.class, from(OldOutcome.class, outcome -> outcome.migrated(scale)))
            .addDeserializer(
                EpochStatistics.class, from(OldStatistics.class, OldStatistics::migrated));
    JsonMapper reader = current.copy();
    reader.registerModule(old);
    return reader;
  }

  private static <O, T> JsonDeserializer<T> from(Class<O> old, Function<O, T> migration) {
    return new JsonDeserializer<>() {
      @Override
      public T deserialize(JsonParser json, DeserializationContext context) throws IOException {
        return migration.apply(context.readValue(json, old));
      }
    };
  }
}
