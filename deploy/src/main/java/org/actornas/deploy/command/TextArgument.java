package org.actornas.deploy.command;

import java.io.File;
import java.util.List;
import java.util.Optional;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.languagemodel.ConfiguredCorpus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Parameters;

/** The argument of {@code nas run book.txt}, which names a text . */
final class TextArgument {
  /** The name of this mixin in each command. */
  static final String NAME = "text";

  @Parameters(
      paramLabel = "TEXT",
      arity = "0..1",
      description = "Text file or folder of files. Short for --text TEXT.")
  private @Nullable String text;

  /** Checks the argument, if there is one, and adds it to the options of its command. */
  void addTo(SourceOptions options) throws CommandException {
    if (text == null) {
      return;
    }
    if (text.endsWith(".conf")) {
      throw new CommandException(
          ExitCode.USAGE,
          "%1$s looks like a configuration. Did you mean --config %1$s? To train on it, use --text %1$s"
              .formatted(text));
    }
    rejectBeside(options.textOption());
    if (!text.equals(ConfiguredCorpus.GLOSSES)) {
      requireText(text);
    }
    options.setArgument(text);
  }

  /** Rejects the argument if an option, as the user has typed it, brings a text too. */
  void rejectBeside(Optional<String> option) throws CommandException {
    if (text != null && option.isPresent()) {
      throw new CommandException(
          ExitCode.USAGE,
          "%s and %s each bring a text. Give only one of the two".formatted(text, option.get()));
    }
  }

  private static void requireText(String text) throws CommandException {
    File file = new File(text);
    if (text.isEmpty() || !file.exists()) {
      throw new CommandException(
          ExitCode.CORPUS,
          "'%s' does not exist on this machine. Name a text file, or a folder of such files"
              .formatted(text));
    }
    if (RunFile.areIn(file.toPath())) {
      throw new CommandException(
          ExitCode.USAGE,
          "%s is a run, not a text. To continue it, use: %s"
              .formatted(text, SuggestedCommand.of("resume", text)));
    }
  }

  /** Explains why further arguments, such as those of a shell's pattern, are rejected. */
  String tooMany(List<String> further) {
    return "expected one text, but found %s and %s. For several files, name their folder"
        .formatted(text, further.size() == 1 ? further.get(0) : further.size() + " more");
  }
}
