package org.actornas.programs.command;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.programs.trial.TrialFileNames;
import org.actornas.runs.CodeVersion;

/**
 * The files, folders and Python modules of one folder that a command names.
 *
 * <p>A word such as {@code train} may be the name of a folder by chance. So an evaluation's folder
 * gets a link of that name, and the argument stays as it is.
 */
public final class CommandPaths {
  private static final Set<String> OF_THE_TRIAL =
      Set.of(TrialFileNames.ARCHITECTURE, TrialFileNames.STDOUT, TrialFileNames.STDERR);

  /**
   * Matches the paths in {@code --key=a,b}, {@code key=[a,b]}, {@code lib/a.jar:classes} and
   * {@code @options}.
   */
  private static final Pattern PART = Pattern.compile("[^=,:@\\[\\]]+");

  private static final Pattern WORD_BREAK = Pattern.compile("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])");
  private static final Pattern SHELL_BREAK = Pattern.compile("[\\s;&|()'\"]+");
  private static final Pattern OUTPUT =
      Pattern.compile(
          "o|(out|output|save|log|result|checkpoint|ckpt|run|work|tmp|temp|dest|export|cache|exp|experiment|metric|report|artifact)s?(dir|path|file)?");
  public static final Pattern CODE = CodeVersion.SOURCE_FILE;
  private static final Pattern MODULE = Pattern.compile("\\w+(\\.\\w+)*");
  private static final Pattern INTERPRETER =
      Pattern.compile("python[\\d.]*|(ba|da|z)?sh|Rscript|julia|node|ruby|perl|lua");

  /** Matches options of Python and the shells that take no value and replace no script. */
  private static final Pattern PLAIN_FLAGS = Pattern.compile("-(e?[uxBO]+|e?u?x?e)");

  private final List<String> command;
  private final Path folder;
  private final List<String> arguments = new ArrayList<>();
  private final Set<String> absolute = new LinkedHashSet<>();
  private final Set<Path> inputs = new LinkedHashSet<>();
  private final Set<String> outputs = new LinkedHashSet<>();

  /** The folders in which the program writes, so that each evaluation needs its own. */
  private final Set<Path> ownFolders = new LinkedHashSet<>();

  private boolean hasModule;

  /**
   * @param command the program and its arguments
   * @param folder the folder to which relative paths refer
   * @param linksPaths false to find only the arguments that are just the name of a file
   */
  public CommandPaths(List<String> command, Path folder, boolean linksPaths) {
    this.command = List.copyOf(command);
    this.folder = folder.toAbsolutePath().normalize();
    for (int i = 1; i < command.size(); i++) {
      String argument = command.get(i);
      if (isRelative(argument)
          && !argument.equals(TrialFileNames.ARCHITECTURE)
          && at(argument).isFile()) {
        absolute.add(argument);
        arguments.add(absolute(argument));
      } else {
        arguments.add(linksPaths ? read(argument, command.get(i - 1)) : argument);
      }
    }
  }

  /** Notes the paths in an argument. Returns the argument as the program gets it. */
  private String read(String argument, String previous) {
    if (findModule(previous, argument)) {
      return argument;
    }
    if (previous.matches("-[a-z]*c")) {
      readShellText(argument);
    }
    int equals = argument.indexOf('=');
    String option =
        equals >= 0
            ? argument.substring(0, equals)
            : previous.startsWith("-") && !previous.contains("=") ? previous : "";
    String value = argument.substring(equals + 1);
    String key = argument.substring(0, equals + 1);
    if (isRelative(argument) && at(argument).exists()) {
      return reach(argument, option);
    }
    return key
        + PART.matcher(value)
            .replaceAll(part -> Matcher.quoteReplacement(reach(part.group(), option)));
  }

  /** Finds only the code in the text of {@code sh -c}, because other words may be its outputs. */
  private void readShellText(String text) {
    String previous = "";
    for (String word : SHELL_BREAK.split(text, -1)) {
      boolean isCode =
          CODE.matcher(word).matches() || (word.startsWith("./") && at(word).canExecute());
      if (!findModule(previous, word)
          && isCode
          && !previous.endsWith(">")
          && !word.startsWith("..")) {
        var _ = reach(word, "");
      }
      previous = word;
    }
  }

  private boolean findModule(String previous, String word) {
    String name = previous.equals("-m") ? word : word.startsWith("-m") ? word.substring(2) : "";
    String path = name.replace('.', '/');
    boolean isModule =
        MODULE.matcher(name).matches()
            && (at(path + ".py").isFile() || at(path + "/__main__.py").isFile());
    hasModule |= isModule;
    return isModule;
  }

  /** Makes a path reachable from an evaluation's folder. Returns the path that the program gets. */
  private String reach(String text, String option) {
    // A pattern such as data/*.csv needs the folder before its first wildcard.
    String name = text.replaceFirst("(?s)/[^/]*[*?].*", "");
    // A text that names nothing can still be a path to write to, if its folder exists.
    File parent = at(name).getParentFile();
    if (!isRelative(name)
        || !(at(name).exists()
            || (name.matches("[!-~]*/[!-~]+") && parent != null && parent.isDirectory()))) {
      return text;
    }
    Path path = Path.of(name).normalize();
    String first = path.getName(0).toString();
    if (first.isEmpty() || path.endsWith("..") || OF_THE_TRIAL.contains(first)) {
      return text;
    }
    boolean isOutside = first.equals("..");
    String[] content = at(name).list();
    if (!isOutside && content != null && content.length == 0) {
      ownFolders.add(path);
    } else if (!(at(name).exists() || isPrefix(at(name)))
        || isOutput(option)
        || (path.getNameCount() == 1 && OUTPUT.matcher(first).matches())) {
      if (at(name).exists()) {
        outputs.add(name);
      }
      if (!isOutside && path.getParent() != null) {
        ownFolders.add(path.getParent());
      }
    } else if (isOutside) {
      absolute.add(name);
      return absolute(name) + (name.endsWith("/") ? "/" : "") + text.substring(name.length());
    } else {
      inputs.add(path);
    }
    return text;
  }

