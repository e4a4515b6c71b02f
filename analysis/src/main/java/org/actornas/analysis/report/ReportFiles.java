package org.actornas.analysis.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.analysis.measure.StudyFindings;
import org.actornas.analysis.report.Section.Gallery;
import org.actornas.analysis.report.Section.Part;
import org.actornas.analysis.report.Section.Table;
import org.actornas.analysis.report.figure.Drawing;
import org.actornas.analysis.report.figure.Figure;
import org.actornas.checkpoint.StagedFiles;

/**
 * Writes the report files. The page {@code report.html} is self-contained and works offline. The
 * folder {@code figures/} has all figures as PNG, SVG, PDF and CSV and all tables as CSV, and
 * {@code figures/data/} has the numbers of each run behind them. The output is deterministic.
 */
public final class ReportFiles {
  private static final String PAGE = "report.html";

  private ReportFiles() {}

  /**
   * Writes the report into a folder and creates the folder if necessary. An earlier report is
   * replaced whole or not at all.
   *
   * @param findings the findings of at least one run
   * @return the path of the page
   */
  public static Path write(Path directory, StudyFindings findings) throws IOException {
    return replace(directory, empty -> writeAll(empty, Study.of(findings)));
  }

  private static void writeAll(Path directory, Study study) throws IOException {
    List<Section> sections = sections(study);
    Path folder = Files.createDirectories(directory.resolve("figures"));
    Map<String, byte[]> pictures = new HashMap<>();
    for (Section section : sections) {
      for (Part part : section.parts()) {
        if (part instanceof Table table) {
          write(folder.resolve(table.name() + ".csv"), table.csv());
        } else if (part instanceof Section.TableLink link) {
          write(folder.resolve(link.table().name() + ".csv"), link.table().csv());
        } else if (part instanceof Gallery gallery) {
          for (Figure figure : gallery.figures()) {
            Drawing drawing = figure.drawing();
            byte[] png = drawing.png();
            pictures.put(figure.name(), png);
            Files.write(folder.resolve(figure.name() + ".png"), png);
            Files.write(folder.resolve(figure.name() + ".pdf"), drawing.pdf());
            write(folder.resolve(figure.name() + ".svg"), drawing.svg());
            write(folder.resolve(figure.name() + ".csv"), figure.csv());
          }
        }
      }
    }
    Path data = Files.createDirectories(folder.resolve("data"));
    for (Map.Entry<String, String> file : RawData.of(study).entrySet()) {
      write(data.resolve(file.getKey() + ".csv"), file.getValue());
    }
    write(directory.resolve(PAGE), Page.of(study, sections, pictures));
  }

  /** Writes a report that has only one table, and returns the path of the page. */
  public static Path write(Path directory, ResultTable only) throws IOException {
    Table table = new Table(only.name(), only.caption(), only.head(), only.rows());
    return replace(
        directory,
        empty -> {
          Path figures = Files.createDirectory(empty.resolve("figures"));
          write(figures.resolve(only.name() + ".csv"), table.csv());
          write(empty.resolve(PAGE), Page.of(only.title(), table));
        });
  }

  private static Path replace(Path directory, StagedFiles.Writer writer) throws IOException {
    Path page = directory.resolve(PAGE);
    Set<String> earlier = StaleFigures.listedIn(page);
    StagedFiles.write(directory, PAGE, writer);
    StaleFigures.delete(earlier, page);
    return page;
  }

  /** The sections for which the runs have data, or should have. */
  private static List<Section> sections(Study study) {
    boolean hasCandidates = study.findings().answers().isPresent();
    List<Section> sections = new ArrayList<>(List.of(VerdictSection.of(study)));
    if (hasCandidates) {
      // The verdict compares runs, so it has little to say about a single one.
      int place = study.runs().count() == 1 ? 0 : 1;
      sections.add(place, BestSection.of(study));
      study
          .best()
          .additions()
          .finals()
          .ifPresent(
              finals -> sections.add(place + 1, FinalsSection.of(study.best().id(), finals)));
    }
    if (study.terms().objectives().hasTradeOffs()) {
      sections.add(FrontSection.of(study));
    }
    if (study.findings().bestSoFar().isPresent()) {
      sections.addAll(TrialSections.of(study));
    }
    List<Section> ofPaper = new ArrayList<>();
    if (hasCandidates) {
      ofPaper.add(CandidatesSection.of(study));
    }
    if (hasCandidates ? study.hasController() : study.traced().findAny().isPresent()) {
      ofPaper.addAll(List.of(MemorySection.of(study), Table1Section.of(study)));
    }
    if (hasCandidates) {
      sections.add(EpochSections.learning(study));
      // in a study, the paper's figures follow the verdict
      sections.addAll(study.runs().count() > 1 ? 1 : sections.size(), ofPaper);
      sections.add(ImportanceSection.of(study));
      EpochSections.health(study).ifPresent(sections::add);
      sections.add(RankingSection.of(study));
    } else {
      sections.addAll(ofPaper);
    }
    sections.add(ProvenanceSection.of(study));
    sections.addAll(
        0, study.best().additions().leadingTables().stream().map(ReportFiles::section).toList());
    return sections;
  }

  private static Section section(ResultTable table) {
    List<Section.Part> parts = new ArrayList<>();
    parts.add(new Table(table.name(), table.caption(), table.head(), table.rows(), table.bars()));
    if (!table.charts().isEmpty()) {
      parts.add(
          new Section.Gallery(
              "",
              "Each point is a model of the table.",
              FinalsSection.figures(table.name(), table.charts())));
    }
    return new Section(table.name(), table.title(), parts);
  }

  private static void write(Path file, String text) throws IOException {
    Files.write(file, text.getBytes(StandardCharsets.UTF_8));
  }
}
