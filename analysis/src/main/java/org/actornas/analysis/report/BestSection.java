package org.actornas.analysis.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.analysis.evidence.ReportAdditions.Passage;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.report.Section.Absent;
import org.actornas.analysis.report.Section.Markup;
import org.actornas.analysis.report.Section.Paragraph;
import org.actornas.analysis.report.Section.Part;
import org.actornas.analysis.report.Section.Table;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Trial;

/** Shows the best candidate of all runs, with its results. */
final class BestSection {

  private BestSection() {}

  static Section of(Study study) {
    RunEvidence run = study.best();
    List<Part> parts = new ArrayList<>();
    Optional.ofNullable(run.additions().texts().get(Passage.RESULT))
        .map(VerdictSection::lead)
        .ifPresent(parts::add);
    run.bestCandidate()
        .ifPresentOrElse(
            best -> {
              Architecture trained = run.winner().orElse(best.architecture());
              boolean wasSampled = trained.equals(best.architecture().first(trained.size()));
              parts.add(new Paragraph(wasSampled ? results(study, run, best) : ofRival(run)));
              if (wasSampled && !trained.equals(best.architecture())) {
                parts.add(
                    new Paragraph(
                        study.say(
                            "The {noun} is the first part of the final candidate %s. The shared weights scored the whole candidate.",
                            run.note(best.architecture()))));
              }
              parts.add(
                  run.additions()
                      .figure(trained)
                      .<Part>map(Markup::new)
                      .orElseGet(() -> choices(study, trained)));
              Optional.ofNullable(run.additions().texts().get(Passage.NOT_TRAINED))
                  .ifPresent(notice -> parts.add(new Absent(notice.formatted(run.id()))));
            },
            () ->
                parts.add(
                    new Absent(
                        study.say(
                            "No run has a sampled {noun} with a finite {objective}, so there is no best {noun}. Let a search finish: `nas run` samples and scores {nouns} at its end."))));
    return new Section(
        "best",
        run.winner().isPresent() ? "The chosen model" : study.say("The best {noun}"),
        parts);
  }

  private static Table choices(Study study, Architecture best) {
    return new Table(
        "best-choices",
        "Its active decisions.",
        List.of("Decision", "Choice"),
        study.terms().space().choicesOf(best).entrySet().stream()
            .map(choice -> List.of(choice.getKey(), choice.getValue().toString()))
            .toList());
  }

  private static String ofRival(RunEvidence run) {
    return "%s Run %s trained it as a rival of the best final candidate, so it has no score under the shared weights."
        .formatted(run.text(Passage.TRAINED, ""), run.id());
  }

  private static String results(Study study, RunEvidence run, Trial best) {
    String shared = study.text(run.value(best));
    String retrained =
        Double.isFinite(run.retrainedValue())
            ? study.say(
                "After brief {training}, the validation {objective} is %s.",
                study.text(run.retrainedValue()))
            : "";
    String trained = run.text(Passage.TRAINED, retrained);
    return "%s%s Found by %s, seed %s, run %s."
        .formatted(
            trained.isEmpty()
                ? study.say(
                    "The validation {objective} is %s under the shared weights of the search. Such numbers rank the {nouns} of one search. They do not compare searches, because their weights differ.",
                    shared)
                : "%s Under the shared weights of its search, it was %s."
                    .formatted(trained, shared),
            run.text(Passage.REFERENCES, ""),
            run.plainLabel(),
            run.seed(),
            run.id());
  }
}
