package org.actornas.deploy.command;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.notes.SettingNotes;
import org.actornas.search.problem.OwnStrategy;
import org.actornas.search.problem.SearchProgram;
import org.actornas.search.problem.StartFolder;
import org.actornas.tensorflow.Device;
import org.actornas.worker.engine.Workload;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    description = "Check a configuration and its corpus, and print every key with its comment.")
final class ValidateCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin(name = TextArgument.NAME)
  private TextArgument text = new TextArgument();

  @Mixin private ConfigOptions config = new ConfigOptions();

  @Option(names = "--quiet", description = "Print only mistakes.")
  private boolean quiet;

  @Option(names = "--json", description = "Print the configuration as JSON.")
  private boolean json;

  @Override
  public Integer call() throws InvalidConfigException, CommandException, SearchFailedException {
    text.addTo(config);
    ResolvedConfig resolved = config.sourcesOfSearch().resolve();
    PrintWriter err = spec.commandLine().getErr();
    resolved.notes().stream()
        .filter(note -> !quiet || note.startsWith("warning:"))
        .forEach(err::println);
    SettingNotes.of(StartFolder.record(config.sourcesOfSearch()).resolve())
        .forEach(note -> err.println(note.text()));
    resolved = CorpusChecks.fitted(resolved, quiet || json ? line -> {} : err::println);
    Workload data = LifeCycle.check(CorpusChecks.here(resolved).settings(), ValidateCommand::load);
    data.note().filter(any -> !quiet && !json).ifPresent(note -> err.println("note: " + note));
    data.warning().ifPresent(warning -> err.println("warning: " + warning));
    err.flush();
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      out.println(resolved.withWorkers(Runtime.getRuntime().availableProcessors()).json());
    } else if (!quiet) {
      out.print(resolved.text());
      err.println("The configuration is correct.");
    }
    out.flush();
    return ExitCode.OK.code();
  }

  /** Every machine has a CPU, so only other devices are worth the seconds to load TensorFlow. */
  private static Workload load(SearchConfig settings) throws SearchFailedException {
    if (!settings.tensorFlowDevices().stream().allMatch(Device.CPU::equals)) {
      return LifeCycle.load(settings);
    }
    SearchProgram.require(settings);
    OwnStrategy.require(settings);
    return settings.problem().load();
  }
}
