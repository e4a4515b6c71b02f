package org.actornas.runs;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.actornas.protocol.architecture.NumberRange;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Course;
import org.actornas.protocol.work.Remarks;
import org.actornas.runs.results.ShownObjectives;

/**
 * Writes the trials of a search, and its best architectures, as JSON. docs/files.md has the keys.
 */
public final class TrialsJson {
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

  private TrialsJson() {}

  /**
   * Returns one object on one line.
   *
   * @param job the value of {@code facts.job}
   */
  public static String of(RunSnapshot run, Path folder, String job) {
    Objectives shown = run.shown();
    List<Objective> objectives = shown.all();
    ObjectNode all =
        JSON.createObjectNode()
            .put("folder", folder.toAbsolutePath().normalize().toString())
            .put("state", run.state().label())
            .put("job", job)
            .putNull("best");
    run.best().ifPresent(best -> describe(all.putObject("best"), best, run, objectives));
    ArrayNode front = all.putArray("front");
    run.front().forEach(entry -> describe(front.addObject(), entry.trial(), run, objectives));
    ArrayNode top = all.putArray("top");
    run.top().stream()
        .filter(entry -> !entry.report().hasFailed())
        .forEach(entry -> describe(top.addObject(), entry.trial(), run, objectives));
    ArrayNode goals = all.putArray("objectives");
    objectives.forEach(
        one ->
            goals
                .addObject()
                .put("name", one.name())
                .put("goal", one.goal().name().toLowerCase(Locale.ROOT)));
    ArrayNode decisions = all.putArray("decisions");
    SearchSpace space = run.problem().space();
    space.decisions().forEach(one -> declare(decisions.addObject(), one));
    ArrayNode records = all.putArray("records");
    run.history().forEach(trial -> addRecord(records.addObject(), trial, run, shown));
    List<Diagnostic> notes = RunDiagnostics.about(run);
    notes.stream()
        .filter(Diagnostic::isWarning)
        .map(Diagnostic::text)
        .forEach(all.putArray("doubts")::add);
    all.put(
        "worth",
        notes.stream()
            .filter(one -> one.code().equals(RunDiagnostics.WORTH))
            .map(Diagnostic::text)
            .findFirst()
            .orElse(""));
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
    into.put("trial", trial.step()).put("feasible", run.objectives().accepts(trial.result()));
    run.lineOf(trial).ifPresent(line -> into.put("row", line));
    addValues(into, trial, run, objectives);
    run.ranking().all().stream()
        .filter(entry -> entry.counted() > 1 && entry.architecture().equals(trial.architecture()))
        .forEach(entry -> fill(into, Map.of("standard_error", run.ranking().standardError(entry))));
    Remarks remarks = run.remarksOf(trial);
    remarks.textsByName().forEach(into.putObject("texts")::put);
    remarks.quotesByName().forEach(into.putObject("quotes")::put);
  }

  private static void addValues(
      ObjectNode into, Trial trial, RunSnapshot run, List<Objective> objectives) {
    Map<String, Object> numbers = new LinkedHashMap<>(trial.result().numbersByName());
    objectives.forEach(one -> numbers.put(one.name(), one.of(trial.result())));
    fill(into.putObject("choices"), run.problem().space().choicesOf(trial.architecture()));
    fill(into.putObject("numbers"), numbers);
  }

  private static void declare(ObjectNode into, SearchSpace.Decision decision) {
    into.put("name", decision.name());
    if (decision.levels() instanceof NumberRange range) {
      into.setAll(JSON.<ObjectNode>valueToTree(range.bounds()));
    } else {
      decision.choices().forEach(into.putArray("choices")::addPOJO);
    }
  }

  /** Has what a row cannot say: which of its columns are what, and the curve. */
  private static void addRecord(ObjectNode into, Trial trial, RunSnapshot run, Objectives shown) {
    addValues(into, trial, run, shown.all());
    ArrayNode curve = into.putArray("curve");
    for (Course.Point point : trial.result().course().map(Course::curve).orElse(List.of())) {
      curve
          .addArray()
          .add(point.step())
          .add(ShownObjectives.value(run.objectives(), shown, point.value()));
    }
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
