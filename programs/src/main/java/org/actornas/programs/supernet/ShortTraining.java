package org.actornas.programs.supernet;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.actornas.protocol.work.Report;

/**
 * A trial that trains a model of its own, and saves nothing. As in the first round of the finals,
 * the rate does not fall, and the average of the weights is measured.
 */
final class ShortTraining {
  private ShortTraining() {}

  static Report run(ProgramModel model, String choices, SupernetEngine.Settings settings) {
    try {
      return model.beginTrial(choices).orElseGet(() -> trained(model, choices, settings));
    } catch (ProgramModel.DivergedException e) {
      return Report.failed(String.valueOf(e.getMessage()));
    }
  }

  private static Report trained(
      ProgramModel model, String choices, SupernetEngine.Settings settings) {
    TrainingRules rules = settings.training().rules();
    int length = settings.training().trialMinibatches();
    List<ProgramModel.Step> steps =
        IntStream.range(0, length)
            .mapToObj(
                step ->
                    new ProgramModel.Step(
                        step,
                        rules.rate().after(step),
                        Double.NaN,
                        TrainingRules.shareInAverage(step),
                        choices))
            .toList();
    Optional<ProgramModel.OwnTraining> own =
        Optional.of(
            new ProgramModel.OwnTraining(
                length, rules.rate().factor(), false, true, false, rules.soapSize(), List.of()));
    int dropped = model.train(steps, own, any -> false, (name, block) -> {}).dropped();
    return 10 * dropped > length
        ? Report.failed("The program skipped %d of %d steps".formatted(dropped, length))
        : model
            .evaluate(choices, Optional.of(0L), own, Optional.empty(), settings::report)
            .report();
  }
}
