package org.actornas.deploy.command;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import org.actornas.cluster.ListenFailure;
import org.actornas.search.Version;
import org.actornas.web.WebServer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    description =
        "Serve a page that shows the searches in a folder while they run. Ctrl-C ends it.")
final class WebCommand implements Callable<Integer> {
  private static final int LAST_PORT = 65_535;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "DIR",
      arity = "0..1",
      defaultValue = "runs",
      description = "Folder of runs (${DEFAULT-VALUE}), or name of a run or a study.")
  private GivenRun given = GivenRun.NONE;

  @Option(
      names = "--port",
      paramLabel = "N",
      defaultValue = "8700",
      description = "Port (${DEFAULT-VALUE}); 0 for any free one.")
  private int port;

  @Option(
      names = "--host",
      paramLabel = "HOST",
      defaultValue = "127.0.0.1",
      description = "Address to listen at (${DEFAULT-VALUE}: this machine only).")
  private String host = "";

  @Option(
      names = "--allowed-host",
      paramLabel = "NAME",
      description = "Host name under which a proxy forwards requests. May be repeated.")
  private List<String> allowedHosts = new ArrayList<>();

  @Override
  public Integer call() throws CommandException, InterruptedException {
    if (port < 0 || port > LAST_PORT) {
      throw new CommandException(
          ExitCode.USAGE, "--port %d: expected 0 to %d".formatted(port, LAST_PORT));
    }
    Path folder = given.folderOfRuns();
    if (Files.exists(folder) && !Files.isDirectory(folder)) {
      throw new CommandException(
          ExitCode.USAGE, "%s is a file; expected a folder of runs".formatted(folder));
    }
    PrintWriter console = spec.commandLine().getOut();
    CountDownLatch end = new CountDownLatch(1);
    try (Interruption interruption = Interruption.listen(() -> {});
        WebServer server = WebServer.start(folder, host, port, allowedHosts, Version.current())) {
      interruption.onInterrupt(cause -> end.countDown());
      console.println("runs in %s: %s".formatted(folder, server.link()));
      console.flush();
      end.await();
    } catch (ExecutionException e) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "can't listen at %s:%d: %s. Choose another port by --port."
              .formatted(host, port, ListenFailure.text(e)),
          e);
    }
    return ExitCode.OK.code();
  }
}
