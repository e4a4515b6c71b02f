package org.actornas.analysis.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.actornas.analysis.measure.Importance;
import org.actornas.analysis.report.Section.Paragraph;
import org.actornas.analysis.report.Section.Part;
import org.actornas.analysis.report.Section.Table;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.NumberText;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;

/** Shows how much each decision matters for each objective. */
final class ImportanceSection {
  private ImportanceSection() {}

  static Section of(Study study) {
    SearchSpace space = study.terms().space();
    Objectives objectives = study.terms().objectives();
    List<String> head = new ArrayList<>(List.of("Decision"));
    List<Part> parts = new ArrayList<>();
    Map<Integer, Map<String, String>> rows = new LinkedHashMap<>();
    for (Objective objective : objectives.all()) {
      List<Importance> shares = Importance.of(space, objectives, objective, study.comparable());
      String column = objective.name() + " (%)";
      if (shares.isEmpty()) {
        parts.add(
            new Paragraph(
                study.say(
                    "The {nouns} are too few or too noisy to show which decisions matter for %s.",
                    objective.name())));
      } else {
        head.add(column);
      }
      for (Importance one : shares) {
        rows.computeIfAbsent(
                one.decision(), step -> new HashMap<>(Map.of(head.get(0), space.label(step))))
            .put(column, NumberText.decimal(100 * one.share(), 1));
      }
    }
    if (!rows.isEmpty()) {
      parts.add(
          0,
          new Table(
              "importance",
              study.say(
                      "Each decision's share of the variation over the decisions that were varied, including its interplay with others. It comes from a model that is fitted to the evaluated {nouns}. 0 means that they show no influence. A narrower range gives a smaller share.")
                  + study.comparableCaption(),
              head,
              rows.values().stream()
                  .map(
                      row ->
                          head.stream()
                              .map(column -> row.getOrDefault(column, PageNumbers.NONE))
                              .toList())
                  .toList()));
      List<String> unvaried =
          IntStream.range(0, space.size())
              .filter(step -> !rows.containsKey(step) && space.binned().choices(step) > 1)
              .mapToObj(space::label)
              .toList();
      if (!unvaried.isEmpty()) {
        parts.add(
            new Paragraph(
                study.say(
                    "The {nouns} never varied these decisions, so their importance is not known: %s.",
                    String.join(", ", unvaried))));
      }
    }
    return new Section("importance", "Which decisions matter?", parts);
  }
}
