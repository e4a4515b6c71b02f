package org.actornas.analysis.report;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.actornas.analysis.evidence.TrainedBest;
import org.actornas.analysis.measure.Answers;
import org.actornas.analysis.measure.Answers.Answer;
import org.actornas.analysis.measure.Distribution;
import org.actornas.analysis.report.Section.Absent;
import org.actornas.analysis.report.Section.Markup;
import org.actornas.analysis.report.Section.Part;
import org.actornas.analysis.report.Section.Table;

/** States whether the controller learned anything, with the main numbers of each strategy. */
final class VerdictSection {
  private VerdictSection() {}

  static Section of(Study study) {
    List<Part> parts = new ArrayList<>();
    parts.add(
        new Markup(
            "<p class=\"summary\">%s</p>\n"
                .formatted(Markup.escape(study.findings().answers().summary()))));
    if (!study.trained().isEmpty()) {
      parts.add(answers(study.findings().answers()));
    }
    parts.add(
        new Markup(
            study.findings().verdict().stream()
                .map(sentence -> "<li>" + Markup.escape(sentence) + "</li>\n")
                .collect(joining("", "<ul class=\"verdict\">\n", "</ul>\n"))));
    if (!study.hasRandom()) {
      parts.add(
          new Absent(
              "There is no random run to compare with, so the report cannot show that the controller learned anything. Run `nas study`, or `nas compare` with a run of strategy `random` on the same corpus and budget."));
    }
    if (study.trained().isEmpty()) {
      parts.add(
          new Absent(
              "All runs draw their cells at random, so there is no trained controller to judge. Run `nas study`, or `nas compare` with a run of strategy `enas` or `enas-memory`."));
    }
    if (!study.hasSeveralSeeds()) {
      parts.add(
          new Absent(
              "Each strategy has one seed, so the report cannot show how much results vary from run to run. Run `nas study --seeds 1,2,3`."));
    }
    parts.add(table(study));
    return new Section("verdict", "Verdict", parts);
  }

  private static Table answers(Answers answers) {
    return new Table(
        "answers",
        "Yes or no: all seeds agree. Unknown: they do not, the runs show no difference, or the comparison was not made. The sentences below have the numbers.",
        List.of(
            "Strategy",
            "Seeds",
            "Better than random under shared weights?",
            "Better after training from scratch?",
            "Remembers its choices?"),
        answers.strategies().stream()
            .map(
                strategy ->
                    List.of(
                        strategy.label(),
                        Integer.toString(strategy.seeds()),
                        text(strategy.betterShared()),
                        text(strategy.betterFromScratch()),
                        text(strategy.remembers())))
            .toList());
  }

  private static String text(Answer answer) {
    return answer.name().toLowerCase(Locale.ROOT);
  }

  private static Table table(Study study) {
    return new Table(
        "summary",
        "Perplexity is per word; lower is better. Cells: sampled at the end of the search and scored on the validation split under the run's own shared weights. Retrained: some of these cells, trained from scratch on a short equal budget. Test: the best cell, trained from scratch for the number of epochs in brackets and scored on the test split. Compare it only with numbers of the same budget."
            + (study.hasSeveralSeeds() ? " Mean ± standard deviation over seeds." : ""),
        List.of("Strategy", "Seeds", "Cells, mean", "Cells, best", "Retrained, median", "Test"),
        study.groups().stream().map(VerdictSection::row).toList());
  }

  /**
   * Formats the number of training epochs of the best cells, which can differ between strategies.
   */
  private static String trainingEpochs(Study.Group group) {
    String epochs =
        group.seeds().stream()
            .flatMap(run -> run.evidence().best().stream())
            .map(best -> Integer.toString(best.epochs()))
            .distinct()
            .collect(joining(", "));
    return epochs.isEmpty()
        ? ""
        : " (%s %s)".formatted(epochs, epochs.equals("1") ? "epoch" : "epochs");
  }

  private static List<String> row(Study.Group group) {
    return List.of(
        group.label(),
        Integer.toString(group.seeds().size()),
        group.mean(
                run -> run.sampled().map(Distribution::mean).orElse(Double.NaN),
                PageNumbers::perplexity)
            + leftOut(group),
        group.mean(
            run -> run.sampled().map(Distribution::min).orElse(Double.NaN),
            PageNumbers::perplexity),
        group.mean(
            run -> run.retrained().map(Distribution::medianOfAll).orElse(Double.NaN),
            PageNumbers::perplexity),
        group.mean(
                run -> run.evidence().best().map(TrainedBest::testPerplexity).orElse(Double.NaN),
                PageNumbers::perplexity)
            + trainingEpochs(group));
  }

  private static String leftOut(Study.Group group) {
    int infinite =
        group.seeds().stream()
            .flatMap(run -> run.sampled().stream())
            .mapToInt(Distribution::notFinite)
            .sum();
    return infinite == 0 ? "" : ", without %s infinite".formatted(infinite);
  }
}
