package org.actornas.runs;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.json.JsonText;
import org.actornas.runs.results.TrainingPoint;

/** The points of {@code training.jsonl}, in the order of their arrival. */
public record TrainingFile(List<TrainingPoint> points) {

  /**
   * Reads the file of a run. No result depends on it, so it may be missing or have damaged lines.
   */
  public static TrainingFile read(Path run) throws IOException {
    Path file = RunFile.TRAINING_CURVE.in(run);
    return new TrainingFile(
        Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
            ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                .lines()
                .map(TrainingFile::parse)
                .flatMap(Optional::stream)
                .toList()
            : List.of());
  }

  private static Optional<TrainingPoint> parse(String line) {
    try {
      return Optional.of(JsonText.read(line, TrainingPoint.class));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  /** The newest steps of a model other than a yardstick. */
  public Optional<TrainingPoint> latest() {
    return points.stream()
        .filter(one -> !one.endsLease() && !one.belongsToYardstick())
        .reduce((earlier, later) -> later);
  }

  /**
   * The points with a loss, by model. Repeated steps replace the lost ones, and the final stage of
   * an extended search replaces the finished one.
   */
  public Map<String, List<TrainingPoint>> losses() {
    Map<String, NavigableMap<Long, TrainingPoint>> curves = new LinkedHashMap<>();
    boolean hasWinner = false;
    for (TrainingPoint point : points) {
      if (!point.belongsToYardstick()) {
        NavigableMap<Long, TrainingPoint> known = curves.get(point.finalist());
        if (hasWinner && (known == null || point.minibatches() < known.lastKey())) {
          curves.clear();
        }
        hasWinner = Double.isFinite(point.validation()) && point.minibatches() == point.total();
      }
      if (Double.isFinite(point.loss())) {
        NavigableMap<Long, TrainingPoint> curve =
            curves.computeIfAbsent(point.finalist(), any -> new TreeMap<>());
        curve.tailMap(point.minibatches()).clear();
        curve.put(point.minibatches(), point);
      }
    }
    Map<String, List<TrainingPoint>> losses = new LinkedHashMap<>();
    curves.forEach((name, curve) -> losses.put(name, List.copyOf(curve.values())));
    return losses;
  }

  /**
   * Returns the latest trial of each model that has not diverged since. A trial does not say which
   * variant of a candidate it is of, so this file tells them apart if it can.
   *
   * @param trials the history of one final stage
   */
  public List<Trial> latestOfEach(List<Trial> trials, Objectives objectives) {
    Map<String, Trial> byValue = new HashMap<>();
    Map<String, Trial> byCandidate = new LinkedHashMap<>();
    for (Trial trial : trials) {
      byValue.put(trial.step() + " " + objectives.of(trial), trial);
      byCandidate.put(trial.step() + " " + trial.architecture().text(), trial);
    }
    Map<String, Trial> byName = new LinkedHashMap<>();
    for (TrainingPoint point : points.stream().filter(TrainingPoint::endsLease).toList()) {
      Trial trial = byValue.get(point.finalist().split("\\.", -1)[0] + " " + point.validation());
      if (Double.isNaN(point.validation())) {
        byName.remove(point.finalist());
      } else if (trial != null) {
        byName.put(point.finalist(), trial);
      }
    }
    return (byName.isEmpty() ? byCandidate : byName)
        .values().stream().filter(objectives::succeeded).toList();
  }
}
