package org.actornas.benchmarks.steps;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.Rounds;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.training.Trainer;
import org.actornas.languagemodel.training.TrainingListener;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.SearchConfig;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Gpus;
import org.actornas.text.corpus.Corpus;

/**
 * Measures the speed that the host's work allows the models of the recipe one-stage, with about 4
 * million parameters. {@code .ci/gpu} starts it on the stand-in for CUDA. The argument is the text.
 */
final class GpuOneStageProcess {
  private static final Device GPU = Device.gpu(0);
  private static final int ROUNDS = 15;
  private static final int WARM_UPS = 8;
  private static final int STEPS = 20;

  private GpuOneStageProcess() {}

  public static void main(String[] arguments) throws Exception {
    SearchConfig small = config(arguments[0], 32);
    SearchConfig large = config(arguments[0], 256);
    var _ = Gpus.open(large.session(GPU), large.gpuMath());
    Corpus corpus = large.corpus().load();
    RecurrentCell usual = large.recipe().cells().layout().standard().orElseThrow();
    RecurrentCell plain = RecurrentCell.lstm(Parts.NONE);
    List<Result> results = new ArrayList<>(List.of(measure(small, usual, corpus)));
    for (RecurrentCell model :
        List.of(
            usual,
            plain,
            RecurrentCell.lstm(Parts.NONE.with(PartKind.GATE, 1)),
            RecurrentCell.lstm(Parts.NONE.with(PartKind.COPYING, 6400)),
            RecurrentCell.lstm(Parts.NONE.with(PartKind.LOOKUP, 256)),
            RecurrentCell.lstm(Parts.NONE.with(PartKind.LOOKUP, 1024)),
            plain.withLayer(Architecture.of(0)),
            plain.withLayer(Architecture.of(0, 0, 0, 1, 0, 2, 0)))) {
      results.add(measure(large, model, corpus));
    }
    System.out.print(Result.markdown(results));
  }

  private static SearchConfig config(String text, int batch) throws Exception {
    return new ConfigSources()
        .assignment("run.recipe=one-stage")
        .assignment("search-space.lookup=true")
        .assignment("corpus.tokens=subwords")
        .assignment("corpus.path=" + text)
        .assignment("corpus.vocabulary.max-size=6500")
        .assignment("from-scratch.hidden-size=624")
        .assignment("from-scratch.embedding-size=240")
        .assignment("from-scratch.batch-size=" + batch)
        .assignment("workers.devices=" + GPU)
        .resolve()
        .on(Runtime.getRuntime().availableProcessors())
        .settings();
  }

  private static Result measure(SearchConfig config, RecurrentCell model, Corpus corpus)
      throws Exception {
    TrainingSettings settings = config.training();
    try (Trainer trainer =
        new Trainer(
            settings, model, NodeForm.HIGHWAY, corpus, config.session(GPU), System::nanoTime)) {
      Rounds.Action train =
          () -> {
            long until = trainer.progress().steps().taken() + STEPS;
            trainer.train(TrainingListener.NONE, () -> trainer.progress().steps().taken() >= until);
          };
      // The later rounds may include the validation after an epoch.
      double before = StandIn.counter("launches");
      for (int i = 0; i < WARM_UPS; i++) {
        train.run();
      }
      double launches = (StandIn.counter("launches") - before) / WARM_UPS / STEPS;
      Rounds times =
          Rounds.time(ROUNDS, List.of(new Rounds.Timed("steps", () -> Rounds.seconds(train))));
      long tokens = STEPS * settings.sizes().tokens();
      return Result.of(
              "The recipe one-stage on a stand-in for CUDA",
              "%s, %d streams".formatted(model, settings.sizes().batch()))
          .with("parameters", (double) trainer.shape().parameters())
          .with("launches", launches)
          .with("estimated launches", CostModel.launches(trainer.shape(), settings.sizes().steps()))
          .with("tokens/s", Arrays.stream(times.seconds()[0]).map(time -> tokens / time).toArray());
    }
  }
}
