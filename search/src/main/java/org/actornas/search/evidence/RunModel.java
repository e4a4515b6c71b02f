package org.actornas.search.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.TrainedResult;
import org.actornas.languagemodel.export.TrainingResult;
import org.actornas.programs.supernet.SupernetResult;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.UnreadableRunException;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ProblemKind;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.LifeCycle;

/**
 * The trained model of a run, whether a search or {@code nas train} has made it.
 *
 * @param value its validation value; NaN until a training has ended
 * @param result empty until then, and for a user's supernet
 */
public record RunModel(
    SearchConfig settings, Objectives objectives, double value, Optional<TrainingResult> result) {

  public static RunModel read(Path run) throws UnreadableRunException {
    try {
      RunFile.requireOnlyFiles(run);
      SearchConfig settings = LifeCycle.stored(run).settings();
      if (settings.evaluation().kind().reads(ProblemKind.Keys.SUPERNET)) {
        Objectives own = settings.problem().objectives();
        Map<String, Double> numbers =
            SupernetResult.read(run).map(SupernetResult::numbers).orElse(Map.of());
        return new RunModel(
            settings, own, numbers.getOrDefault(own.main().name(), Double.NaN), Optional.empty());
      }
      Optional<TrainingResult> result = TrainedResult.whole(run);
      return new RunModel(
          settings,
          Objectives.PERPLEXITY,
          result.map(TrainingResult::validPerplexity).orElse(Double.NaN),
          result);
    } catch (IOException | InvalidConfigException | SearchFailedException e) {
      throw new UnreadableRunException(run, String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Whether a run trains one given model, in place of a search. A list of runs asks this, so it
   * looks at one line.
   */
  public static boolean hasBase(Path run) {
    return sets(run, "base-architecture");
  }

  /** Whether such a run begins at trained weights. */
  public static boolean isFurther(Path run) {
    return sets(run, "base");
  }

  private static boolean sets(Path run, String key) {
    Path config = RunFile.CONFIG.in(run);
    try {
      return Files.isRegularFile(config, LinkOption.NOFOLLOW_LINKS)
          && Files.readString(config)
              .lines()
              .anyMatch(line -> line.startsWith("    " + key + " = ") && !line.endsWith("\"\""));
    } catch (IOException e) {
      return false; // reading the run reports the cause
    }
  }

  /** The name of the text; empty if there is none. */
  public String text() {
    return settings
        .text()
        .map(text -> String.valueOf(Path.of(text.path()).getFileName()))
        .orElse("");
  }

  public long seed() {
    return settings.run().seed();
  }

  /** The passes over the text; 0 until a training has ended. */
  public int epochs() {
    return result.map(TrainingResult::epochs).orElse(0);
  }

  public int epochsPlanned() {
    return settings
        .text()
        .map(any -> Math.max(epochs(), settings.training().limits().maxEpochs()))
        .orElse(0);
  }
}
