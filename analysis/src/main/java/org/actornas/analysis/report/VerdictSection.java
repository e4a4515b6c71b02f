package org.actornas.analysis.report;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.actornas.analysis.evidence.ReportAdditions.Passage;
import org.actornas.analysis.measure.Answers;
import org.actornas.analysis.measure.Answers.Answer;
import org.actornas.analysis.measure.BestSoFar;
import org.actornas.analysis.measure.Comparison;
import org.actornas.analysis.measure.Criterion;
import org.actornas.analysis.measure.Distribution;
import org.actornas.analysis.measure.RunFindings;
import org.actornas.analysis.measure.StudyFindings;
import org.actornas.analysis.report.Section.Absent;
import org.actornas.analysis.report.Section.Markup;
import org.actornas.analysis.report.Section.Part;
import org.actornas.analysis.report.Section.Table;

/** States whether the controller learned anything, with the main numbers of each strategy. */
final class VerdictSection {
  private static final int TEST_COLUMN = 5;

  private VerdictSection() {}

  static Section of(Study study) {
    StudyFindings findings = study.findings();
    List<Part> parts = new ArrayList<>();
    parts.add(lead(findings.summary()));
    findings
        .answers()
        .filter(answers -> study.hasTrained())
        .map(answers -> answers(study, answers))
        .ifPresent(parts::add);
    parts.add(
        new Markup(
            findings.verdict().stream()
                .map(sentence -> "<li>" + Markup.escape(sentence) + "</li>\n")
                .collect(joining("", "<ul class=\"verdict\">\n", "</ul>\n"))));
    findings.answers().ifPresent(answers -> parts.addAll(candidates(study)));
    findings.bestSoFar().ifPresent(best -> parts.add(table(study, best)));
    if (!findings.comparisons().isEmpty()) {
      parts.add(comparisons(study));
    }
    return new Section("verdict", "Verdict", parts);
  }

  /** The emphasized sentence with which a section begins. */
  static Part lead(String text) {
    return new Markup("<p class=\"summary\">%s</p>\n".formatted(Markup.escape(text)));
  }

  /** Says what the comparison of the candidates lacks, and lists their main numbers. */
  private static List<Part> candidates(Study study) {
    List<Part> parts = new ArrayList<>();
    if (!study.hasRandom()) {
      parts.add(
          new Absent(
              study.say(
                  "There is no random run to compare with, so the report cannot show that the search learned anything. Run `nas study`, or `nas compare` with a run of strategy `random` on the same %s and budget.",
                  study.first().text(Passage.DATA_NOUN, "problem"))));
    }
    if (!study.hasTrained()) {
      parts.add(
          new Absent(
              study.say(
                  "All runs draw their {nouns} at random, so there is no trained controller to judge. Run `nas study`, or `nas compare` with a run of strategy `enas` or `enas-memory`.")));
    }

    parts.add(table(study));
    return parts;
  }

