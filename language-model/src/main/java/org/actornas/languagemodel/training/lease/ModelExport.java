package org.actornas.languagemodel.training.lease;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.export.BestCellFolder;
import org.actornas.languagemodel.recipe.ModelNumbers;
import org.actornas.languagemodel.training.TrainedCell;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.work.Report;
import org.actornas.text.corpus.Split;

/**
 * Tests a model whose training has ended, and writes its files.
 *
 * @param standsIn whether it is an LSTM in place of the architecture of the lease
 */
record ModelExport(LeaseRunner runner, TrainingLease lease, boolean standsIn) {
  /**
   * Writes into a folder with the layout of a run. Returns the report with the numbers of the test.
   */
  Report write(Report validated, Path state) throws IOException {
    TrainedCell trained = lease.trainer().finish(lease.listener());
    Map<String, Number> numbers = new LinkedHashMap<>(validated.numbersByName());
    numbers.put(Objective.PERPLEXITY.name(), trained.scores().valid().perplexity());
    numbers.put(ModelNumbers.TEST, trained.scores().test().perplexity());
    trained
        .scores()
        .bits()
        .ifPresent(
            bits -> {
              numbers.put(ModelNumbers.VALID_BITS, bits.valid());
              numbers.put(ModelNumbers.TEST_BITS, bits.test());
              numbers.put(ModelNumbers.GZIP_BITS, bits.gzip());
            });
    numbers.put(ModelNumbers.PARAMETERS, trained.shape().parameters());

    numbers.put(ModelNumbers.LEARNING_RATE, lease.settings().descent().learningRate());
    if (lease.work().yardstick() && runner.recipe().lstm() == LstmSize.SAME_TIME) {
      numbers.put(ModelNumbers.MINIBATCHES, lease.work().total());
    }
    if (trained.shape().sizes().parts().hasLookup()) {
      numbers.put(ModelNumbers.LOOKUP_TOKENS, runner.corpus().tokens(Split.TRAIN).length);
    }
    if (!standsIn && runner.recipe().lstm() != LstmSize.NONE) {
      numbers.putAll(new ScoringTimes(runner, lease.settings()).of(lease.trainer().model()));
    }
    BestCellFolder.write(
        (standsIn ? RunFile.YARDSTICK : RunFile.BEST).in(state), trained, runner.corpus());
    return Report.of(0, Report.NamedNumber.all(numbers));
  }
}
