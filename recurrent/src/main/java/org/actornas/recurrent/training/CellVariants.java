package org.actornas.recurrent.training;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.work.Report;
import org.actornas.recurrent.form.Cells;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.scratch.Choice;
import org.actornas.recurrent.scratch.ScratchSettings;
import org.actornas.recurrent.scratch.model.CellShape;
import org.actornas.runs.plan.Lineup;
import org.actornas.runs.plan.Variant;
import org.actornas.runs.plan.Variants;

/**
 * The depths, sizes and settings that the finals try. Each variant departs from the usual model in
 * one way, so that few finalists say much. With parts, the controller has decided the depth.
 */
public record CellVariants(CellTrainee.Recipe recipe, Cells cells, int vocabulary) {
  /**
   * @param embedding a factor on the usual embedding size
   * @param rate a factor on the learning rate
   * @param dropout the share of the kept values that is dropped too
   */
  private record Departure(int nodes, double embedding, double rate, double dropout) {}

  private static final Departure USUAL = new Departure(2, 1, 1, 0);

  /** The most promising first. A repeated row gets the next best wiring. */
  private static final List<Departure> DEPARTURES =
      List.of(
          USUAL,
          USUAL,
          new Departure(3, 1, 1, 0),
          new Departure(2, 1, 1.5, 0),
          USUAL,
          USUAL,
          new Departure(2, 0.85, 1, 0),
          new Departure(2, 1, 1, 0.1),
          USUAL,
          USUAL,
          new Departure(RecurrentCell.MAX_NODES, 1, 1, 0),
          new Departure(2, 1, 0.6, 0),
          new Departure(2, 1.2, 1, 0),
          new Departure(1, 1, 1, 0));

  /**
   * Returns the variants that keep the bound.
   *
   * @param sharedWork the weights of a cell in shared training, times the tokens of its minibatch
   * @param tested the tokens that a trained model reads in its last tests, at twice the speed of
   *     training
   */
  public Variants all(double sharedWork, double tested, PartsCost cost) {
    ScratchSettings settings = recipe.settings();
    List<Variant> all = new ArrayList<>();
    List<Departure> least = cells.hasParts() ? List.of(USUAL) : List.of();
    for (Departure one : recipe.choices().isEmpty() ? least : DEPARTURES) {
      Map<String, Double> values = values(one);
      int nodes = decides(Choice.NODES) ? Math.min(one.nodes, cells.nodes()) : cells.nodes();
      while (nodes > fewestNodes() && !fits(settings.with(values), nodes)) {
        nodes--;
      }
      if (fits(settings.with(values), nodes)) {
        all.add(
            new Variant(
                all.size(),
                cells.hasParts() ? cells.space().size() : 2 * nodes - 1,
                Report.NamedNumber.all(values)));
      }
    }
    return new Variants(
        all,
        shape(settings, fewestNodes()).parameters() * settings.sizes().tokens() / sharedWork,
        tested / 2 / settings.sizes().tokens(),
        cells.hasParts()
            ? new PartsLineup(cells, cost, recipe.fillsBound() && settings.sizes().hidden() == 0)
            : Lineup.RANKED);
  }

  /** The fewest nodes that a finalist may have. */
  public int fewestNodes() {
    return cells.hasParts() || decides(Choice.NODES) ? 1 : cells.nodes();
  }

  private Map<String, Double> values(Departure one) {
    ScratchSettings usual = recipe.settings();
    Map<String, Double> values = new LinkedHashMap<>();
    if (decides(Choice.EMBEDDING_SIZE) && usual.sizes().hidden() == 0) {
      values.put(
          Choice.EMBEDDING_SIZE.key(),
          Math.rint(one.embedding * usual.sizes().embeddingFor(vocabulary)));
    }
    values.put(
        Choice.LEARNING_RATE.key(),
        rounded(usual.descent().learningRate() * (decides(Choice.LEARNING_RATE) ? one.rate : 1)));
    if (decides(Choice.DROPOUT)) {
      double rate = usual.regularization().dropouts().output();
      values.put(Choice.DROPOUT.key(), rounded(rate + one.dropout * (1 - rate)));
    }
    return values;
  }

  /** Removes the digits that a float gains as a double. */
  private static double rounded(double value) {
    return new BigDecimal(value).round(new MathContext(6)).doubleValue();
  }

  private boolean decides(Choice choice) {
    return recipe.choices().contains(choice);
  }

  private boolean fits(ScratchSettings settings, int nodes) {
    int bound = settings.sizes().parameters();
    return bound == 0 || shape(settings, nodes).parameters() <= bound;
  }

  private CellShape shape(ScratchSettings settings, int nodes) {
    return settings.shape(RecurrentCell.of(new int[2 * nodes - 1]), cells.nodeForm(), vocabulary);
  }
}
