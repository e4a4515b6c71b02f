package org.actornas.languagemodel;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ReportAdditions;
import org.actornas.languagemodel.drawing.CellDot;
import org.actornas.languagemodel.drawing.CellImage;
import org.actornas.languagemodel.drawing.CellSvg;
import org.actornas.languagemodel.form.ArchitectureForm;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.report.CellReport;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.Presentation;
import org.actornas.runs.Run;
import org.actornas.runs.RunDiagnostics;
import org.actornas.runs.RunSnapshot;

/** Shows architectures as recurrent cells. */
public class CellPresentation implements Presentation {
  private final Cells cells;
  private final Optional<String> program;

  /**
   * @param program the program that evaluates the cells; empty with shared weights
   */
  public CellPresentation(Cells cells, Optional<String> program) {
    this.cells = cells;
    this.program = program;
  }

  @Override
  public Optional<String> program() {
    return program;
  }

  @Override
  public Optional<Object> trained(Path run) throws IOException {
    return TrainedResult.read(run).map(result -> result);
  }

  @Override
  public List<Diagnostic> notes(RunSnapshot run, List<Diagnostic> general) {
    Optional<String> unknownWords = run.corpus().flatMap(text -> text.unknownWords().warning());
    return Stream.concat(
            general.stream(),
            unknownWords.map(cause -> RunDiagnostics.warning("words-unknown", cause)).stream())
        .toList();
  }

  @Override
  public Map<String, List<String>> nextCommands(Path run) {
    Map<String, List<String>> commands = new LinkedHashMap<>(Presentation.super.nextCommands(run));
    commands.put("train the best cell", List.of("train", run.toString()));
    return commands;
  }

  @Override
  public ReportAdditions report(Run run) throws IOException {
    return new CellReport(cells, run.corpus());
  }

  @Override
  public String noun() {
    return noun(cells);
  }

  /** A model with parts is more than its cell, and may have none. */
  static String noun(Cells cells) {
    return cells.layout().leading() == 0 ? "cell" : "architecture";
  }

  @Override
  public String key() {
    return "cell";
  }

  @Override
  public Optional<String> write(String form, Architecture architecture) {
    RecurrentCell cell = cells.cell(architecture);
    return Optional.of(
        switch (form) {
          case "svg" -> CellSvg.draw(cell);
          case "dot" -> CellDot.draw(cell);
          default -> ArchitectureForm.named(form).write(cell, cells.nodeForm());
        });
  }

  @Override
  public Optional<BufferedImage> picture(Architecture architecture) {
    return CellImage.draw(cells.cell(architecture));
  }

  @Override
  public List<Form> forms() {
    return List.of(
        new Form("json", "architecture.json"),
        new Form("ints", "integers (ENAS)"),
        new Form("fixed-arc", "fixed_arc (enas_lm)"),
        new Form("dag-json", "DAG (ENAS-pytorch)"),
        new Form("genotype", "genotype (DARTS)"),
        new Form("dot", "Graphviz"),
        new Form("svg", "SVG"));
  }

  /**
   * The nodes of a cell.
   *
   * @param node what a node computes: {@code highway} or {@code plain}
   * @param output the nodes whose mean is the output: {@code leaves} or {@code all}
   * @param parents the index of each node's input node. Node 0 has no entry
   * @param parts empty unless the search has parts. An LSTM has no nodes
   */
  private record Structure(
      int nodes,
      String node,
      String output,
      List<String> activations,
      List<Integer> parents,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Object> parts) {}

  @Override
  public Optional<Object> structure(Architecture architecture) {
    RecurrentCell cell = cells.cell(architecture);
    int nodes = cell.parts().hasCell() ? cell.nodes() : 0;
    return Optional.of(
        new Structure(
            nodes,
            cells.nodeForm().label(),
            cell.output().label(),
            IntStream.range(0, nodes).mapToObj(i -> cell.activation(i).label()).toList(),
            IntStream.range(1, nodes).mapToObj(cell::parent).toList(),
            cells.layout().json(cell)));
  }

  @Override
  public String group(int decision) {
    int ofCell = decision - cells.layout().leading();
    return ofCell < 0
        ? "parts"
        : RecurrentCell.isActivation(ofCell) ? "activations" : "connections";
  }

  @Override
  public Map<String, String> words() {
    return Map.of("choice_prefix", "node ");
  }
}