  private static Table answers(Study study, Answers answers) {
    return new Table(
        "answers",
        study.say(
            "Better than random: by a test over the seeds, at the level of 5 %%. A lead under shared weights counts only if {training} confirms it. Remembers: all seeds agree. Unknown: the runs do not show it. The sentences below have the numbers."),
        List.of(
            "Strategy",
            "Seeds",
            "Better than random under shared weights?",
            study.say("Better after {training}?"),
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

  private static Table comparisons(Study study) {
    return new Table(
        "comparisons",
        "Each search counts as one number, and searches with the same seed form a pair. The medians are over the seeds. p: two-sided Wilcoxon signed-rank test, corrected by Holm's method for all rows with the same reference. Effect size: matched-pairs rank-biserial correlation. The option --against adds a reference.",
        List.of(
            "Strategy",
            "Against",
            "Measured",
            "Verdict",
            "Median",
            "Median against",
            "Seeds better",
            "Seeds equal",
            "Seeds worse",
            "p",
            "Effect size"),
        study.findings().comparisons().stream().map(one -> row(study, one)).toList());
  }

  private static List<String> row(Study study, Comparison one) {
    return List.of(
        one.row().label(),
        one.against().label(),
        one.criterion().occasion(study.terms()),
        verdict(one),
        study.text(one.median(Comparison.Seed::value)),
        study.text(one.median(Comparison.Seed::other)),
        Integer.toString(one.better()),
        Integer.toString(one.equal()),
        Integer.toString(one.worse()),
        PageNumbers.probability(one.pValue()),
        effect(one));
  }

  private static String verdict(Comparison comparison) {
    if (!comparison.criterion().decides()) {
      return PageNumbers.NONE;
    }
    return switch (comparison.outcome()) {
      case BETTER -> "better";
      case WORSE -> "worse";
      case NOT_SHOWN -> "unknown";
    };
  }

  private static String effect(Comparison comparison) {
    return comparison.seeds().size() < 2
        ? PageNumbers.NONE
        : PageNumbers.correlation(comparison.effect());
  }

  private static String text(Answer answer) {
    return answer.name().toLowerCase(Locale.ROOT);
  }

  private static Table table(Study study, BestSoFar best) {
    List<String> head = new ArrayList<>(List.of("Strategy", "Seeds"));
    best.budgets().forEach(budget -> head.add("Best of " + budget));
    head.addAll(List.of("p against random", "Effect size"));
    return new Table(
        "summary",
        study.say(
            "The {best} {objective} after equal numbers of trials, mean over seeds and standard deviation. {Better} is better. p: Wilcoxon signed-rank test after as many trials as both strategies have, paired by seed, corrected for the number of strategies by Holm's method. Effect size: matched-pairs rank-biserial correlation, 1 if all seeds are better than random search."),
        head,
        study.strategies().stream().map(group -> row(study, group, best)).toList());
  }

  private static List<String> row(Study study, ReportedStrategy group, BestSoFar best) {
    List<String> row =
        new ArrayList<>(List.of(group.label(), Integer.toString(group.seeds().size())));
    for (int budget : best.budgets()) {
      row.add(group.mean(run -> BestSoFar.bestOf(run.evidence(), budget), study::text));
    }
    Optional<Comparison> random =
        Comparison.withRandom(
            study.findings().comparisons(), group.label(), Criterion.Kind.BEST_TRIAL);
    row.add(random.map(one -> PageNumbers.probability(one.pValue())).orElse(PageNumbers.NONE));
    row.add(random.map(VerdictSection::effect).orElse(PageNumbers.NONE));
    return row;
  }

  private static Table table(Study study) {
    boolean hasTest =
        study.runs().anyMatch(run -> run.evidence().additions().fullTraining().isPresent());

    return new Table(
        "summary",
        study.first().text(Passage.SCALE, study.say("A {better} {objective} is better."))
            + study.say(
                " {Nouns}: sampled at the end of the search and scored on the validation split under the run's own shared weights. One outlier can dominate their mean, but not their median. Retrained: some of these {nouns}, after {training} on a short equal budget. The chosen one was the best under the shared weights.")
            + (hasTest
                ? study.say(
                    " Test: the chosen model, after {training} %s, scored on the test split. Compare it only with numbers of the same budget.",
                    study.first().text(Passage.TRAINED_FOR, "for the number of epochs in brackets"))
                : "")
            + (study.hasSeveralSeeds() ? " Mean ± standard deviation over seeds." : ""),
        withoutTestUnless(
            hasTest,
            List.of(
                "Strategy",
                "Seeds",
                study.say("{Nouns}, mean"),
                study.say("{Nouns}, best"),
                "Retrained, median",
                "Test",
                study.say("{Nouns}, median"),
                "Retrained, chosen")),
        study.strategies().stream()
            .map(group -> withoutTestUnless(hasTest, row(study, group)))
            .toList());
  }

  private static List<String> withoutTestUnless(boolean hasTest, List<String> row) {
    List<String> shown = new ArrayList<>(row);
    if (!hasTest) {
      shown.remove(TEST_COLUMN);
    }
    return shown;
  }

  /** Formats the numbers of epochs of the full trainings, which can differ between seeds. */
  private static String trainingEpochs(ReportedStrategy group) {
    String epochs =
        group.seeds().stream()
            .map(run -> Study.fullTraining(run.evidence()))
            .filter(training -> !Double.isNaN(training.test()) && training.epochs() > 0)
            .map(training -> Integer.toString(training.epochs()))
            .distinct()
            .collect(joining(", "));
    return epochs.isEmpty()
        ? ""
        : " (%s %s)".formatted(epochs, epochs.equals("1") ? "epoch" : "epochs");
  }

  private static List<String> row(Study study, ReportedStrategy group) {
    Function<Function<RunFindings, Optional<Double>>, String> mean =
        value -> group.mean(run -> value.apply(run).orElse(Double.NaN), study::text);
    return List.of(
        group.label(),
        Integer.toString(group.seeds().size()),
        mean.apply(run -> run.sampled().map(Distribution::mean)) + leftOut(group),
        mean.apply(run -> run.sampled().map(values -> values.best(study.terms()))),
        mean.apply(run -> run.retrained().map(Distribution::medianOfAll)),
        group.mean(run -> Study.fullTraining(run.evidence()).test(), study::text)
            + trainingEpochs(group),
        mean.apply(run -> run.sampled().map(Distribution::medianOfAll)),
        group.mean(run -> run.evidence().retrainedBest(), study::text));
  }

  private static String leftOut(ReportedStrategy group) {
    int infinite =
        group.seeds().stream()
            .flatMap(run -> run.sampled().stream())
            .mapToInt(Distribution::notFinite)
            .sum();
    return infinite == 0 ? "" : ", without %s infinite".formatted(infinite);
  }
}
