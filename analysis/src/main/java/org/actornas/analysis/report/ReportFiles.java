package org.actornas.analysis.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.actornas.analysis.evidence.ProgramEvidence;
import org.actornas.analysis.evidence.StrategyRuns;
import org.actornas.analysis.measure.ProgramFindings;
import org.actornas.analysis.measure.StudyFindings;
import org.actornas.analysis.report.Section.Gallery;
import org.actornas.analysis.report.Section.Part;
import org.actornas.analysis.report.Section.Table;
import org.actornas.analysis.report.figure.Figure;
import org.actornas.checkpoint.FileChanges;

/**
 * Writes the report files. The page {@code report.html} is self-contained and works offline. The
 * folder {@code figures/} has all figures and tables as PNG and CSV. On one machine, the output is
 * deterministic. On another machine the pictures can differ, because they depend on the fonts.
 */
public final class ReportFiles {
  private ReportFiles() {}

  /**
   * Writes the report into a folder and creates the folder if necessary. The files of an earlier
   * report are replaced atomically. The page is written last.
   *
   * @param findings the findings of at least one run
   * @return the path of the page
   */
  public static Path write(Path directory, StudyFindings findings) throws IOException {
    Study study = Study.of(findings);
    return write(
        directory,
        study.strategies(),
        List.of(
            VerdictSection.of(study),
            BestCellSection.of(study),
            EpochSections.learning(study),
            SampledCellsSection.of(study),
            MemorySection.of(study),
            Table1Section.of(study),
            EpochSections.health(study),
            RankingSection.of(study),
            ProvenanceSection.of(study.strategies())));
  }

  /**
   * Writes the report on runs in which a program evaluated the architectures.
   *
   * @param findings the result of {@link ProgramFindings#of} for the same runs
   * @return the path of the page
   */
  public static Path write(Path directory, List<ProgramEvidence> runs, ProgramFindings findings)
      throws IOException {
    return write(
        directory, ReportedStrategy.of(StrategyRuns.of(runs)), ProgramSections.of(runs, findings));
  }

  private static Path write(
      Path directory, List<ReportedStrategy> strategies, List<Section> sections)
      throws IOException {
    Path folder = Files.createDirectories(directory.resolve("figures"));
    Map<String, byte[]> pictures = new HashMap<>();
    for (Section section : sections) {
      for (Part part : section.parts()) {
        if (part instanceof Table table) {
          write(folder.resolve(table.name() + ".csv"), table.csv());
        } else if (part instanceof Gallery gallery) {
          for (Figure figure : gallery.figures()) {
            byte[] png = figure.png();
            pictures.put(figure.name(), png);
            FileChanges.unfenced().write(folder.resolve(figure.name() + ".png"), png);
            write(folder.resolve(figure.name() + ".csv"), figure.csv());
          }
        }
      }
    }
    Path page = directory.resolve("report.html");
    write(page, Page.of(strategies, sections, pictures));
    return page;
  }

  private static void write(Path file, String text) throws IOException {
    FileChanges.unfenced().write(file, text.getBytes(StandardCharsets.UTF_8));
  }
}
