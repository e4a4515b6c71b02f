package org.actornas.deploy.recurrent;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.actornas.analysis.drawing.CellDot;
import org.actornas.analysis.drawing.CellImage;
import org.actornas.analysis.drawing.CellSvg;
import org.actornas.deploy.folder.Presentation;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.ArchitectureForm;
import org.actornas.protocol.architecture.RecurrentCell;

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

  public Cells cells() {
    return cells;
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
  public String noun() {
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
}
