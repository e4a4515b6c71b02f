package org.actornas.analysis.report;

import static java.util.stream.Collectors.joining;

import org.actornas.analysis.evidence.Provenance;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.report.Section.Markup;

/**
 * Lists the metadata and the configuration of each run. The sections are collapsed until the reader
 * opens them.
 */
final class ProvenanceSection {
  private ProvenanceSection() {}

  static Section of(Study study) {
    return new Section(
        "provenance",
        "Configuration and provenance",
        study.runs().<Section.Part>map(run -> new Markup(details(run.evidence()))).toList());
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
