package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.study.StudyRun;
import org.actornas.deploy.terminal.Countdown;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.lifecycle.SearchRunner;
import org.actornas.search.problem.StartFolder;

/**
 * Runs the searches of a study, one after another.
 *
 * @param start the folder that has the user's files
 * @param notes prints a line unless the study has printed it before
 */
record StudySearches(
    Path study,
    Path start,
    StudyPlan plan,
    SearchRunner runner,
    PrintStream out,
    PrintStream err,
    Consumer<String> notes) {

  /**
   * Returns an {@link ExitCode}. A failed search does not end the study, but any other error does.
   *
   * @param stopped receives the name of the search at which the study ends early
   */
  int run(Consumer<String> stopped)
      throws SearchFailedException, InvalidConfigException, IOException {
    int open = 0;
    for (String name : plan.searches().keySet()) {
      open += RunDirectory.isComplete(study.resolve(name)) ? 0 : 1;
    }
    Countdown countdown = new Countdown(open, System::nanoTime);
    int number = 0;
    int searched = 0;
    int end = ExitCode.OK.code();
    for (Map.Entry<String, StudyRun> search : plan.searches().entrySet()) {
      String name = search.getKey();
      out.printf(
          Locale.ROOT,
          "%n%d/%d  %s%s%n%n",
          ++number,
          plan.searches().size(),
          study.resolve(name),
          searched > 0 ? "  searches eta " + countdown.left(searched) : "");
      out.flush();
      if (RunDirectory.isComplete(study.resolve(name))) {
        out.println("already complete");
        continue;
      }
      searched++;
      int code =
          RunFile.hasCheckpoints(study.resolve(name))
              ? resume(name, search.getValue())
              : begin(name, search.getValue());
      if (code == ExitCode.SEARCH_FAILED.code()) {
        err.println(name + " failed; the study continues without it");
        end = code;
      } else if (code != ExitCode.OK.code()) {
        if (code == ExitCode.UNREADABLE_RUN.code()) {
          err.println("to start that search again, move or remove " + study.resolve(name));
        }
        stopped.accept(name);
        return code;
      }
    }
    return end;
  }

  /** Resumes a search with this command's limits of the program. */
  private int resume(String name, StudyRun run) throws InvalidConfigException {
    List<String> arguments =
        new ArrayList<>(
            List.of("run", RunCommand.IN_STUDY, "--resume", study.resolve(name).toString()));
    ResolvedConfig config = plan.planner().variant(run);
    for (String key : SearchConfig.PROGRAM_CONDITIONS) {
      if (!config.source(key).startsWith(RunFile.CONFIG.in(study).toString())) {
        arguments.add("--set=%s=%s".formatted(key, config.assigned(key)));
      }
    }
    return Nas.execute(runner, out, err, arguments.toArray(String[]::new));
  }

  private int begin(String name, StudyRun run) throws InvalidConfigException, IOException {
    if (Files.exists(study.resolve(name))) {
      err.println(name + " ended before its first checkpoint, so it starts again");
      setAside(name);
    }
    ConfigSources sources =
        plan.planner()
            .sources(run)
            .assignment(StartFolder.KEY + "=" + start)
            .option("a study", "facts.study", String.valueOf(study.getFileName()))
            .option("--out", "run.directory", study.toString())
            .option("--run-id", "run.id", name);
    try {
      return new RunCommand(runner, out, err).beginInStudy(sources, notes);
    } catch (Exception e) {
      return Failures.handle(e, new PrintWriter(err, true, Charset.defaultCharset()));
    }
  }

  private void setAside(String name) throws IOException {
    int number = 1;
    while (Files.exists(study.resolve(name + ".cut-" + number))) {
      number++;
    }
    Files.move(study.resolve(name), study.resolve(name + ".cut-" + number));
  }
}