  /** Whether a path such as {@code data/train} stands for files such as {@code data/train.bin}. */
  private static boolean isPrefix(File path) {
    String[] files =
        new File(path.getParent()).list((folder, name) -> name.startsWith(path.getName() + "."));
    return files != null && files.length > 0;
  }

  /**
   * Whether an option such as {@code --output-dir} names a place to write, unlike {@code
   * --log-config}.
   */
  public static boolean isOutput(String option) {
    List<String> words =
        WORD_BREAK.splitAsStream(option).map(word -> word.toLowerCase(Locale.ROOT)).toList();
    return (words.stream().anyMatch(OUTPUT.asMatchPredicate())
            || words.containsAll(List.of("model", "dir")))
        && Stream.of("config", "conf", "cfg", "input", "load", "init").noneMatch(words::contains);
  }

  private static boolean isRelative(String path) {
    return !path.isEmpty() && !new File(path).isAbsolute();
  }

  private File at(String path) {
    return new File(folder.toFile(), path);
  }

  private String absolute(String path) {
    return at(path).toPath().normalize().toString();
  }

  /** The arguments for a program that runs in an evaluation's folder. */
  public List<String> arguments() {
    return List.copyOf(arguments);
  }

  /**
   * The paths to which an evaluation's folder needs links. An input comes with its whole top
   * folder, because it may refer to its neighbours, unless the program writes in that folder.
   */
  public List<Path> links() {
    List<Path> all =
        inputs.stream()
            .map(path -> isWritten(path.getName(0)) ? path : path.getName(0))
            .distinct()
            .toList();
    return all.stream()
        .filter(path -> all.stream().noneMatch(top -> !top.equals(path) && path.startsWith(top)))
        .toList();
  }

  private boolean isWritten(Path top) {
    return Stream.concat(
            ownFolders.stream(), outputs.stream().map(name -> Path.of(name).normalize()))
        .anyMatch(path -> path.startsWith(top));
  }

  private boolean isLinked(Path path) {
    return links().stream().anyMatch(path::startsWith);
  }

  /** The empty folders that an evaluation's folder needs, because the start folder has them. */
  public List<Path> ownFolders() {
    return ownFolders.stream().filter(path -> !isLinked(path)).toList();
  }

  /** The files and folders that all evaluations share. */
  public List<Path> sharedPaths() {
    return Stream.concat(absolute.stream(), links().stream().map(Path::toString))
        .filter(this::isData)
        .map(path -> Path.of(absolute(path)))
        .toList();
  }

  /** Whether the command runs a Python module of the folder. */
  public boolean hasModule() {
    return hasModule;
  }

  /** Describes each path that all evaluations share, except for the program's code. */
  public List<String> shared() {
    return Stream.concat(
            absolute.stream()
                .filter(this::isData)
                .map(path -> "%s (passed as %s)".formatted(path, absolute(path))),
            links().stream()
                .map(Path::toString)
                .filter(this::isData)
                .map(name -> "%s (a link to %s)".formatted(name, absolute(name))))
        .toList();
  }

  private boolean isData(String path) {
    return !CODE.matcher(path).matches()
        && !path.matches(".+\\.(awk|jq)")
        && !script().equals(Optional.of(path));
  }

  /** The paths that exist, but get no link, because the program probably writes to them. */
  public List<String> outputs() {
    return outputs.stream().filter(name -> !isLinked(Path.of(name).normalize())).toList();
  }

  /** How many of the program, its module and its input paths the folder has. */
  public int count() {
    return absolute.size() + links().size() + (hasModule ? 1 : 0) + (hasProgram() ? 1 : 0);
  }

  /** Whether the folder has the program, its module or its script. */
  public boolean hasCode() {
    return hasProgram()
        || hasModule
        || Stream.concat(absolute.stream(), inputs.stream().map(Path::toString))
            .anyMatch(path -> !isData(path));
  }

  private boolean hasProgram() {
    String program = command.isEmpty() ? "" : command.get(0);
    return program.contains("/") && isRelative(program) && at(program).isFile();
  }

  /** The script that the command certainly needs, and that the folder lacks. */
  public Optional<String> missingScript() {
    return script()
        .filter(script -> isRelative(script) && !at(script).exists())
        .filter(script -> !script.contains("{")); // a decision may choose the script
  }

  /** The script of a command such as {@code python3 -u train.py}; empty if it is not certain. */
  public Optional<String> script() {
    String program = command.isEmpty() ? "" : new File(command.get(0)).getName();
    if (!INTERPRETER.matcher(program).matches()) {
      return Optional.empty();
    }
    boolean hasFlags = program.startsWith("python") || program.endsWith("sh");
    return command.stream()
        .skip(1)
        .dropWhile(argument -> hasFlags && PLAIN_FLAGS.matcher(argument).matches())
        .findFirst()
        .filter(argument -> !argument.startsWith("-"));
  }
}
