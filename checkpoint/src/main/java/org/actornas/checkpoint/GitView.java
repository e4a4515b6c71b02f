package org.actornas.checkpoint;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What Git would take of a folder: the tracked files, and those that no rule ignores. If the
 * command git is missing, no file counts as tracked.
 *
 * @param tracked the tracked files, and the folders that lead to them
 */
public record GitView(GitIgnores rules, Set<Path> tracked) {
  /** The files that only serve Git. */
  public static final Set<String> OWN_FILES = Set.of(".gitkeep", ".keep", ".gitignore");

  public static GitView of(Path folder) throws IOException {
    Set<Path> tracked = new HashSet<>();
    for (String name : git(folder, "ls-files", "-z").split("\0")) {
      try {
        for (Path path = folder.resolve(name); !path.equals(folder) && tracked.add(path); ) {
          path = path.resolveSibling("");
        }
      } catch (InvalidPathException e) {
        // this machine's locale cannot spell the name, so only the rules decide
      }
    }
    List<Path> rules = new ArrayList<>(List.of(personalRules(folder)));
    git(folder, "rev-parse", "--git-path", "info/exclude")
        .lines()
        .map(folder::resolve)
        .forEach(rules::add);
    return new GitView(GitIgnores.of(folder, rules), tracked);
  }

  private static Path personalRules(Path folder) throws InterruptedIOException {
    String named = git(folder, "config", "--path", "--get", "core.excludesFile").strip();
    if (!named.isEmpty()) {
      return folder.resolve(named);
    }
    String settings = Objects.requireNonNullElse(System.getenv("XDG_CONFIG_HOME"), "");
    String home =
        Objects.requireNonNullElse(System.getenv("HOME"), System.getProperty("user.home"));
    return (settings.isEmpty() ? Path.of(home, ".config") : Path.of(settings))
        .resolve("git/ignore");
  }

  /** Says that Git does not read a folder's repository, because another user owns it. */
  public static Optional<String> refusal(Path folder) throws InterruptedIOException {
    return run(command(folder, "rev-parse", "--git-dir").redirectErrorStream(true), false)
        .lines()
        .filter(line -> line.contains("--add safe.directory"))
        .findFirst()
        .map(
            remedy ->
                "Git does not read %s, because it has another owner. So files that Git tracks may be left out. To allow it, run: %s"
                    .formatted(folder.toAbsolutePath().normalize(), remedy.strip()));
  }

  /** Returns the output of a command; nothing if it fails. */
  private static String git(Path folder, String... arguments) throws InterruptedIOException {
    return run(command(folder, arguments).redirectError(ProcessBuilder.Redirect.DISCARD), true);
  }

  /**
   * Prepares a call of Git that starts no program of the folder. A folder may come from anyone, and
   * its repository can name a monitor of files, hooks, and a command that fetches missing objects.
   */
  private static ProcessBuilder command(Path folder, String... arguments) {
    // Git enters the folder itself, because a relative entry of the PATH would find a program
    // there.
    Stream<String> git =
        Stream.of(
            "git",
            "--no-pager",
            "-C",
            folder.toAbsolutePath().toString(),
            "-c",
            "core.fsmonitor=",
            "-c",
            "core.hooksPath=/dev/null");
    ProcessBuilder command = new ProcessBuilder(Stream.concat(git, Stream.of(arguments)).toList());
    command.environment().put("GIT_NO_LAZY_FETCH", "1");
    command.environment().put("GIT_ALLOW_PROTOCOL", ""); // an older Git ignores the line above
    return command;
  }

  /** Returns the output of a command if it succeeds or fails as expected, and otherwise nothing. */
  private static String run(ProcessBuilder command, boolean succeeds)
      throws InterruptedIOException {
    try {
      Process git = command.start();
      String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return (git.waitFor() == 0) == succeeds ? output : "";
    } catch (IOException e) {
      return "";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  /** A nested repository has only its own rules. */
  public GitView in(Path inner) throws IOException {
    return Files.exists(inner.resolve(".git")) ? of(inner) : new GitView(rules.in(inner), tracked);
  }

  public boolean tracks(Path path) {
    return tracked.contains(path);
  }
}
