package org.actornas.deploy.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.deploy.terminal.TextTable;
import org.actornas.programs.supernet.SupernetResult;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.LockFile;
import org.actornas.runs.Run;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.search.config.BaseKeys;
import org.actornas.search.config.ProblemKind;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.evidence.RunModel;
import org.actornas.search.lifecycle.RunInputs;
import org.actornas.search.text.Printable;

/** A run that trains one architecture of a user's supernet, as the finals train their winner. */
final class SupernetTraining {
  private SupernetTraining() {}

  /**
   * Whether an argument means choices. A supernet's configuration can train a recurrent cell too.
   *
   * @param given a run, a file or a text
   */
  static boolean appliesTo(SearchConfig settings, String given) {
    return settings.evaluation().kind().reads(ProblemKind.Keys.SUPERNET)
        && !GivenArchitecture.isCell(given);
  }

  /** Whether a folder has a search or a training run of a supernet. */
  static boolean hasRun(Path folder) throws CommandException {
    // the architecture comes first, because the result of a cell needs no valid configuration
    return !GivenArchitecture.isCell(folder.toString())
        && appliesTo(GivenRun.settings(folder), folder.toString());
  }

  /**
   * Returns the configuration of the run. Its default name follows from all that decides the
   * result, so a repeated command continues, and a changed one replaces nothing.
   *
   * @param run the search or the training from which the configuration comes
   */
  static ResolvedConfig of(Optional<Path> run, ResolvedConfig wanted, Architecture architecture)
      throws IOException {
    ResolvedConfig config = BaseKeys.ofSupernet(wanted, architecture, length(run, wanted));
    if (!config.settings().run().id().isEmpty()) {
      return config;
    }
    String prefix =
        run.map(path -> "%.80s-".formatted(path.toAbsolutePath().normalize().getFileName()))
            .filter(SearchConfig.Run::isId)
            .orElse("");
    String json = config.merged().getString(BaseKeys.MODEL_KEY);
    String inputs = identity(config.settings(), json) + RunInputs.of(config.settings()).ofFiles();
    return config.with("nas.run.id", "%strain-%08x".formatted(prefix, inputs.hashCode()));
  }

  /** Whether a folder has the training that a configuration describes. */
  static boolean isIn(Path folder, ResolvedConfig config) throws CommandException {
    if (!GivenRun.isRun(folder) || !(Run.isTraining(folder) || RunModel.hasBase(folder))) {
      return false;
    }
    return identity(GivenRun.settings(folder), architecture(folder))
        .equals(identity(config.settings(), config.merged().getString(BaseKeys.MODEL_KEY)));
  }

  private static String identity(SearchConfig config, String json) {
    return List.of(
            config.finals().minibatches().orElse(0),
            config.run().seed(),
            config.evaluation().program().command(),
            json)
        .toString();
  }

  /** The choices of a run's best or only architecture, as JSON. */
  static String architecture(Path run) throws CommandException {
    if (!RunModel.hasBase(run)) {
      return GivenArchitecture.source(run.toString()).strip();
    }
    SearchSpace space = GivenRun.settings(run).space();
    return space.json(space.architecture(new int[space.size()]));
  }

  /** The minibatches that are asked for, or those of the winner, or those of shared training. */
  private static int length(Optional<Path> run, ResolvedConfig config) throws IOException {
    SearchConfig settings = config.settings();
    // a search by time has ignored its own finals.minibatches, but a training stores its length
    // there
    boolean isTimed =
        run.filter(one -> Run.isTraining(one) || RunModel.hasBase(one)).isEmpty()
            && (!settings.search().budget().time().isZero()
                || !settings.finals().rounds().isEmpty());
    if (settings.finals().minibatches().isPresent()
        && (!isTimed || config.source("nas.finals.minibatches").startsWith("--"))) {
      return settings.finals().minibatches().getAsInt();
    }
    Optional<FinalsResult> held = run.isPresent() ? FinalsResult.read(run.get()) : Optional.empty();
    long length =
        held.map(FinalsResult::minibatches)
            .or(() -> settings.problem().finals().map(FinalsPlan::total))
            .orElse((long) settings.search().epochs() * settings.search().shared().minibatches());
    return Math.clamp(length, 1, Integer.MAX_VALUE);
  }

  /** Describes a training run, finished or not. */
  static List<String> lines(Path run) throws CommandException {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("architecture", Printable.of(architecture(run))));
    Optional<SupernetResult> result = result(run);
    if (result.isPresent()) {
      rows.add(
          List.of("minibatches", String.format(Locale.ROOT, "%,d", result.get().minibatches())));
      rows.add(List.of("result", Printable.of(result.get().text())));
      rows.add(List.of("weights", RunFile.WINNER_WEIGHTS.in(run).toString()));
    } else {
      rows.add(List.of("state", LockFile.isLocked(run) ? "running" : "unfinished"));
      rows.add(List.of("to continue after a stop", SuggestedCommand.of("resume", run.toString())));
    }
    return TextTable.lines(rows);
  }

  static Optional<SupernetResult> result(Path run) throws CommandException {
    try {
      return SupernetResult.read(run);
    } catch (IOException e) {
      throw new CommandException(ExitCode.UNREADABLE_RUN, e);
    }
  }
}
