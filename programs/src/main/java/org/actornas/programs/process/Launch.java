package org.actornas.programs.process;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.programs.command.CommandLine;
import org.actornas.programs.command.CommandPaths;
import org.actornas.programs.command.CommandTemplate;
import org.actornas.programs.command.DirectoryPlaceholder;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.command.ProgramSettings.WorkingDirectory;
import org.actornas.programs.command.SecretVariables;
import org.actornas.programs.trial.TrialFileNames;
import org.actornas.runs.KeptFiles;

/** Gives the program of an evaluation its arguments, its working folder and its variables. */
public final class Launch {
  /** Linux starts no program with a variable of 128 KiB, including its name. */
  private static final int LONGEST_VARIABLE = (128 << 10) - 64;

  /** The variables that this process has if a trial of another search has started it. */
  private static final List<String> OF_OUTER_TRIAL =
      List.of(
          "NAS_ARCHITECTURE",
          "NAS_ARCHITECTURE_FILE",
          "NAS_TRIAL_DIRECTORY",
          ControlSocket.VARIABLE);

  private static final Pattern NOT_FOUND =
      Pattern.compile(
          "(?i)no ?such ?(file|dir)|not ?found|(does ?n.t|does not) exist|no module"
              + " named|ENOENT|(can.?t|cannot|could ?n.?t|could not|unable to)"
              + " (open|find|access)|no rule to make");

  /**
   * Matches the absolute path that a message names just after or before saying that it is missing.
   */
  private static final Pattern MISSING_PATH =
      Pattern.compile(
          ("(?i)(?:%1$s)(?:[\\s:,]|ectory|error|exception|file|directory|or|open|at){0,20}+['\"‘`]?/"
                  + "|(?<![^\\s'\"‘`])/[^:'\"’`]{1,1000}?['\"’`]?:? \\(?"
                  + "(?:no such file|not found|does not exist)(?!.*['\"‘`])")
              .formatted(NOT_FOUND.pattern()));

  private final ProgramSettings settings;
  private final Path start;
  private final boolean runsInStart;
  private final List<String> words;
  private final CommandPaths paths;
  private final List<String> program;
  private final Map<String, String> environment;

  /**
   * @param environment the variables for the program, in addition to those of this process
   * @throws ProgramMissingException if the program does not exist or is not executable
   */
  public Launch(ProgramSettings settings, CommandLine commands, Map<String, String> environment) {
    this(
        settings,
        commands.resolve(settings.command().subList(0, 1)),
        settings.command(),
        environment);
  }

  private Launch(
      ProgramSettings settings,
      List<String> program,
      List<String> words,
      Map<String, String> environment) {
    this.words = words;
    this.settings = settings;
    this.start = settings.folders().start().toAbsolutePath().normalize();
    this.runsInStart = settings.folders().working() == WorkingDirectory.START;
    this.paths = new CommandPaths(words, start, !runsInStart && settings.folders().linksPaths());
    this.program = program;
    this.environment = Map.copyOf(environment);
  }

  public ProgramSettings settings() {
    return settings;
  }

  /**
   * Fills in an architecture's values. They reach paths as if the user had written them.
   *
   * @param looksAgain whether to find the paths anew even if the command has no values
   */
  public Launch filled(CommandTemplate template, String architectureJson, boolean looksAgain) {
    Map<String, String> variables = new HashMap<>(environment);
    List<String> filled = template.filled(architectureJson, variables);
    return filled.equals(words) && !looksAgain
        ? this
        : new Launch(settings, program, filled, variables);
  }

  /** Describes the process that evaluates the architecture in the folder {@code own}. */
  public ProcessBuilder builder(Path own, String architectureJson) {
    ProcessBuilder builder = builder(own);
    Map<String, String> variables = builder.environment();
    if (architectureJson.getBytes(StandardCharsets.UTF_8).length <= LONGEST_VARIABLE) {
      variables.put("NAS_ARCHITECTURE", architectureJson);
    }
    variables.put("NAS_ARCHITECTURE_FILE", own.resolve(TrialFileNames.ARCHITECTURE).toString());
    variables.put("NAS_TRIAL_DIRECTORY", own.toString());
    return builder.command(
        DirectoryPlaceholder.filled(builder.command(), own.toString(), variables));
  }

