package org.actornas.languagemodel.recipe.retrain;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.training.Choice;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.Selection;
import org.actornas.runs.plan.Variant;
import org.actornas.runs.plan.Variants;

/**
 * The depths, sizes and settings that the finals try. Each variant departs from the usual model in
 * one way, so that few finalists say much.
 */
record CellVariants(Contest contest, Cells cells, TrainingSettings usual, int vocabulary) {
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
   * Returns the variants that keep the bound; only the usual one if the contest has no choices.
   *
   * @param decisions gives the number of a finalist's decisions for that of its nodes
   */
  List<Variant> all(IntUnaryOperator decisions) {
    List<Variant> all = new ArrayList<>();
    for (Departure one : contest.choices().isEmpty() ? List.of(USUAL) : DEPARTURES) {
      Map<String, Double> values = values(one);
      int nodes = decides(Choice.NODES) ? Math.min(one.nodes, cells.nodes()) : cells.nodes();
      while (nodes > contest.fewestNodes() && !fits(usual.with(values), nodes)) {
        nodes--;
      }
      if (fits(usual.with(values), nodes)) {
        all.add(
            new Variant(all.size(), decisions.applyAsInt(nodes), Report.NamedNumber.all(values)));
      }
    }
    return all;
  }

  /** Adds the time that finalists take; see {@link Contest#variants}. */
  Variants priced(List<Variant> all, double sharedWork, double closing, Selection selection) {
    long tokens = usual.sizes().tokens();
    return new Variants(
        all,
        shape(usual, contest.fewestNodes()).parameters() * tokens / sharedWork,
        closing,
        selection);
  }

  private Map<String, Double> values(Departure one) {
    Map<String, Double> values = new LinkedHashMap<>();
    if (decides(Choice.EMBEDDING_SIZE) && usual.sizing().givenHidden().isEmpty()) {
      values.put(
          Choice.EMBEDDING_SIZE.key(),
          Math.rint(one.embedding * usual.sizing().embeddingFor(vocabulary)));
    }
    values.put(
        Choice.LEARNING_RATE.key(),
        Choice.LEARNING_RATE
            .at(usual.descent().learningRate() * (decides(Choice.LEARNING_RATE) ? one.rate : 1))
            .value());
    if (decides(Choice.DROPOUT)) {
      double rate = usual.regularization().dropouts().output();
      values.put(Choice.DROPOUT.key(), Choice.DROPOUT.at(rate + one.dropout * (1 - rate)).value());
    }
    return values;
  }

  private boolean decides(Choice choice) {
    return contest.choices().contains(choice);
  }

  private boolean fits(TrainingSettings settings, int nodes) {
    return settings.sizing().allows(shape(settings, nodes));
  }

  private CellShape shape(TrainingSettings settings, int nodes) {
    return settings.shape(RecurrentCell.of(new int[2 * nodes - 1]), cells.nodeForm(), vocabulary);
  }
}
