package org.actornas.deploy.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.runs.json.JsonText;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(description = "Check whether this machine can run a search with a configuration.")
final class DoctorCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private ConfigOptions config = new ConfigOptions();

  @Option(names = "--json", description = "Print the checks as a JSON array.")
  private boolean json;

  @Override
  public Integer call() throws InvalidConfigException, JsonProcessingException {
    ResolvedConfig resolved =
        config
            .sourcesOfSearch()
            .resolve()
            .withWorkers(Runtime.getRuntime().availableProcessors())
            .withPrecision();
    List<Check> checks = new ArrayList<>(Machine.checks(resolved));
    show(checks);
    // checked last, because TensorFlow takes seconds to load (a minute on first use)
    List<Check> tensorFlow = Machine.tensorFlow(resolved.settings());
    show(tensorFlow);
    checks.addAll(tensorFlow);
    if (json) {
      spec.commandLine().getOut().println(JsonText.write(checks));
    }
    boolean fit = checks.stream().noneMatch(check -> check.state() == Check.State.BAD);
    return (fit ? ExitCode.OK : ExitCode.UNFIT_MACHINE).code();
  }

  private void show(List<Check> checks) {
    PrintWriter out = spec.commandLine().getOut();
    if (!json) {
      TerminalProbe.ofThisProcess()
          .wrapped(checks.stream().map(Check::text).toList())
          .forEach(out::println);
    }
    out.flush();
  }
}