  /** Describes a process with the folder {@code own} that gets its architectures later. */
  public ProcessBuilder builder(Path own) {
    String file = own.resolve(TrialFileNames.ARCHITECTURE).toString();
    List<String> command = new ArrayList<>(program);
    if (runsInStart) {
      words.stream().skip(1).map(word -> withFile(word, file)).forEach(command::add);
    } else {
      command.addAll(paths.arguments());
    }
    ProcessBuilder builder =
        new ProcessBuilder(SecretVariables.filled(command, System.getenv()))
            .directory((runsInStart ? start : own).toFile());
    Map<String, String> variables = builder.environment();
    // Turn off Python's output buffering, so that intermediate results arrive immediately.
    variables.putIfAbsent("PYTHONUNBUFFERED", "1");
    variables.putAll(environment);
    OF_OUTER_TRIAL.forEach(variables::remove);
    SecretVariables.OURS.forEach(variables::remove);
    if (runsInStart) {
      variables.put("PWD", start.toString());
    } else if (paths.hasModule()) {
      variables.merge(
          "PYTHONPATH", start.toString(), (others, first) -> first + File.pathSeparator + others);
    }
    return builder;
  }

  /** Lets an argument that names {@code architecture.json} name the evaluation's copy. */
  private static String withFile(String argument, String file) {
    int value = argument.indexOf('=') + 1;
    return List.of(TrialFileNames.ARCHITECTURE, "./" + TrialFileNames.ARCHITECTURE)
            .contains(argument.substring(value))
        ? argument.substring(0, value) + file
        : argument;
  }

  /** Links the paths that the command names into an evaluation's folder. */
  public void link(Path own) throws IOException {
    unlink(own);
    for (Path folder : paths.ownFolders()) {
      if (Files.notExists(own.resolve(folder))) {
        Files.createDirectories(own.resolve(folder));
      }
    }
    for (Path path : paths.links()) {
      try {
        Files.createDirectories(own.resolve(path).resolveSibling(""));
        Files.createSymbolicLink(own.resolve(path), start.resolve(path));
      } catch (FileSystemException e) {
        // The evaluation has its own file of this name, or the file system has no links.
      }
    }
  }

  /** Removes the links, because a copy of the run could otherwise hold the data many times. */
  public void unlink(Path own) throws IOException {
    var _ = own.resolve(KeptFiles.IN_USE).toFile().delete();
    for (Path path : Stream.concat(paths.links().stream(), paths.ownFolders().stream()).toList()) {
      // From the top down, so that nothing is deleted through a link.
      for (int names = 1; names <= path.getNameCount(); names++) {
        if (Files.isSymbolicLink(own.resolve(path.subpath(0, names)))) {
          Files.delete(own.resolve(path.subpath(0, names)));
        }
      }
    }
  }

  /** Keeps the files in the first folder of a kept process from deletion, until {@link #unlink}. */
  public void markInUse(Path own) throws IOException {
    if (!runsInStart && Files.isDirectory(own)) {
      Files.write(own.resolve(KeptFiles.IN_USE), new byte[0]);
    }
  }

  /** Whether a line of a program's stderr says that a file or a module is missing. */
  static boolean saysNotFound(String line) {
    return NOT_FOUND.matcher(line).find();
  }

  /** Whether a missing file has an absolute path that does not derive from the working folder. */
  private static boolean isMissingAnywhere(String line, Path own) {
    return MISSING_PATH.matcher(line).find() && !line.contains(own + File.separator);
  }

  /**
   * Returns the advice for a program that did not find a file; empty if there is none.
   *
   * @param notFound the last line that {@linkplain #saysNotFound says so}
   */
  String adviceOnMissingFile(String lastError, String notFound, Path own) {
    Optional<String> script = paths.missingScript().filter(lastError::contains);
    if (script.isPresent()) {
      return " There is no '%s' in %s. Check its name in evaluation.command."
          .formatted(script.get(), start);
    }
    Optional<String> data =
        words.stream()
            .skip(1)
            .map(word -> word.substring(word.indexOf('=') + 1))
            .filter(word -> word.matches("\\w[^\\s]*[./][^\\s]+") && lastError.contains(word))
            .filter(
                word ->
                    !word.equals(TrialFileNames.ARCHITECTURE)
                        && Files.notExists(start.resolve(word)))
            .findFirst();
    if (data.isPresent()) {
      return " There is no '%s' in the folder where nas was started on this machine."
          .formatted(data.get());
    }
    boolean hasPlaceholders = !words.equals(settings.command());
    String choices =
        "the program must read its choices from the file that NAS_ARCHITECTURE_FILE names.";
    if (runsInStart) {
      return lastError.contains(TrialFileNames.ARCHITECTURE)
          ? " In the start folder, " + choices
          : "";
    }
    return settings.folders().start().toString().isEmpty() || isMissingAnywhere(notFound, own)
        ? ""
        : " The program runs in a folder of its own. To run it in %s, set evaluation.working-directory = start.%s"
            .formatted(start, hasPlaceholders ? "" : " There, " + choices);
  }
}
