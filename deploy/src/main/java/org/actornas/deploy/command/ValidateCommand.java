package org.actornas.deploy.command;

import com.typesafe.config.ConfigRenderOptions;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import org.actornas.deploy.config.InvalidConfigException;
import org.actornas.deploy.config.ResolvedConfig;
import org.actornas.deploy.run.SearchFailedException;
import org.actornas.deploy.run.SearchProgram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    description = "Check a configuration and its corpus, and print every key with its comment.")
final class ValidateCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private ConfigOptions config = new ConfigOptions();

  @Option(names = "--quiet", description = "Print only mistakes.")
  private boolean quiet;

  @Option(names = "--json", description = "Print the configuration as JSON.")
  private boolean json;

  @Override
  public Integer call() throws InvalidConfigException, CommandException, SearchFailedException {
    ResolvedConfig resolved = config.sources().resolve();
    CorpusChecks.requireFiles(resolved);
    SearchProgram.require(resolved.settings());
    if (!quiet) {
      resolved.notes().forEach(spec.commandLine().getErr()::println);
    }
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      out.println(resolved.merged().root().render(ConfigRenderOptions.concise()));
    } else if (!quiet) {
      out.print(resolved.text());
      spec.commandLine().getErr().println("The configuration is correct.");
    }
    out.flush();
    return ExitCode.OK.code();
  }
}
