package org.actornas.search.evidence;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.analysis.report.ReportFiles;
import org.actornas.languagemodel.export.TrainingResult;
import org.actornas.languagemodel.training.BitsPerByte;
import org.actornas.protocol.trial.Objective;
import org.actornas.runs.Plan;
import org.actornas.runs.Run;
import org.actornas.runs.UnreadableRunException;

/**
 * The report on runs of which one has only trained a model. It has no search to judge, so it lists
 * their models.
 */
final class ModelsReport {

  private static final String NONE = "-";
  private static final String CAPTION =
      "Before is the validation value of the model at which a run of nas train began. Perplexities can be compared only for the same text and the same tokens.";
  private static final List<String> HEAD =
      List.of(
          "run",
          "text",
          "parameters",
          "epochs",
          "objective",
          "before",
          "validation",
          "test",
          "test bits per byte");

  private ModelsReport() {}

  static RunReport write(Path directory, List<Path> runs, Plan.Reader plans)
      throws IOException, UnreadableRunException {
    List<List<String>> rows = new ArrayList<>();
    List<String> sentences = new ArrayList<>();
    for (Path run : runs) {
      RunModel model = RunModel.read(run);
      if (Double.isNaN(model.value())) {
        throw new UnreadableRunException(
            run, "it has no trained model. If it is unfinished, nas resume completes it");
      }
      Objective main = model.objectives().main();
      String name = String.valueOf(run.toAbsolutePath().normalize().getFileName());
      Optional<String> before =
          model.settings().corpus().base().isEmpty()
              ? Optional.empty()
              : new Run(run, plans)
                  .read()
                  .candidates()
                  .findFirst()
                  .map(base -> main.text(main.of(base.result())));
      Optional<TrainingResult> result = model.result();
      rows.add(
          List.of(
              name,
              model.text(),
              result.map(TrainingResult::parameters).map(String::valueOf).orElse(NONE),
              result.map(one -> Integer.toString(one.epochs())).orElse(NONE),
              main.name(),
              before.orElse(NONE),
              main.text(model.value()),
              result.map(one -> main.text(one.testPerplexity())).orElse(NONE),
              result.map(TrainingResult::testBitsPerByte).map(BitsPerByte::text).orElse(NONE)));
      sentences.add(
          "The model of %s has a validation %s of %s%s."
              .formatted(
                  name,
                  main.name(),
                  main.text(model.value()),
                  before.map(", and began at "::concat).orElse("")));
    }
    Path page =
        ReportFiles.write(
            directory, new ResultTable("models", "Trained models", CAPTION, HEAD, rows));
    return new RunReport(page, sentences.get(0), List.of(), sentences.stream().skip(1).toList());
  }
}
