package org.actornas.analysis.report;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.Provenance;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.measure.RunFindings;
import org.actornas.analysis.report.Section.Markup;
import org.actornas.analysis.report.Section.Table;

/**
 * Lists the metadata and the configuration of each run. The sections are collapsed until the reader
 * opens them.
 */
final class ProvenanceSection {
  private ProvenanceSection() {}

  static Section of(Study study) {
    Stream<Section.Part> runs = study.runs().map(run -> new Markup(details(run.evidence())));
    return new Section(
        "provenance",
        "Configuration and provenance",
        Stream.concat(differences(study).stream(), runs).toList());
  }

  private static Optional<Table> differences(Study study) {
    List<RunEvidence> runs = study.runs().map(RunFindings::evidence).toList();
    List<String> keys =
        runs.stream().flatMap(run -> settings(run).keySet().stream()).distinct().sorted().toList();
    List<List<String>> rows = new ArrayList<>();
    for (RunEvidence run : runs) {
      Stream<String> values =
          keys.stream().map(key -> settings(run).getOrDefault(key, PageNumbers.NONE));
      rows.add(Stream.concat(Stream.of(run.id()), values).toList());
    }
    return Optional.of(
            new Table(
                "settings",
                "The settings in which the runs differ. A dash marks a key that the run's strategy ignores.",
                Stream.concat(Stream.of("Run"), keys.stream()).toList(),
                rows))
        .filter(table -> !keys.isEmpty());
  }

  private static Map<String, String> settings(RunEvidence run) {
    return run.search().variant().settings();
  }

  private static String details(RunEvidence run) {
    Provenance provenance = run.search().provenance();
    String facts =
        provenance.facts().entrySet().stream()
            .map(
                fact ->
                    "<dt>%s</dt><dd>%s</dd>\n"
                        .formatted(Markup.escape(fact.getKey()), Markup.escape(fact.getValue())))
            .collect(joining());
    return """
        <details>
        <summary>%s <span class="soft">%s, seed %s</span></summary>
        %s%s
        </details>
        """
        .formatted(
            Markup.escape(run.id()),
            Markup.escape(run.label()),
            run.seed(),
            facts.isEmpty() ? "" : "<dl>\n" + facts + "</dl>\n",
            provenance.configuration().isBlank()
                ? "<p class=\"absent\">The run has no config.conf.</p>"
                : "<pre tabindex=\"0\">" + Markup.escape(provenance.configuration()) + "</pre>");
  }
}
