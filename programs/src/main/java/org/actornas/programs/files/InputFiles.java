package org.actornas.programs.files;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.Sha256;
import org.actornas.programs.command.CommandPaths;

/**
 * Finds and hashes the files and folders that a command or its script names. The name of a folder
 * ends with a slash, and stands for the list of its files.
 *
 * @param start the folder to which relative names refer
 */
public record InputFiles(Path start) {
  /** A larger folder counts by the names and sizes of its files. */
  private static final int MOST_READ_FILES = 10_000;

  private static final long MOST_READ_BYTES = 8L << 30;
  private static final int MOST_LISTED_FILES = 200_000;
  private static final int LONGEST_SOURCE = 1 << 20;
  private static final Pattern BREAK = Pattern.compile("[\\s=,:@\\[\\];&|()<>'\"]+");
  private static final Pattern QUOTED = Pattern.compile("['\"]([^'\"\\s]{0,500}\\.\\w{1,12})['\"]");
  private static final Pattern LEAVES_TRIAL =
      Pattern.compile("__file__|dirname|chdir|argv\\[0]|\\bcd |\\$\\{0|/home/");
  private static final Pattern OF_THE_MACHINE =
      Pattern.compile("/(proc|sys|dev|etc)(/.*)?|/(var/)?tmp|.*/s?bin/[^/.]+(\\.\\d+)?");

  public InputFiles {
    start = start.toAbsolutePath().normalize();
  }

  /** Returns the existing paths among the arguments of a command, without its outputs. */
  public List<String> ofCommand(List<String> command) {
    return ofCommand(command, true);
  }

  /** Returns the files among the arguments of a command, except after an option for outputs. */
  List<String> inputsOf(List<String> command) {
    return ofCommand(command, false).stream().filter(name -> at(name).isFile()).toList();
  }

  private List<String> ofCommand(List<String> command, boolean takesOutputs) {
    List<String> names = new ArrayList<>();
    for (int i = 1; i < command.size(); i++) {
      String argument = command.get(i);
      String previous = command.get(i - 1);
      int equals = argument.indexOf('=');
      String option = equals < 0 ? previous : argument.substring(0, equals);
      boolean isOutput = (equals >= 0 || option.startsWith("-")) && CommandPaths.isOutput(option);
      // a word of a shell's text may be the name of a folder by chance
      boolean takesFolders = !isOutput && !previous.matches("-[a-z]*c");
      if (takesOutputs || !isOutput) {
        words(argument).filter(word -> takesFolders || at(word).isFile()).forEach(names::add);
      }
    }
    return names;
  }

  /** Returns the parts of an argument that may be paths. A pattern stands for its folder. */
  public static Stream<String> words(String argument) {
    String value = argument.substring(argument.indexOf('=') + 1);
    return Stream.concat(Stream.of(argument, value), BREAK.splitAsStream(argument))
        .map(word -> word.replaceFirst("(?s)/[^/]*[*?].*", ""));
  }

  /** Returns the choices that are files. */
  public List<String> ofChoices(Stream<String> choices) {
    return choices.filter(name -> at(name).isFile()).toList();
  }

  /**
   * Returns the files whose names stand in quotes in a source file.
   *
   * @param runsInStart false if each trial has its own folder, to which a bare name then refers
   */
  public List<String> ofSource(Path source, boolean runsInStart) {
    try (InputStream in = Files.newInputStream(source)) {
      String text = new String(in.readNBytes(LONGEST_SOURCE), StandardCharsets.UTF_8);
      boolean seesStart = runsInStart || LEAVES_TRIAL.matcher(text).find();
      return QUOTED
          .matcher(text)
          .results()
          .map(found -> found.group(1))
          .filter(name -> (seesStart || name.contains("/")) && at(name).isFile())
          .toList();
    } catch (IOException e) {
      return List.of(); // the program reports a file that it cannot read
    }
  }

  /** Returns what a path stands for: a file, a folder and its files, or nothing. */
  public List<String> expanded(String word) {
    Path path;
    try {
      path = start.resolve(word).normalize();
    } catch (InvalidPathException e) {
      return List.of();
    }
    if (start.startsWith(path) || OF_THE_MACHINE.matcher(path.toString()).matches()) {
      return List.of();
    }
    if (!Files.isDirectory(path)) {
      return Files.isRegularFile(path) ? List.of(nameOf(path)) : List.of();
    }
    List<File> files = filesIn(path.toFile());
    Stream<String> read =
        isSmall(files) ? files.stream().map(file -> nameOf(file.toPath())) : Stream.empty();
    return files.isEmpty()
        ? List.of()
        : Stream.concat(Stream.of(nameOf(path) + "/"), read).toList();
  }

  /** Hashes a result of {@link #expanded}. Empty if it is missing or unreadable. */
  public Optional<String> hash(String name) {
    if (name.endsWith("/")) {
      return Optional.of(at(name)).filter(File::isDirectory).map(InputFiles::hashOfList);
    }
    if (!at(name).isFile()) {
      return Optional.empty(); // reading a pipe could block forever
    }
    MessageDigest digest = Sha256.digest();
    try (InputStream in = Files.newInputStream(at(name).toPath())) {
      byte[] chunk = new byte[1 << 18];
      for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
        digest.update(chunk, 0, count);
      }
      return Optional.of(Sha256.brief(digest));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns a text that changes with each write, without reading a file. */
  public String stamp(String name) {
    File file = at(name);
    return name.endsWith("/") ? hashOfList(file) : file.length() + " " + file.lastModified();
  }

  private static String hashOfList(File folder) {
    List<File> files = filesIn(folder);
    boolean isSmall = isSmall(files);
    String list =
        files.stream()
            .map(
                file ->
                    folder.toPath().relativize(file.toPath())
                        + (isSmall ? "" : " " + file.length()))
            .collect(Collectors.joining("\n"));
    return Sha256.brief(list.getBytes(StandardCharsets.UTF_8));
  }

  private static boolean isSmall(List<File> files) {
    return files.size() <= MOST_READ_FILES
        && files.stream().mapToLong(File::length).sum() <= MOST_READ_BYTES;
  }

  /** Leaves out hidden files, Python's caches, runs, and links to folders. */
  private static List<File> filesIn(File folder) {
    List<File> files = new ArrayList<>();
    Deque<File> open = new ArrayDeque<>(List.of(folder));
    while (!open.isEmpty() && files.size() < MOST_LISTED_FILES) {
      File next = open.remove();
      File[] inside = RunFile.areIn(next.toPath()) ? null : next.listFiles(InputFiles::counts);
      if (inside == null) {
        continue;
      }
      Arrays.sort(inside);
      for (File file : inside) {
        if (file.isFile()) {
          files.add(file);
        } else if (file.isDirectory() && !Files.isSymbolicLink(file.toPath())) {
          open.add(file);
        }
      }
    }
    return files;
  }

  private static boolean counts(File file) {
    return !file.getName().startsWith(".") && !file.getName().equals("__pycache__");
  }

  private String nameOf(Path path) {
    return (path.startsWith(start) ? start.relativize(path) : path).toString();
  }

  private File at(String name) {
    return name.startsWith("/") ? new File(name) : new File(start.toFile(), name);
  }
}
