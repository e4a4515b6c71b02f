package org.actornas.deploy.command;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.actornas.search.Version;
import org.actornas.search.lifecycle.SearchRunner;
import org.actornas.search.local.LocalSearch;
import org.actornas.search.problem.OutOfMemoryEnd;
import org.actornas.tensorflow.NativeCache;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The {@code nas} command. */
@Command(
    name = "nas",
    description = {
      "Search for a language model of your text and train it, on one machine or a cluster. Or make a published model smaller, or tune the hyperparameters of any program.",
      "",
      "  nas run book.txt --time 10m    make a model of a text",
      "  nas run                        try the demo",
      "  nas run --config tune.conf     tune your own program",
      ""
    },
    subcommands = {CommandLine.HelpCommand.class, AutoComplete.GenerateCompletion.class},
    mixinStandardHelpOptions = true,
    versionProvider = Nas.VersionLine.class,
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading =
        "%nA command takes a run by its name or by its folder: first or runs/first.%n",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success",
      "1:unexpected error",
      "2:wrong command line",
      "3:wrong configuration",
      "4:unusable corpus",
      "5:search failed",
      "6:unfit machine (doctor, shrink)",
      "7:unreadable run or checkpoint",
      "8:format cannot express the model (export)",
      "9:cluster removed the node (node)",
      "10:cluster does not answer",
      "11:cluster rejects the request",
      "12:search was stopped (submit --wait)",
      "13:no result meets the constraints",
      "14:cluster has another version",
      "129:terminal closed",
      "130:Ctrl-C",
      "137:killed or out of memory",
      "143:SIGTERM"
    })
public final class Nas {
  private static final Set<String> VERSION = Set.of("--version", "-V");
  private static final Set<String> HELP = Set.of("--help", "-h");

  private Nas() {}

  /** The output of {@code nas --version}. */
  static final class VersionLine implements IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {"nas " + Version.current()};
    }
  }

  /** Runs one command and ends the process with its {@link ExitCode}. */
  public static void main(String[] arguments) {
    // use a fixed locale, so that names and numbers in files do not depend on the user's language
    Locale.setDefault(Locale.ROOT);
    if (!System.getProperty("user.home", "").startsWith("/")) {
      // Java would write its cache of fonts into the current folder
      System.setProperty("user.home", "/dev/null");
    }
    NativeCache.choose();
    try {
      System.exit(
          execute(request -> new LocalSearch().start(request), System.out, System.err, arguments));
    } catch (OutOfMemoryError e) {
      OutOfMemoryEnd.ofThisProcess().outOfMemory("command", e);
    } catch (Error e) {
      // exit explicitly, because other threads would keep the process alive
      System.err.println("nas: " + Failures.unexpected(e));
      System.exit(ExitCode.UNEXPECTED.code());
    }
  }

  /**
   * Runs one command. Instantiates only that command, because instantiating all of them would
   * dominate the running time.
   *
   * @param runner starts the searches
   * @return an {@link ExitCode}
   */
  static int execute(SearchRunner runner, PrintStream out, PrintStream err, String... arguments) {
    Map<String, Supplier<Object>> commands = commands(runner, out, err);
    String first = arguments.length == 0 ? "" : arguments[0];
    if (first.equals(RecordsCommand.NAME)) {
      commands.put(first, RecordsCommand::new);
    } else if (first.equals(RehearsalCommand.NAME)) {
      commands.put(first, () -> new RehearsalCommand(words -> execute(runner, out, err, words)));
    }
    if (VERSION.contains(first)) {
      commands.clear();
    } else if (commands.containsKey(first)) {
      commands.keySet().retainAll(Set.of(first));
    } else if (HELP.contains(first) && arguments.length == 1) {
      commands.replaceAll((name, command) -> () -> withoutOptions(command.get()));
    }
    return commandLine(commands, out, err).execute(arguments);
  }

  /**
   * Returns a stub that omits the options of a command. The help uses stubs to list the commands.
   */
  private static CommandSpec withoutOptions(Object command) {
    Command annotation = command.getClass().getAnnotation(Command.class);
    CommandSpec spec = CommandSpec.create().aliases(annotation.aliases());
    spec.usageMessage().description(annotation.description());
    return spec;
  }

  /**
   * Returns a command-line parser that knows all commands. Callers use it to generate documentation
   * or to parse arguments.
   */
  public static CommandLine commandLine() {
    SearchRunner runner =
        request -> {
          throw new IllegalStateException("this command line starts no searches");
        };
    return commandLine(commands(runner, System.out, System.err), System.out, System.err);
  }

  /** All commands by name, in the order of the manual. The help has {@link CommandGroups}. */
  private static Map<String, Supplier<Object>> commands(
      SearchRunner runner, PrintStream out, PrintStream err) {
    Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
    commands.put("run", () -> new RunCommand(runner, out, err));
    commands.put("resume", () -> new ResumeCommand(words -> execute(runner, out, err, words), out));
    commands.put("study", () -> new StudyCommand(runner, out, err));
    commands.put("shrink", ShrinkCommand::new);
    commands.put("ls", ListCommand::new);
    commands.put("show", ShowCommand::new);
    commands.put("logs", LogsCommand::new);
    commands.put("rm", RemoveCommand::new);
    commands.put("web", WebCommand::new);
    commands.put("report", ReportCommand::new);
    commands.put("train", () -> new TrainCommand(runner, out, err));
    commands.put("generate", GenerateCommand::new);
    commands.put("score", ScoreCommand::new);
    commands.put("serve", ServeCommand::new);
    commands.put("export", ExportCommand::new);
    commands.put("corpus", CorpusCommand::new);
    commands.put("node", () -> new NodeCommand(out));
    commands.put("submit", () -> new SubmitCommand(out));
    commands.put("fetch", FetchCommand::new);
    commands.put("status", ClusterCommand.Status::new);
    commands.put("top", () -> new TopCommand(out));
    commands.put("queue", ClusterCommand.Queue::new);
    commands.put("pause", ClusterCommand.Pause::new);
    commands.put("stop", ClusterCommand.Stop::new);
    commands.put("drain", ClusterCommand.Drain::new);
    commands.put("validate", ValidateCommand::new);
    commands.put("doctor", DoctorCommand::new);
    commands.put("certs", CertsCommand::new);
    return commands;
  }

  private static CommandLine commandLine(
      Map<String, Supplier<Object>> commands, PrintStream out, PrintStream err) {
    CommandLine nas = new CommandLine(new Nas());
    commands.forEach((name, command) -> nas.addSubcommand(name, command.get()));
    nas.setOut(new PrintWriter(out, true, Charset.defaultCharset()))
        .setErr(new PrintWriter(err, true, Charset.defaultCharset()))
        .setParameterExceptionHandler(new Failures())
        .setExecutionExceptionHandler(new Failures())
        .setExpandAtFiles(false)
        .setUsageHelpAutoWidth(true);
    Arguments.register(nas);
    nas.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new CommandGroups());
    for (CommandLine command : nas.getSubcommands().values()) {
      // skip the stubs, which exist only so that the help can list every command
      if (command.getCommand() != null) {
        command.getCommandSpec().mixinStandardHelpOptions(true).usageMessage().sortOptions(false);
      }
    }
    return nas;
  }
}
