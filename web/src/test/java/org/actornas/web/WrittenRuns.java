package org.actornas.web;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** Writes runs with a given history, as an earlier release has left them. */
public final class WrittenRuns {
  private static final String EPOCHS =
      "epoch,learning_rate,train_perplexity,minibatches,dropped_minibatches,evaluations,"
          + "mean_perplexity,best_perplexity,worst_perplexity,mean_reward,baseline,mean_entropy,"
          + "policy_loss,reconstruction_loss,dropped_updates,buffer_size,policy_version,stale_steps,"
          + "mean_staleness,mean_importance_weight,seconds,time,infinite_evaluations,best_reward,"
          + "failed_evaluations\n"
          + "1,,,0,0,1,,,,1,1,1,,,0,0,1,0,0,1,1,2026-01-01T00:00:00Z,0,99,0\n";

  private WrittenRuns() {}

  /**
   * Writes a run by a program. Its one epoch claims a best reward of 99.
   *
   * @param trials each with its decisions and its reward, such as {@code 0,1 0.5} or {@code 0,1 0.5
   *     stopped}
   */
  public static Path byProgram(Path run, String decisions, List<String> trials) throws IOException {
    return write(
        run,
        "nas.evaluation { kind = command, command = [\"true\"] }\nnas.search-space.decisions = "
            + decisions,
        lines(trials));
  }

  /**
   * Writes a run that trained cells of two nodes from scratch. Its trials are those of a program.
   */
  static Path fromScratch(Path run, List<String> trials) throws IOException {
    return write(run, "nas { evaluation.kind = scratch, search-space.nodes = 2 }", lines(trials));
  }

  private static List<String> lines(List<String> trials) {
    return IntStream.range(0, trials.size()).mapToObj(i -> trial(i, trials.get(i))).toList();
  }

  private static String trial(int step, String trial) {
    String[] parts = trial.split(" ", -1);
    return """
        {"stage":"controller","epoch":1,"step":%d,"decisions":[%s],"reward":%s,"numbers":{},\
        "entropy":1,"worker":"w","policy_version":0,"time":"","stopped":%b}"""
        .formatted(step, parts[0], parts[1].replace("failed", "\"NaN\""), parts.length > 2);
  }

  /**
   * Writes a search for cells of two nodes, with one finished epoch.
   *
   * @param cells each with its stage, its epoch and its perplexity: {@code controller 1 50}
   */
  static Path ofCells(Path run, List<String> cells) throws IOException {
    return write(
        run,
        "nas.search-space.nodes = 2",
        cells.stream()
            .map(
                cell ->
                    """
                    {"stage":"%s","epoch":%s,"step":0,"decisions":[0,0,1],"perplexity":%s,"reward":1,\
                    "entropy":1,"worker":"w","policy_version":0,"weights_version":0,"time":""}"""
                        .formatted((Object[]) cell.split(" ", -1)))
            .toList());
  }

  static Path write(Path run, String config, List<String> history) throws IOException {
    Files.createDirectories(run);
    Files.writeString(run.resolve("config.conf"), config);
    Files.writeString(run.resolve("epochs.csv"), EPOCHS);
    Files.write(run.resolve("history.jsonl"), history);
    return run;
  }
}
