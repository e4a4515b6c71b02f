package org.actornas.benchmarks.ranking;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.SequentialSearch;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.search.problem.SearchParts;
import org.actornas.tensorflow.Device;
import org.actornas.worker.engine.Engine;
import org.hipparchus.stat.correlation.KendallsCorrelation;

/**
 * Measures how well a cheap method ranks the cells of the {@link GroundTruth}, by Kendall's tau.
 */
public final class RankingProcess {

  private static final int EPOCHS = 8;
  private static final int MINIBATCHES = EPOCHS * 300;
  private static final int SCORED = 20;

  /** A way to rank cells. All but the last share weights. */
  public enum Variant {
    /** The policy samples the cells that train the weights. */
    POLICY,
    /** The first half of the training has random cells. */
    UNIFORM_FIRST,
    UNIFORM,
    /** As {@link #UNIFORM}, with {@code model.normalization = layer}. */
    LAYER_NORMALIZATION,
    BATCH_NORMALIZATION,
    /** As {@link #UNIFORM}, and the learning rate ends at 0.16 instead of 3.8. */
    LOW_FINAL_RATE,
    /** As {@link #LOW_FINAL_RATE}, and each edge has a matrix for each activation. */
    WEIGHTS_PER_ACTIVATION,
    /** The beginnings of the ground truth's own learning curves. */
    FROM_SCRATCH
  }

  private RankingProcess() {}

  public static List<Result> measure(Variant variant) throws IOException {
    List<GroundTruth.Training> all = GroundTruth.read();
    List<GroundTruth.Training> truth = all.stream().filter(one -> one.seed() == 1).toList();
    if (variant != Variant.FROM_SCRATCH) {
      Map<Architecture, Double> shared = scores(variant);
      String name = variant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
      return List.of(
          row(name, MINIBATCHES, truth, one -> Objects.requireNonNull(shared.get(one.cell()))));
    }
    List<Result> rows = new ArrayList<>();
    for (int points : List.of(2, 4, 8, 16, 32)) {
      int each = points * GroundTruth.POINT;
      rows.add(
          row(
              each + " minibatches from scratch",
              each * truth.size(),
              truth,
              one ->
                  one.curve().subList(points / 2, points).stream()
                      .mapToDouble(loss -> loss)
                      .sum()));
    }
    List<GroundTruth.Training> again = all.stream().filter(one -> one.seed() == 2).toList();
    rows.add(
        row(
            "another seed, %d cells".formatted(again.size()),
            Double.NaN,
            again,
            one ->
                truth.stream()
                    .filter(first -> first.cell().equals(one.cell()))
                    .findFirst()
                    .orElseThrow()
                    .perplexity()));
    return rows;
  }

  /** Trains shared weights, and returns the perplexity of each cell with them. */
  static Map<Architecture, Double> scores(Variant variant) throws IOException {
    ProductSettings settings =
        ProductSettings.preset("demo")
            .plain()
            .with("search.epochs", EPOCHS)
            .with("search.shared-minibatches", MINIBATCHES / EPOCHS)
            .with("search.final-samples", 1)
            .with("search.controller-steps", 200)
            .with(
                "search.learning-rate.decay",
                variant.compareTo(Variant.LOW_FINAL_RATE) >= 0 ? 0.5 : 0.85)
            .with(
                "model.normalization",
                switch (variant) {
                  case LAYER_NORMALIZATION -> "layer";
                  case BATCH_NORMALIZATION -> "batch";
                  default -> "none";
                });
    if (variant.compareTo(Variant.UNIFORM) >= 0) {
      settings = settings.with("run.strategy", "random").with("search.controller-steps", 1);
    }
    SearchParts parts = ProductSettings.parts(settings.resolve());
    try (Engine model = parts.engine(Device.CPU, new AtomicLong())) {
      Engine engine =
          new RankingEngine(
              parts,
              model,
              variant == Variant.UNIFORM_FIRST ? MINIBATCHES / 2 : 0,
              variant == Variant.WEIGHTS_PER_ACTIVATION);
      var unused = new SequentialSearch(parts).run(engine);
      Map<Architecture, Double> scores = new LinkedHashMap<>();
      GroundTruth.cells()
          .forEach(cell -> scores.put(cell, CellTable.perplexity(engine, cell, SCORED)));
      return scores;
    }
  }

  private static Result row(
      String method,
      double minibatches,
      List<GroundTruth.Training> truth,
      ToDoubleFunction<GroundTruth.Training> score) {
    return Result.of("Ranking, compared with training from scratch", method)
        .with("minibatches in all", minibatches)
        .with(
            "Kendall's tau",
            new KendallsCorrelation()
                .correlation(
                    truth.stream().mapToDouble(GroundTruth.Training::perplexity).toArray(),
                    truth.stream().mapToDouble(score).toArray()));
  }
}
