package org.actornas.search.evidence;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.actornas.analysis.evidence.ReportAdditions;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.measure.MeasureSettings;
import org.actornas.analysis.measure.ShortVerdict;
import org.actornas.analysis.measure.StudyFindings;
import org.actornas.analysis.report.ReportFiles;
import org.actornas.runs.Plan;
import org.actornas.runs.Run;
import org.actornas.runs.UnreadableRunException;

/**
 * The report on finished runs.
 *
 * @param page the path of the HTML page
 * @param summary the result in one sentence
 * @param tables the comparisons of the strategies, if there are any
 * @param verdict further sentences about the result, the most important first
 */
public record RunReport(Path page, String summary, List<ResultTable> tables, List<String> verdict) {

  /**
   * Writes the report into a folder.
   *
   * @param given folders of runs or studies
   * @param settings the settings of the tests
   * @param warnings a function that receives a sentence about each non-fatal problem
   * @throws IOException if a file of the report can't be written
   */
  public static RunReport write(
      Path directory,
      List<Path> given,
      Plan.Reader plans,
      MeasureSettings settings,
      Consumer<String> warnings)
      throws IOException, UnreadableRunException, IncomparableRunsException {
    List<Path> all = ComparedRuns.folders(given);
    List<Path> runs =
        all.stream().filter(run -> !Run.isTraining(run) && !RunModel.hasBase(run)).toList();
    // a training that only lies in a given folder does not displace the searches beside it
    if (runs.isEmpty()
        || given.stream().anyMatch(one -> all.contains(one) && !runs.contains(one))) {
      return ModelsReport.write(directory, all, plans);
    }
    List<RunEvidence> evidence;
    try {
      evidence = ComparedRuns.read(runs, plans, new EvidenceReader(warnings));
    } catch (IncomparableRunsException differing) {
      return AnswersReport.write(directory, runs, plans).orElseThrow(() -> differing);
    }
    List<String> against = new ArrayList<>();
    for (String text : settings.against()) {
      against.add(ComparedRuns.row(evidence, text));
    }
    StudyFindings findings =
        StudyFindings.of(
            evidence, new MeasureSettings(settings.permutations(), settings.seed(), against));
    Path page = ReportFiles.write(directory, findings);
    Optional<ShortVerdict> compared = ShortVerdict.of(findings);
    if (compared.isPresent()) {
      return new RunReport(
          page, findings.summary(), compared.get().tables(), compared.get().sentences());
    }
    List<String> sentences = new ArrayList<>();
    if (runs.size() == 1) {
      findings
          .runs()
          .values()
          .forEach(run -> sentences.add(run.evidence().text(ReportAdditions.Passage.RESULT, "")));
      sentences.removeIf(String::isEmpty);
    }
    sentences.add(findings.summary());
    sentences.addAll(findings.verdict());
    if (runs.size() == 1) {
      findings.runs().values().forEach(run -> run.rankingSentence().ifPresent(sentences::add));
    }
    return new RunReport(page, sentences.get(0), List.of(), sentences.stream().skip(1).toList());
  }
}
