package org.actornas.programs.supernet;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.TrainingFacts;
import org.actornas.transfer.FolderShelf;
import org.jspecify.annotations.Nullable;

/** The weights that had the best validation of one training. */
final class BestWeights {
  private static final String VALIDATION = "best.json";
  static final String BLOCKS = "best.bin";
  private static final JsonMapper JSON = new JsonMapper();

  // A model overfits if it has trained for some passes and several times as long as its best
  // weights, while its training loss has fallen by this share. On a plateau, that loss stays.
  private static final int PASSES = 20;
  private static final int PATIENCE = 4;
  private static final double FALL = 0.2;

  /** A model memorizes if it stalls at a validation loss of this many times its training loss. */
  private static final double GAP = 1.5;

  /** Earlier weights replace the last ones only if they lead by this many standard errors. */
  private static final double ERRORS = 2;

  /**
   * The best validation.
   *
   * @param laterLoss the training loss before the next validation; NaN until then
   * @param memorizes whether any validation so far has shown that
   * @param batches the main objective on each batch; empty if the program does not give it
   */
  record Validation(
      long minibatches, Report report, double laterLoss, boolean memorizes, List<Double> batches) {}

  /** A validation in best.json. */
  record Saved(
      long minibatches,
      Answer report,
      double laterLoss,
      boolean memorizes,
      @JsonSetter(nulls = Nulls.AS_EMPTY) List<Double> batches) {
    static Saved of(Validation best) {
      Report report = best.report;
      Answer answer =
          new Answer(
              report.reward(), report.numbers(), report.failure(), report.facts().orElse(null));
      return new Saved(best.minibatches, answer, best.laterLoss, best.memorizes, best.batches);
    }

    Validation validation() {
      return new Validation(minibatches, report.report(), laterLoss, memorizes, batches);
    }
  }

  /** The part of a report that a validation fills. Its facts may also stand among its numbers. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Answer(
      double reward,
      List<Report.NamedNumber> numbers,
      String failure,
      @Nullable TrainingFacts facts) {
    Report report() {
      Report plain = new Report(reward, numbers, failure).withFactsApart();
      return facts == null ? plain : plain.with(facts);
    }
  }

  private final Objectives objectives;
  private Validation best =
      new Validation(0, Report.failed("no validation"), Double.NaN, false, List.of());
  private Map<BlockName, float[]> blocks = Map.of();
  private long latest;
  private double latestLoss;

  BestWeights(Objectives objectives) {
    this.objectives = objectives;
  }

  /**
   * Keeps validated weights, unless the earlier ones beat them.
   *
   * @param loss the recent training loss
   * @param isLast whether the training ends with them. Then they stay unless the lead of the
   *     earlier ones exceeds its error
   * @param current is called only if they are kept. Their arrays must not change
   */
  void offer(
      long minibatches,
      ProgramModel.Measured measured,
      double loss,
      boolean isLast,
      Supplier<Map<BlockName, float[]>> current) {
    latest = minibatches;
    latestLoss = loss;
    Report report = measured.report();
    boolean isBeaten =
        objectives.keepsEarlier(best.report, report) && !(isLast && isWithinNoise(measured));
    if (!report.hasFailed() && !isBeaten) {
      best = new Validation(minibatches, report, Double.NaN, best.memorizes, measured.batches());
      keep(current.get());
    } else {
      best =
          new Validation(
              best.minibatches,
              best.report,
              Double.isNaN(best.laterLoss) ? loss : best.laterLoss,
              best.memorizes || (loss >= 0 && report.number("loss") > GAP * loss),
              best.batches);
    }
  }

  /** Compares with the best weights batch by batch, which removes what the batches differ by. */
  private boolean isWithinNoise(ProgramModel.Measured later) {
    int count = best.batches.size();
    if (count < 2 || later.batches().size() != count) {
      return false;
    }
    double[] differences =
        IntStream.range(0, count)
            .mapToDouble(batch -> later.batches().get(batch) - best.batches.get(batch))
            .toArray();
    double mean = Arrays.stream(differences).average().orElseThrow();
    double squares = Arrays.stream(differences).map(one -> (one - mean) * (one - mean)).sum();
    double lead = objectives.main().of(later.report()) - objectives.main().of(best.report);
    return Math.abs(lead) < ERRORS * Math.sqrt(squares / (count - 1) / count);
  }

  boolean memorizes() {
    return best.memorizes;
  }

  /** Whether the model of a saved state memorizes. */
  static boolean memorizesIn(Path state) throws IOException {
    Path file = state.resolve(VALIDATION);
    return Files.exists(file) && JSON.readValue(file.toFile(), Saved.class).memorizes;
  }

  private void keep(Map<BlockName, float[]> all) {
    blocks = new TreeMap<>(all);
    blocks.keySet().removeIf(name -> name.text().startsWith(OwnOptimizer.PREFIX));
  }

  /** Whether the latest blocks have the same arrays. */
  boolean areAmong(Map<BlockName, float[]> current) {
    return best.minibatches == latest && current.entrySet().containsAll(blocks.entrySet());
  }

  Map<BlockName, float[]> blocks() {
    return blocks;
  }

  /** Returns their numbers, with the step of these weights. A pass has so many minibatches. */
  Report report(double pass) {
    boolean overfits =
        latest >= Math.max(PASSES * pass, PATIENCE * (double) best.minibatches)
            && latestLoss < best.laterLoss - FALL * Math.abs(best.laterLoss);
    return best.report.with(best.report.training().keeping(best.minibatches, overfits));
  }

  /**
   * Writes the validation, and returns the file of the weights unless they are the current ones.
   */
  Map<String, FolderShelf.Content> save(Path state, Map<BlockName, float[]> current)
      throws IOException {
    JSON.writeValue(state.resolve(VALIDATION).toFile(), Saved.of(best));
    return areAmong(current) ? Map.of() : Map.of(BLOCKS, BlockFile.of(blocks));
  }

  /** Reads a state with these best weights. It may be of a training that kept none. */
  void load(Path state, Map<BlockName, float[]> weights) throws IOException {
    if (Files.exists(state.resolve(VALIDATION))) {
      keep(weights);
      best = JSON.readValue(state.resolve(VALIDATION).toFile(), Saved.class).validation();
    }
  }
}
