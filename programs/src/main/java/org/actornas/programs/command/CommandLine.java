package org.actornas.programs.command;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Makes the paths in a command absolute, so that it can run in any working folder. */
public final class CommandLine {
  private static final Pattern SEPARATOR = Pattern.compile(Pattern.quote(File.pathSeparator));

  /** Does what {@code setsid} does, with the same exit codes. macOS has Perl, but no setsid. */
  private static final String SETSID_IN_PERL =
      """
      use POSIX ();
      POSIX::setsid();
      exec { $ARGV[0] } @ARGV;
      my $code = $! == POSIX::ENOENT() ? 127 : 126;
      print STDERR "failed to execute $ARGV[0]: $!\\n";
      exit $code;
      """;

  private final Path folder;
  private final String searchPath;

  /**
   * @param folder the folder to which relative paths in a command refer
   * @param searchPath the folders to search for executables, as in the environment variable PATH
   */
  public CommandLine(Path folder, String searchPath) {
    this.folder = folder;
    this.searchPath = searchPath;
  }

  /**
   * Replaces the program, and each argument that names an existing file, by an absolute path.
   * {@code architecture.json} stays relative, because each evaluation has its own copy. If {@code
   * setsid} or Perl is installed, the program runs in a session of its own. Otherwise Ctrl+C in the
   * terminal would kill the program, and the evaluation would appear to have failed.
   *
   * @throws ProgramMissingException if the program does not exist or is not executable
   */
  public List<String> resolve(List<String> command) {
    List<String> resolved = new ArrayList<>();
    find("setsid")
        .map(setsid -> List.of(setsid.toString()))
        .or(() -> find("perl").map(perl -> List.of(perl.toString(), "-e", SETSID_IN_PERL)))
        .ifPresent(resolved::addAll);
    resolved.add(program(command.get(0)).toString());
    resolved.addAll(new CommandPaths(command, folder, false).arguments());
    return resolved;
  }

  private Path program(String name) {
    Path file = folder.resolve(name).normalize();
    if (name.contains("/")) {
      if (!Files.isRegularFile(file)) {
        throw new ProgramMissingException(
            "The program '%s' does not exist. There is no file %s.".formatted(name, file));
      }
      if (!Files.isExecutable(file)) {
        throw new ProgramMissingException(
            "The program '%s' is not executable. To change this, run: chmod +x %s"
                .formatted(name, file));
      }
      return file;
    }
    return find(name)
        .orElseThrow(
            () ->
                new ProgramMissingException(
                    Files.isRegularFile(file)
                        ? "The program '%s' is in no folder of PATH. To run the file %s, write './%s'."
                            .formatted(name, file, name)
                        : "The program '%s' does not exist. It is in no folder of PATH: %s"
                            .formatted(name, searchPath)));
  }

  private Optional<Path> find(String name) {
    return SEPARATOR
        .splitAsStream(searchPath)
        .map(directory -> folder.resolve(directory).resolve(name))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst();
  }
}
