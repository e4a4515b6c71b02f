package org.actornas.deploy.command;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.actornas.checkpoint.RunFile;
import org.actornas.programs.command.CommandPaths;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.config.StrategyReference;
import org.actornas.search.lifecycle.Signature;
import org.actornas.search.problem.StartFolder;
import org.actornas.search.text.Printable;

/**
 * Asks before the programs of somebody else's run start.
 *
 * @param current the user's folder
 * @param agrees shows the programs, and returns the user's answer
 */
record CopiedRun(Signature signature, Path current, Predicate<String> agrees) {
  private static final String TRUST = "NAS_TRUST";

  /** Matches the command of a Python call, which runs only what the caller's process gives it. */
  private static final Pattern RELAY =
      Pattern.compile("sh -c eval \"\\$\\{ACTORNAS_RELAY:\\?[\\w .]+}\"");

  /** A study asks once for all its searches. */
  private static final Set<String> AGREED = ConcurrentHashMap.newKeySet();

  static CopiedRun ofThisUser() {
    return new CopiedRun(Signature.ofThisUser(), Path.of("").toAbsolutePath(), CopiedRun::ask);
  }

  /**
   * Returns if the programs that a configuration takes from a run may start.
   *
   * @throws CommandException if the user does not agree
   */
  void requireConsent(Path run, ResolvedConfig config) throws CommandException, IOException {
    requireConsent(run, config.settings(), config::isGiven);
  }

  /**
   * @param isGiven whether the user's own file or options set a key
   */
  void requireConsent(Path run, SearchConfig settings, Predicate<String> isGiven)
      throws CommandException, IOException {
    if (!settings.runsUsersCode()) {
      return;
    }
    Signature.Author author = signature.authorOf(Files.readString(RunFile.CONFIG.in(run)));
    if (author == Signature.Author.THIS_USER) {
      return;
    }
    Path folder =
        isGiven.test("nas." + StartFolder.KEY)
            ? current.resolve(settings.evaluation().program().folders().start()).normalize()
            : new StartFolder(settings).ofResumed(run);
    // An unsigned run may be the user's own, if all that it runs is a script in their folder.
    boolean mayBeOwn = author == Signature.Author.UNKNOWN && folder.equals(current);
    Predicate<String> isOwn = script -> mayBeOwn && isInProject(script, run);

    List<String> programs = new ArrayList<>();
    String command = String.join(" ", settings.command());
    if (settings.hasCommand()
        && !isGiven.test("nas.evaluation.command")
        && !RELAY.matcher(command).matches()
        && scriptOf(settings.command()).filter(isOwn).isEmpty()) {
      programs.add("the command   " + Printable.of(command));
    }
    settings
        .run()
        .ownStrategy()
        .filter(strategy -> strategy.language() == StrategyName.PYTHON)
        .filter(strategy -> !strategy.source().equals("__main__"))
        .filter(_ -> !isGiven.test("nas.run.strategy-class"))
        .filter(strategy -> strategy.file().filter(isOwn).isEmpty())
        .map(StrategyReference::source)
        .ifPresent(source -> programs.add("the strategy  " + Printable.of(source)));
    if (programs.isEmpty()) {
      return;
    }
    String shown =
        "This runs, with the files of %s:%n  %s"
            .formatted(Printable.of(folder.toString()), String.join("\n  ", programs));
    if (!agrees.test(shown)) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "%s is not known as a run of yours, so nothing was started. %s%nIf you trust it, repeat the command with %s=1"
              .formatted(run, shown, TRUST));
    }
  }

  /** The one file that a command runs, directly or by an interpreter of the PATH. */
  private Optional<String> scriptOf(List<String> command) {
    String program = command.getFirst();
    return program.contains("/")
        ? Optional.of(program).filter(_ -> !program.contains("bin/"))
        : new CommandPaths(command, current, false).script();
  }

  private boolean isInProject(String script, Path run) {
    try {
      Path file = current.resolve(script).toRealPath();
      return file.startsWith(current.toRealPath()) && !file.startsWith(run.toRealPath());
    } catch (IOException e) {
      return false;
    }
  }

  @SuppressWarnings("SystemConsoleNull") // Java 25 has no console without a terminal
  private static boolean ask(String programs) {
    if ("1".equals(System.getenv(TRUST)) || AGREED.contains(programs)) {
      return true;
    }
    Console terminal = System.console();
    if (terminal == null) {
      return false;
    }
    String answer =
        terminal.readLine("This run is not known as yours. %s%nRun it? [y/N] ", programs);
    boolean agrees = answer != null && answer.strip().matches("(?i)y(es)?");
    if (agrees) {
      AGREED.add(programs);
    }
    return agrees;
  }
}
