package org.actornas.controller.recorder;

import java.awt.image.BufferedImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.actornas.controller.search.EpochSummary;
import org.actornas.controller.search.Metric;
import org.actornas.controller.search.SampledDecisions;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.status.NumberText;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;

/** Writes the curves and the distributions that TensorBoard shows for a run. */
final class Curves {
  private final SearchSpace space;
  private final EventFile events;
  private final Function<Architecture, Optional<BufferedImage>> drawing;
  private final List<Trial> cellsOfEpoch = new ArrayList<>();

  /**
   * The perplexities of the final candidates. A candidate that was sampled several times counts
   * once.
   */
  private final Map<Architecture, Double> perplexitiesOfCandidates = new LinkedHashMap<>();

  /**
   * @param drawing a function that draws a cell, or returns empty if drawing is unavailable
   * @param recorded the cells that an earlier process evaluated after the last completed epoch
   */
  Curves(
      SearchSpace space,
      EventFile events,
      Function<Architecture, Optional<BufferedImage>> drawing,
      List<Trial> recorded) {
    this.space = space;
    this.events = events;
    this.drawing = drawing;
    recorded.forEach(this::add);
  }

  private void add(Trial line) {
    if (line.stage() == Phase.DERIVATION) {
      perplexitiesOfCandidates.put(line.architecture(), line.perplexity());
    } else {
      cellsOfEpoch.add(line);
    }
  }

  /** Records the cells of one task, unless they were trained from scratch. */
  void evaluated(List<Trial> lines) {
    if (lines.isEmpty() || lines.get(0).stage() == Phase.RETRAINING) {
      return;
    }
    lines.forEach(this::add);
    Trial first = lines.get(0);
    if (first.stage() == Phase.DERIVATION) {
      return;
    }
    Map<String, Double> values = new LinkedHashMap<>();
    List<Trial> finite = lines.stream().filter(line -> Double.isFinite(line.perplexity())).toList();
    values.put("controller/perplexity", mean(finite, Trial::perplexity));
    values.put("controller/reward", mean(lines, Trial::reward));
    values.put("controller/entropy", mean(lines, each -> each.origin().entropy()));
    events.scalars(first.step(), values);
  }

  /** Records the metrics of an epoch and the distribution of its perplexities. */
  void epoch(EpochSummary epoch) {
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
    perplexitiesOfCandidates.clear(); // extending a finished search outdates its candidates
  }

  /**
   * Records a histogram of the epoch's results, the entropy of each decision, and the best cell.
   */
  private void cells(int epoch) {
    boolean byProgram = cellsOfEpoch.get(0).report().isPresent();
    events.histogram(
        epoch,
        byProgram ? "epoch/rewards" : "epoch/perplexities",
        cellsOfEpoch.stream()
            .mapToDouble(line -> byProgram ? line.reward() : line.perplexity())
            .toArray());
    List<Double> entropies = SampledDecisions.of(space, cellsOfEpoch).entropies();
    Map<String, Double> decisions = new LinkedHashMap<>();
    for (int step = 0; step < entropies.size(); step++) {
      decisions.put("entropy/" + space.label(step), entropies.get(step));
    }
    events.scalars(epoch, decisions);
    Trial best = Collections.min(cellsOfEpoch, Trial.BEST_FIRST);
    events.text(
        epoch,
        byProgram ? "epoch/best_architecture" : "epoch/best_cell",
        byProgram
            ? "`%s`, reward %s"
                .formatted(
                    // TensorBoard shows Markdown, in which a backtick would end the code
                    space.json(best.architecture()).replace("`", "\\u0060"),
                    NumberText.fourDigits(best.reward()))
            : "`%s`, perplexity %s on one minibatch"
                .formatted(best.architecture().text(), NumberText.perplexity(best.perplexity())));
    drawing
        .apply(best.architecture())
        .ifPresent(picture -> events.image(epoch, "epoch/best_cell_picture", picture));
  }

  /** Records how the perplexities of the candidates are distributed. */
  void end() {
    events.histogram(
        0,
        "derivation/perplexities",
        perplexitiesOfCandidates.values().stream().mapToDouble(Double::doubleValue).toArray());
  }

  private static double mean(List<Trial> lines, ToDoubleFunction<Trial> value) {
    return lines.stream().mapToDouble(value).average().orElse(Double.NaN);
  }
}
