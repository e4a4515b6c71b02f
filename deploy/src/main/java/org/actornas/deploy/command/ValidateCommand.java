package org.actornas.deploy.command;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.actornas.protocol.log.Diagnostic;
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

  @Option(names = "--quiet", description = "Print only mistakes and warnings.")
  private boolean quiet;

  @Option(names = "--json", description = "Print the configuration as JSON.")
  private boolean json;

  @Override
  public Integer call() throws InvalidConfigException, CommandException, SearchFailedException {
    text.addTo(config);
    ResolvedConfig written = config.sourcesOfSearch().resolve();
    // These lines follow the long list of keys, so that a terminal still shows them.
    List<String> last = new ArrayList<>(Diagnostic.lines(written.notes(), quiet));
    try {
      SettingNotes.of(StartFolder.record(config.sourcesOfSearch()).resolve())
          .forEach(warning -> last.add(warning.line()));
      boolean onlyWarnings = quiet || json;
      ResolvedConfig resolved =
          CorpusChecks.fitted(written, first -> last.addAll(first.lines(onlyWarnings)));
      Workload data =
          LifeCycle.check(CorpusChecks.here(resolved).settings(), ValidateCommand::load);
      last.addAll(Diagnostic.lines(data.diagnostics(), onlyWarnings));
      PrintWriter out = spec.commandLine().getOut();
      if (json) {
        out.println(resolved.withWorkers(Runtime.getRuntime().availableProcessors()).json());
      } else if (!quiet) {
        out.print(resolved.text());
        last.add("The configuration is correct.");
      }
      out.flush();
    } finally {
      last.forEach(spec.commandLine().getErr()::println);
    }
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
