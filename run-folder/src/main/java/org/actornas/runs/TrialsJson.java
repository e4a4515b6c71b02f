package org.actornas.runs;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Remarks;

/**
 * Writes the trials of a search, and its best architectures, as JSON. docs/files.md has the keys.
 */
public final class TrialsJson {
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

  private TrialsJson() {}

  /** Returns one object on one line. */
  public static String of(RunSnapshot run, Path folder) {
    List<Objective> objectives = run.shown().all();
    ObjectNode all =
        JSON.createObjectNode()
            .put("folder", folder.toAbsolutePath().normalize().toString())
            .put("state", run.state().label())
            .putNull("best");
    run.best().ifPresent(best -> describe(all.putObject("best"), best, run, objectives));
    ArrayNode front = all.putArray("front");
    run.front().forEach(entry -> describe(front.addObject(), entry.trial(), run, objectives));
    Note.doubts(run).forEach(all.putArray("doubts")::add);
    ArrayNode trials = all.putArray("trials");
    TrialsCsv.rows(run).forEach(row -> fill(trials.addObject(), row));
    try {
      return JSON.writeValueAsString(all);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("trials can always be written", e);
    }
  }

  private static void describe(
      ObjectNode into, Trial trial, RunSnapshot run, List<Objective> objectives) {
    Map<String, Object> numbers = new LinkedHashMap<>(trial.result().numbersByName());
    objectives.forEach(one -> numbers.put(one.name(), one.of(trial.result())));
    into.put("trial", trial.step()).put("feasible", run.objectives().accepts(trial.result()));
    fill(into.putObject("choices"), run.problem().space().choicesOf(trial.architecture()));
    fill(into.putObject("numbers"), numbers);
    run.ranking().all().stream()
        .filter(entry -> entry.counted() > 1 && entry.architecture().equals(trial.architecture()))
        .forEach(entry -> fill(into, Map.of("standard_error", run.ranking().standardError(entry))));
    Remarks remarks = run.remarksOf(trial);
    remarks.textsByName().forEach(into.putObject("texts")::put);
    remarks.quotesByName().forEach(into.putObject("quotes")::put);
  }

  private static void fill(ObjectNode into, Map<String, Object> values) {
    values.forEach(
        (name, value) -> {
          if (value instanceof Double number && !Double.isFinite(number)) {
            into.putNull(name);
          } else {
            into.putPOJO(name, value);
          }
        });
  }
}
