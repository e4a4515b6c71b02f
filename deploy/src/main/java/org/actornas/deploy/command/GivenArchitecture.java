package org.actornas.deploy.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.form.ArchitectureJson;
import org.actornas.languagemodel.form.ArchitectureText;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.text.FailureText;
import org.actornas.search.text.Printable;
import org.actornas.text.file.TextFile;

/**
 * An architecture that the user names on the command line.
 *
 * @param nodeForm the form of the cell's nodes; empty if the input specifies neither the node form
 *     nor the cell's output
 */
record GivenArchitecture(RecurrentCell architecture, Optional<NodeForm> nodeForm) {

  /**
   * Returns the cell with its node form. If the input specifies neither the node form nor the
   * cell's output, both come from {@code cells}.
   */
  ArchitectureJson or(Cells cells) {
    return nodeForm
        .map(form -> new ArchitectureJson(architecture, form))
        .orElseGet(
            () ->
                new ArchitectureJson(
                    architecture.parts().lstm()
                        ? architecture
                        : new RecurrentCell(
                            architecture.architecture(), cells.output(), architecture.parts()),
                    cells.nodeForm()));
  }

  /**
   * Reads the architecture that an argument specifies. The argument is a run, a file or the
   * architecture's text. A run stands for the run's best cell.
   */
  static GivenArchitecture read(String given) throws CommandException {
    Optional<Path> path = path(given);
    if (path.isPresent() && Files.isDirectory(path.get())) {
      return best(path.get());
    }
    if (path.isPresent() && Files.isRegularFile(path.get())) {
      return file(path.get(), ExitCode.USAGE);
    }
    if (isPath(given)) {
      throw new CommandException(ExitCode.USAGE, "there is no file or run " + given);
    }
    return text(given, "the text", ExitCode.USAGE);
  }

  static boolean isCell(String given) {
    try {
      return isArchitecture(source(given));
    } catch (CommandException e) {
      return false;
    }
  }

  /** Reads the choices of a search space from a run, a file or a text. */
  static Architecture choices(String given, SearchConfig settings) throws CommandException {
    try {
      return settings.architecture(source(given));
    } catch (IllegalArgumentException e) {
      SearchSpace space = settings.space();
      throw new CommandException(
          ExitCode.USAGE,
          Printable.of(
              "%s is not an architecture of this supernet: %s. Give a run, a file, or choices such as %s"
                  .formatted(
                      given,
                      e.getMessage(),
                      space.json(space.architecture(new int[space.size()])))),
          e);
    }
  }

  /** Returns the text of a run's best architecture or of a file, or else the argument. */
  static String source(String given) throws CommandException {
    Optional<Path> file =
        path(given)
            .filter(Files::exists)
            .map(path -> Files.isDirectory(path) ? RunFile.BEST_ARCHITECTURE.in(path) : path);
    try {
      return file.isPresent() ? TextFile.read(file.get()) : given;
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.UNREADABLE_RUN,
          "the architecture can't be read: %s. Let the search finish, or give the choices with --architecture"
              .formatted(FailureText.of(e)),
          e);
    }
  }

  /** Whether the argument looks like a path: it contains a slash but no brace or parenthesis. */
  private static boolean isPath(String given) {
    return given.indexOf('/') >= 0 && given.indexOf('{') < 0 && given.indexOf('(') < 0;
  }

  /** Reads the best cell of a run. */
  static GivenArchitecture best(Path run) throws CommandException {
    Path file = RunFile.BEST_ARCHITECTURE.in(run);
    if (!Files.isRegularFile(file)) {
      throw new CommandException(
          ExitCode.UNREADABLE_RUN,
          run
              + " has no best/architecture.json; expected the folder of a run that has chosen a model");
    }
    try {
      return file(file, ExitCode.UNREADABLE_RUN);
    } catch (CommandException e) {
      if (hasOtherSpace(run)) {
        throw new CommandException(
            ExitCode.UNREADABLE_RUN,
            "%s did not search recurrent cells, but this command needs a recurrent cell. The run's best architecture is in %s"
                .formatted(run, file),
            e);
      }
      throw e;
    }
  }

  /** Whether the run's configuration describes a search for something other than cells. */
  private static boolean hasOtherSpace(Path run) throws CommandException {
    if (!GivenRun.isRun(run)) {
      return false;
    }
    SearchConfig settings = GivenRun.settings(run);
    return !settings.space().equals(settings.recipe().cells().space());
  }

  private static GivenArchitecture file(Path file, ExitCode wrong) throws CommandException {
    try {
      return text(TextFile.read(file), file.toString(), wrong);
    } catch (IOException e) {
      throw new CommandException(wrong, "the architecture can't be read: " + FailureText.of(e), e);
    }
  }

  private static GivenArchitecture text(String text, String where, ExitCode wrong)
      throws CommandException {
    try {
      ArchitectureText read = ArchitectureText.parse(text);
      return new GivenArchitecture(read.architecture(), read.nodeForm());
    } catch (InvalidArchitectureException e) {
      throw new CommandException(
          wrong,
          "%s is not an architecture: %s. docs/files.md describes all forms."
              .formatted(where, e.getMessage()),
          e);
    }
  }

  private static boolean hasArchitecture(Path path) {
    return Files.isRegularFile(path)
        || GivenRun.isRun(path)
        || Files.exists(RunFile.BEST_ARCHITECTURE.in(path));
  }

  /** A cell with one node, such as {@code 1}, looks like the name of a run. */
  static boolean isArchitecture(String text) {
    try {
      var _ = ArchitectureText.parse(text);
      return true;
    } catch (InvalidArchitectureException e) {
      return false;
    }
  }

  private static Optional<Path> path(String given) {
    try {
      return Optional.of(
          new GivenRun(given).folder(path -> hasArchitecture(path) || isArchitecture(given)));
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }
}
