package org.actornas.search.recorder;

import java.awt.image.BufferedImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.Metric;
import org.actornas.runs.results.ShownObjectives;
import org.actornas.runs.results.TrainingPoint;
import org.actornas.strategies.policy.SampledDecisions;

/** Writes the curves and the distributions that TensorBoard shows for a run. */
final class Curves {
  private final SearchSpace space;
  private final Objectives objectives;
  private final EventFile events;
  private final Function<Architecture, Optional<BufferedImage>> drawing;
  private final List<Trial> cellsOfEpoch = new ArrayList<>();

  /** The values of the final candidates. One that was sampled several times counts once. */
  private final Map<Architecture, Double> candidates = new LinkedHashMap<>();

  /**
   * @param drawing a function that draws a cell, or returns empty if drawing is unavailable
   * @param recorded the cells that an earlier process evaluated after the last completed epoch
   */
  Curves(
      SearchSpace space,
      Objectives objectives,
      EventFile events,
      Function<Architecture, Optional<BufferedImage>> drawing,
      List<Trial> recorded) {
    this.space = space;
    this.objectives = objectives;
    this.events = events;
    this.drawing = drawing;
    recorded.forEach(this::add);
  }

  private void add(Trial line) {
    if (line.stage() == Phase.DERIVATION) {
      candidates.put(line.architecture(), objectives.of(line));
    } else {
      cellsOfEpoch.add(line);
    }
  }

  /** Records the cells of one task, unless they have weights of their own. */
  void evaluated(List<Trial> lines) {
    if (lines.isEmpty() || lines.get(0).stage().hasOwnWeights()) {
      return;
    }
    lines.forEach(this::add);
    Trial first = lines.get(0);
    if (first.stage() == Phase.DERIVATION) {
      return;
    }
    Map<String, Double> values = new LinkedHashMap<>();
    List<Trial> finite = lines.stream().filter(objectives::succeeded).toList();
    Objectives shown = ShownObjectives.of(objectives, lines);
    for (Objective one : shown.all()) {
      values.put(
          "controller/" + Metric.nameInKeys(one), mean(finite, trial -> one.of(trial.result())));
    }
    values.put(
        "controller/reward",
        mean(lines.stream().filter(one -> !one.result().hasFailed()).toList(), Trial::reward));
    values.put("controller/entropy", mean(lines, each -> each.origin().entropy()));
    events.scalars(first.step(), values);
  }

  /** Records the metrics of an epoch and the distribution of its values. */
  void epoch(EpochSummary ended) {
    EpochSummary epoch = ended.shown();
    Map<String, Double> values = new LinkedHashMap<>();
    for (Metric metric : Metric.values()) {
      String curve = metric.curve(epoch.objectives());
      if (!curve.isEmpty()) {
        values.put(curve, metric.of(epoch).doubleValue());
      }
    }
    events.scalars(epoch.epoch(), values);
    if (!cellsOfEpoch.isEmpty()) {
      cells(epoch.epoch());
      cellsOfEpoch.clear();
    }
    candidates.clear(); // extending a finished search outdates its candidates
  }

  /**
   * Records a histogram of the epoch's results, the entropy of each decision, and the best cell.
   */
  private void cells(int epoch) {
    events.histogram(
        epoch, "epoch/" + plural(), cellsOfEpoch.stream().mapToDouble(objectives::of).toArray());
    List<Double> entropies = SampledDecisions.of(space, cellsOfEpoch).entropies();
    Map<String, Double> decisions = new LinkedHashMap<>();
    for (int step = 0; step < entropies.size(); step++) {
      decisions.put("entropy/" + space.label(step), entropies.get(step));
    }
    events.scalars(epoch, decisions);
    Trial best = Collections.min(cellsOfEpoch, objectives.bestFirst());
    Objective objective = ShownObjectives.of(objectives, cellsOfEpoch).main();
    String result =
        objective.name().replaceAll("[\\\\`*<\\[]", "\\\\$0")
            + " "
            + objective.text(objective.of(best.result()));
    if (objective.ofPaper()) {
      String cell = best.architecture().text();
      events.text(epoch, "epoch/best_cell", "`%s`, %s on one minibatch".formatted(cell, result));
    } else {
      // TensorBoard shows Markdown, in which a backtick would end the code
      String choices = space.json(best.architecture()).replace("`", "\\u0060");
      events.text(epoch, "epoch/best_architecture", "`%s`, %s".formatted(choices, result));
    }
    drawing
        .apply(best.architecture())
        .ifPresent(picture -> events.image(epoch, "epoch/best_cell_picture", picture));
  }

  /** Records a point of a model's training, by its minibatches. */
  void training(TrainingPoint point) {
    String group = "training-" + point.finalist() + "/";
    Map<String, Double> values = new LinkedHashMap<>();
    values.put(group + "loss", point.loss());
    values.put(group + "learning_rate", point.learningRate());
    values.put(group + "tokens_per_second", point.tokensPerSecond());
    values.put(group + "minibatches_per_second", point.minibatchesPerSecond());
    values.put(group + "valid_" + Metric.nameInKeys(objectives.main()), point.validation());
    values.values().removeIf(value -> value.isNaN());
    events.scalars(point.minibatches(), values);
  }

  /** Records how the values of the candidates are distributed. */
  void end() {
    events.histogram(
        0,
        "derivation/" + plural(),
        candidates.values().stream().mapToDouble(Double::doubleValue).toArray());
  }

  /** The name of the objective in the plural. */
  private String plural() {
    return objectives.main().name().replaceFirst("y$", "ie").replaceFirst("s$", "se") + "s";
  }

  private static double mean(List<Trial> lines, ToDoubleFunction<Trial> value) {
    return lines.stream().mapToDouble(value).average().orElse(Double.NaN);
  }
}
