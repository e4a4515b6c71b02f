package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.cluster.client.ClusterException;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.programs.files.TrialFiles;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.ChoicesFile;
import org.actornas.runs.LeftFiles;
import org.actornas.runs.SmallerModelFiles;
import org.actornas.runs.UnfinishedModel;
import org.actornas.search.text.FailureText;
import org.actornas.search.text.Printable;
import org.actornas.text.corpus.TextIndex;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    description =
        "Download the result of a search from a cluster: its folder best/, and the files that the best trial wrote.")
final class FetchCommand implements Callable<Integer> {
  private static final String RESTORE = "In Python, actornas.restore loads it as your module.";

  private static final int MOST_LEFT_LINES = 10;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "RUN", description = "Name or folder of the search to download.")
  private GivenRun given = GivenRun.NONE;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "New or empty folder for the files (NAME/best, NAME/front or NAME/trial-N).")
  private @Nullable Path out;

  @Option(
      names = "--front",
      description = "Download the files of each trial of the Pareto front instead.")
  private boolean front;

  @Option(
      names = "--trial",
      paramLabel = "N",
      description = "Download the files of this trial instead, also while the search runs.")
  private @Nullable Long trial;

  @Option(
      names = "--as-run",
      description =
          "Download the search as the local run runs/NAME instead, for nas train or nas resume.")
  private boolean asRun;

  @Option(
      names = "--latest",
      description =
          "Download the model as it is now, also while it trains (NAME/latest, then NAME/latest-2).")
  private boolean latest;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Override
  public Integer call() throws Exception {
    return Interruption.abortable(
        this::fetch, () -> spec.commandLine().getErr().println("nas: the download is cancelled"));
  }

  private ExitCode fetch()
      throws CommandException, ClusterException, IOException, InterruptedException {
    if (front && trial != null) {
      throw new CommandException(ExitCode.USAGE, "--front and --trial exclude each other");
    }
    if (asRun && (front || trial != null)) {
      throw new CommandException(ExitCode.USAGE, "--as-run excludes --front and --trial");
    }
    if (latest && (asRun || front || trial != null)) {
      throw new CommandException(ExitCode.USAGE, "--latest excludes --as-run, --front and --trial");
    }
    String run = given.search();
    Map.Entry<String, String> named = Map.entry("run", run);
    PrintWriter printed = spec.commandLine().getOut();
    Path target;
    if (asRun) {
      target = download("copy", List.of(named), "run", GivenRun.RUNS.resolve(run));
      printed.printf("a local copy of %s is in %s%n", run, target);
      if (Files.exists(RunFile.TRAINING_RESULT.in(target))) {
        nameContents(RunFile.BEST.in(target), printed);
        printed.println(
            isOfPythonCall(RunFile.BEST.in(target))
                ? RESTORE
                : "To train its model further: " + SuggestedCommand.of("train", target.toString()));
      }
    } else if (trial != null) {
      target =
          download("trial", List.of(named, Map.entry("trial", trial.toString())), "trial-" + trial);
      printed.printf("the files of trial %d of %s are in %s%n", trial, run, target);
    } else if (front) {
      target = download("front", List.of(named), "front");
      printed.printf(
          "the Pareto front of %s is in %s, with a folder for each trial%n", run, target);
    } else {
      target = latest ? downloadLatest(named) : replaceUnfinished(named);
      describeBest(run, target, printed);
      if (Files.exists(target.resolve(RunFile.TRAINING_RESULT.fileName()))) {
        printed.println(
            isOfPythonCall(target)
                ? RESTORE
                : "To train it further, download the run: "
                    + cluster.suggest("fetch", run, "--as-run"));
      } else {
        describeUntrained(run, target, printed);
      }
    }
    if (warnOfLeftFiles(target)) {
      throw new CommandException(
          ExitCode.UNREADABLE_RUN,
          "the download is incomplete, because the core node lacks files of a trial. Copy them from the node that is named above");
    }
    return ExitCode.OK;
  }

  /** Only search_model or shrink has the data and the loss of such a model. */
  private static boolean isOfPythonCall(Path best) {
    return Stream.of(ChoicesFile.NAME, SmallerModelFiles.LAYERS)
        .map(best::resolve)
        .anyMatch(Files::exists);
  }

  private Path download(String path, List<Map.Entry<String, String>> query, String top)
      throws CommandException, ClusterException, InterruptedException {
    return download(path, query, top, Path.of(given.search(), top));
  }

  private Path download(String path, List<Map.Entry<String, String>> query, String top, Path usual)
      throws CommandException, ClusterException, InterruptedException {
    Path target = out == null ? usual : out;
    try (FetchedFolder folder = FetchedFolder.at(target)) {
      folder.fetch(cluster.client(), path, query, top);
      return target;
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "%s can't be written: %s. Choose another folder by --out."
              .formatted(target, FailureText.of(e)),
          e);
    }
  }

  private Path downloadLatest(Map.Entry<String, String> run)
      throws CommandException, ClusterException, InterruptedException {
    return download(
        "best",
        List.of(run, Map.entry("unfinished", "always")),
        "best",
        freeLatest(run.getValue()));
  }

  private static Path freeLatest(String run) {
    Path free = Path.of(run, "latest");
    for (int number = 2; Files.exists(free); number++) {
      free = free.resolveSibling("latest-" + number);
    }
    return free;
  }

  /** Moves the unfinished model of an earlier download aside, once the new result has arrived. */
  private Path replaceUnfinished(Map.Entry<String, String> run)
      throws CommandException, ClusterException, InterruptedException, IOException {
    Path best = Path.of(run.getValue(), "best");
    if (out != null || !Files.exists(best.resolve(UnfinishedModel.FILE))) {
      return downloadBest(run, best);
    }
    Path arrived = downloadBest(run, best.resolveSibling("best-" + UUID.randomUUID()));
    spec.commandLine()
        .getOut()
        .println(
            "the earlier, unfinished model is now in "
                + Files.move(best, freeLatest(run.getValue())));
    return Files.move(arrived, best);
  }

  /** Fails if the node cannot export an unfinished model, but downloads the rest. */
  private Path downloadBest(Map.Entry<String, String> run, Path usual)
      throws CommandException, ClusterException, InterruptedException {
    try {
      return download("best", List.of(run, Map.entry("unfinished", "stopped")), "best", usual);
    } catch (ClusterException e) {
      if (e.reason() != ClusterException.Reason.REJECTED) {
        throw e;
      }
      Path rest = download("best", List.of(run), "best", usual);
      throw new CommandException(
          ExitCode.UNREADABLE_RUN,
          "%s. The other files are in %s"
              .formatted(Printable.of(String.valueOf(e.getMessage())), rest),
          e);
    }
  }

  /** Returns whether files are missing for another reason than the user's own limit. */
  private boolean warnOfLeftFiles(Path target) throws IOException {
    boolean isIncomplete = false;
    PrintWriter err = spec.commandLine().getErr();
    try (Stream<Path> files = Files.walk(target, FileVisitOption.FOLLOW_LINKS)) {
      for (Path note :
          files
              .filter(file -> file.endsWith(TrialFiles.LEFT) && Files.isRegularFile(file))
              .sorted()
              .toList()) {
        List<String> lines =
            new String(Files.readAllBytes(note), StandardCharsets.UTF_8).lines().toList();
        isIncomplete |=
            LeftFiles.in(note.resolveSibling("")).orElseThrow().cause() != LeftFiles.Cause.LIMIT;
        err.println(
            Diagnostic.warning("files-missing", Printable.of(note.toString()) + " says:").line());
        lines.stream()
            .limit(MOST_LEFT_LINES)
            .forEach(line -> err.println("  " + Printable.of(line)));
        if (lines.size() > MOST_LEFT_LINES) {
          err.printf("  and %d more%n", lines.size() - MOST_LEFT_LINES);
        }
      }
    }
    return isIncomplete;
  }

  private static void describeBest(String run, Path target, PrintWriter printed) {
    printed.printf("the result of %s is in %s%n", run, target);
    if (Files.isDirectory(target.resolve("trial"))) {
      printed.println("the files of the best trial are in " + target.resolve("trial"));
    }
    if (Files.exists(RunFile.FRONT.in(target))) {
      printed.println("the Pareto front is in " + RunFile.FRONT.in(target));
    }
    Path weights = target.resolve(RunFile.WINNER_WEIGHTS.fileName());
    if (Files.exists(weights)) {
      printed.println("the trained weights are in " + weights);
    } else if (Files.exists(target.resolve(RunFile.TRAINING_RESULT.fileName()))) {
      nameContents(target, printed);
      printed.println("To generate text: " + SuggestedCommand.of("generate", target.toString()));
    }
  }

  private void describeUntrained(String run, Path target, PrintWriter printed) throws IOException {
    Optional<UnfinishedModel> model = UnfinishedModel.in(target);
    if (model.isPresent()) {
      printed.println(model.get().sentence());
      if (Files.notExists(target.resolve(RunFile.WINNER_WEIGHTS.fileName()))) {
        nameContents(target, printed);
        printed.println("To generate text: " + SuggestedCommand.of("generate", target.toString()));
      }
      if (!latest) {
        printed.println("To finish the training: " + cluster.suggest("resume", run));
      }
    } else if (!Files.isDirectory(target.resolve("trial"))) {
      printed.println(
          "It has an architecture, but no trained model. If the search was stopped, continue it: "
              + cluster.suggest("resume", run));
    }
  }

  private static void nameContents(Path model, PrintWriter printed) {
    String file = model.resolve(RunFile.BEST_ARCHITECTURE.fileName()).toString();
    try {
      if (GivenArchitecture.read(file).architecture().parts().hasLookup()) {
        printed.println(TextIndex.note().line());
      }
    } catch (CommandException e) {
      // Only a language model has a lookup, and this is another model.
    }
  }
}
