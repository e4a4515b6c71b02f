package org.actornas.checkpoint;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The files and folders of a run. docs/files.md describes their content. */
public enum RunFile {
  CONFIG("config.conf"),
  /** The settings that repeat a search which divided a budget of time. */
  PLAN("plan.conf"),
  /** The lists and the searches of a study. Only the folder of a study has it. */
  STUDY("study.json"),
  /** The hashes of the user's code, data and model. */
  INPUTS("inputs.json"),
  CORPUS("corpus.json"),
  /** A checksum for each file of the text. */
  TEXT_FILES("text-files.json"),
  /** The tokens and the weights of the model from which a training on another text began. */
  BASE("base"),
  FACTS("run.json"),
  HISTORY("history.jsonl"),
  EPOCHS("epochs.csv"),
  /** The learning curves of the models that train after the epochs. */
  TRAINING_CURVE("training.jsonl"),
  FRONT("pareto.csv"),
  /** Exists only while the search runs. */
  PROGRESS("progress.json"),
  /** The trials that workers keep running for the next leader. */
  CLAIMS("claims.json"),
  CURVES("tensorboard"),
  LOGS("logs"),
  /** What a Python strategy has printed. */
  STRATEGY_OUTPUT("strategy"),
  /** The snapshots of the user's code. Only the runs of a cluster have them. */
  CODE("code"),
  /** The text that was submitted with the search. Only the runs of a cluster have it. */
  TEXT("text"),
  /**
   * The snapshots of the files that evaluation.data names. Only the runs of a cluster have them.
   */
  DATA("data"),
  /** The working folders of the programs that evaluate architectures. */
  EVALUATIONS("evaluations"),
  /** The state of the search in the queue. Only the runs of a cluster have it. */
  CLUSTER_SEARCH("search.json"),
  LOCK(".lock"),
  LEADERS("leader"),
  CHECKPOINTS("checkpoints"),
  POLICY(CHECKPOINTS + "/policy.json"),
  TRAINING_CHECKPOINTS(CHECKPOINTS + "/from-scratch"),
  /** The checkpoint at the end of the winner's training in the finals. */
  WINNER_CHECKPOINT(CHECKPOINTS + "/finals"),
  /** The run in which {@code nas train} trains the model of a run that has none. */
  TRAINING("training"),
  /** The model of a search whose training is unfinished. The command that needs it exports it. */
  LATEST("latest"),
  BEST("best"),
  FINALS_RESULT(BEST + "/finals.json"),
  YARDSTICK(BEST + "/yardstick"),
  SAMPLES(BEST + "/samples.txt"),
  BEST_ARCHITECTURE(BEST + "/architecture.json"),
  BEST_SVG(BEST + "/cell.svg"),
  BEST_DOT(BEST + "/cell.dot"),
  /** The trained weights of the winner, in a search of a user's supernet. */
  WINNER_WEIGHTS(BEST + "/weights.safetensors"),
  TRAINING_RESULT(BEST + "/result.json");

  private final String path;

  RunFile(String path) {
    this.path = path;
  }

  /** The path in the folder of a run. */
  public Path in(Path run) {
    return run.resolve(path);
  }

  /**
   * Checks that the folder of a run has no links or special files. The folder {@link #EVALUATIONS}
   * is exempt, because the user's programs write to it.
   */
  public static void requireOnlyFiles(Path run) throws IOException {
    Path folder = run.toRealPath();
    Disk.requireOnlyFiles(folder, EVALUATIONS.in(folder));
  }

  /**
   * The folder in which a program evaluated the architecture of a controller step. If the step has
   * several architectures, each of them has its own folder inside this one.
   */
  public static Path evaluation(Path run, long step) {
    return EVALUATIONS.in(run).resolve(Long.toString(step));
  }

  /**
   * The folder that holds copies of remote workers' {@linkplain #evaluation evaluation folders}.
   * The name of a copy begins with the number of the controller step. The saved states of finalists
   * are there too.
   */
  public static Path copies(Path run) {
    return EVALUATIONS.in(run).resolve("copies");
  }

  /** The folder of a further model along the front. The one in {@link #BEST} is number 1. */
  public static String frontModel(int number) {
    return BEST + "/front-" + number;
  }

  /** Returns whether a run has a checkpoint folder. Without one, the search cannot be resumed. */
  public static boolean hasCheckpoints(Path run) {
    return Files.isDirectory(CHECKPOINTS.in(run));
  }

  /** The last part of the path. */
  public String fileName() {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** The path relative to the folder of a run. */
  @Override
  public String toString() {
    return path;
  }

  /** Whether a folder has the files of a run, and not just a user's own config.conf. */
  public static boolean areIn(Path folder) {
    return Files.exists(CONFIG.in(folder))
        && Stream.of(HISTORY, LOCK, BEST).anyMatch(file -> Files.exists(file.in(folder)));
  }
}
