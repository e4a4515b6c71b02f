package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.actornas.checkpoint.FileChanges;
import org.actornas.languagemodel.drawing.CellDot;
import org.actornas.languagemodel.drawing.CellSvg;
import org.actornas.languagemodel.form.ArchitectureForm;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.protocol.architecture.UnrepresentableArchitectureException;
import org.actornas.protocol.log.Labelled;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(description = "Write an architecture in another format.")
final class ExportCommand implements Callable<Integer> {
  enum Format {
    INTS,
    FIXED_ARC,
    DAG_JSON,
    GENOTYPE,
    JSON,
    DOT,
    SVG
  }

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "CELL",
      description =
          "A run (its chosen model), a file, or text such as '0 0 1' or 'lstm + gate + copying 1600'.")
  private String cell = "";

  @Option(
      names = "--format",
      required = true,
      paramLabel = "FORMAT",
      description =
          "ints (ENAS's), fixed-arc (enas_lm's), dag-json (ENAS-pytorch's), genotype (DARTS's),"
              + " json (architecture.json), dot (Graphviz) or svg.")
  private Format format = Format.INTS;

  @Option(
      names = "--node",
      paramLabel = "FORM",
      description =
          "Form of the cell nodes if the text does not have it: highway (the default) or plain.")
  private @Nullable NodeForm node;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "Write to this file instead of standard output.")
  private @Nullable Path out;

  @Override
  public Integer call() throws CommandException {
    GivenArchitecture given = GivenArchitecture.read(cell);
    NodeForm form = given.nodeForm().orElse(node == null ? NodeForm.HIGHWAY : node);
    String text = text(given, form);
    if (out == null) {
      PrintWriter console = spec.commandLine().getOut();
      console.print(text);
      console.flush();
    } else {
      try {
        write(out, text);
      } catch (IOException e) {
        throw new CommandException(
            ExitCode.USAGE, "%s can't be written: %s".formatted(out, e.getMessage()), e);
      }
    }
    return ExitCode.OK.code();
  }

  /** Replaces an existing file by a rename. A device or a pipe can only be written. */
  private static void write(Path file, String text) throws IOException {
    if (Files.isRegularFile(file) && !file.toAbsolutePath().startsWith("/dev")) {
      FileChanges.unfenced().write(file.toRealPath(), text.getBytes(StandardCharsets.UTF_8));
    } else {
      Files.writeString(file, text);
    }
  }

  private String text(GivenArchitecture given, NodeForm form) throws CommandException {
    try {
      return switch (format) {
        case DOT -> CellDot.draw(given.architecture());
        case SVG -> CellSvg.draw(given.architecture());
        case INTS, FIXED_ARC, DAG_JSON, GENOTYPE, JSON ->
            ArchitectureForm.named(Labelled.labelOf(format)).write(given.architecture(), form);
      };
    } catch (UnrepresentableArchitectureException e) {
      throw new CommandException(ExitCode.UNREPRESENTABLE, e);
    }
  }
}
