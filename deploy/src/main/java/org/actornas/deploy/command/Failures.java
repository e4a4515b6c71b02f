package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.log.Labelled;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.Spelling;
import org.actornas.search.text.FailureText;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints the exceptions of commands to standard error and converts them to exit codes. */
final class Failures implements IExecutionExceptionHandler, IParameterExceptionHandler {
  /** Reports a wrong command line, and suggests the right name for a misspelt option or command. */
  @Override
  public int handleParseException(ParameterException wrong, String[] arguments) {
    CommandLine command = wrong.getCommandLine();
    PrintWriter err = command.getErr();
    err.println("nas: " + message(wrong, command));
    meant(wrong, command).ifPresent(near -> err.println("Did you mean " + near + "?"));
    err.println("See " + command.getCommandSpec().qualifiedName() + " --help.");
    err.flush();
    return ExitCode.USAGE.code();
  }

  private static String message(ParameterException wrong, CommandLine command) {
    return wrong instanceof UnmatchedArgumentException further
            && further.getUnmatched().stream()
                .noneMatch(word -> word.startsWith("-") || word.endsWith(".conf"))
            && command.getMixins().get(TextArgument.NAME) instanceof TextArgument text
        ? text.tooMany(further.getUnmatched())
        : String.valueOf(wrong.getMessage());
  }

  private static Optional<String> meant(ParameterException wrong, CommandLine command) {
    if (!(wrong instanceof UnmatchedArgumentException unmatched)) {
      return Optional.empty();
    }
    String word = unmatched.getUnmatched().get(0);
    if (word.matches("[^-].*\\.conf")
        && command.getCommandSpec().optionsMap().containsKey("--config")) {
      return Optional.of("--config " + word);
    }
    return word.startsWith("-")
        ? Spelling.nearest(
            word.replaceFirst("=.*", ""), command.getCommandSpec().optionsMap().keySet())
        : Spelling.nearest(word, command.getSubcommands().keySet());
  }

  @Override
  public int handleExecutionException(
      Exception failure, CommandLine command, @Nullable ParseResult parsed) {
    return handle(failure, command.getErr());
  }

  /** Prints the exception of a command, and returns its exit code. */
  static int handle(Exception failure, PrintWriter err) {
    ExitCode code = report(failure, err);
    if (failure instanceof SearchFailedException search) {
      writeReason(search, err);
    }
    err.flush();
    return code.code();
  }

  /** The file in which a calling program wants the reason for a failure. */
  static Optional<Path> reasonFile() {
    return Optional.ofNullable(System.getenv("NAS_REASON_FILE"))
        .filter(name -> !name.isEmpty())
        .map(Path::of);
  }

  static void writeReason(SearchFailedException failure, PrintWriter err) {
    Optional<Path> file = reasonFile();
    if (file.isPresent()) {
      try {
        Files.writeString(file.get(), Labelled.labelOf(failure.reason()) + "\n");
      } catch (IOException e) {
        err.println(
            Diagnostic.warning(
                    "reason-unwritten", "NAS_REASON_FILE can't be written: " + FailureText.of(e))
                .line());
      }
    }
  }

  private static ExitCode report(Exception failure, PrintWriter err) {
    ExitCode code = ExitCode.of(failure);
    err.println(
        "nas: "
            + (code == ExitCode.UNEXPECTED && !(failure instanceof CommandException)
                ? unexpected(failure) + "; details in " + write(failure)
                : FailureText.withShortHashes(String.valueOf(failure.getMessage()))));
    return code;
  }

  /** Describes an unexpected exception in one line. */
  static String unexpected(Throwable failure) {
    return "unexpected error: " + FailureText.of(failure);
  }

  /** Saves the stack trace to a temporary file, because no run log has recorded it. */
  private static String write(Throwable failure) {
    StringWriter stack = new StringWriter();
    failure.printStackTrace(new PrintWriter(stack));
    try {
      Path file = Files.createTempFile("nas-error-", ".log");
      return Files.writeString(file, stack.toString()).toString();
    } catch (IOException e) {
      return "no file, because it can't be written: " + FailureText.of(e);
    }
  }
}
