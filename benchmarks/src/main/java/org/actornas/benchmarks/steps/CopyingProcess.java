package org.actornas.benchmarks.steps;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.actornas.benchmarks.harness.PyTorch;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.Rounds;
import org.actornas.benchmarks.harness.SupernetJobs;
import org.actornas.recurrent.cell.Copying;
import org.actornas.recurrent.cell.WeightsShape;
import org.actornas.recurrent.corpus.Corpus;
import org.actornas.recurrent.form.PartKind;
import org.actornas.recurrent.form.Parts;
import org.actornas.recurrent.scratch.Choice;
import org.actornas.recurrent.scratch.ScratchSettings;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.SearchConfig;

/**
 * Times a training step of the demo's LSTM with and without copying, and in PyTorch with copying.
 */
public final class CopyingProcess {
  private static final int WARM_UPS = 30;

  private CopyingProcess() {}

  public static List<Result> measure(int rounds) throws Exception {
    SearchConfig demo =
        new ConfigSources().demo().assignment("run.recipe=parts").resolve().settings();
    ScratchSettings settings = demo.scratch().with(Map.of(Choice.DROPOUT.key(), 0.0));
    Corpus corpus = demo.corpus().load();
    try (ModelSteps plain = new ModelSteps(settings, Parts.NONE, corpus);
        ModelSteps usual =
            new ModelSteps(settings, Parts.NONE.with(PartKind.COPYING, 1600), corpus);
        ModelSteps longest =
            new ModelSteps(settings, Parts.NONE.with(PartKind.COPYING, 6400), corpus);
        PyTorch peer = peer(longest.shape().sizes(), settings.sizes())) {
      Rounds times =
          Rounds.time(
              rounds,
              List.of(
                  Rounds.Timed.warmed("plain", WARM_UPS, plain::next),
                  Rounds.Timed.warmed("1600", WARM_UPS, usual::next),
                  Rounds.Timed.warmed("6400", WARM_UPS, longest::next),
                  Rounds.Timed.warmed("PyTorch", WARM_UPS, () -> peer.run("train"))));
      return List.of(
          Result.of("A training step with copying", "beside PyTorch " + peer.version())
              .with("plain LSTM, s", times.seconds()[0])
              .with("window of 1,600, divided by plain", times.ratio(1, 0))
              .with("window of 6,400, divided by plain", times.ratio(2, 0))
              .with("PyTorch, divided by the window of 6,400", times.ratio(3, 2)));
    }
  }

  private static PyTorch peer(WeightsShape shape, ScratchSettings.Sizes sizes) throws IOException {
    return PyTorch.start(
        SupernetJobs.python(
            "copying.py",
            shape.vocabulary(),
            shape.embedding(),
            shape.hidden(),
            sizes.batch(),
            sizes.steps(),
            Copying.MATCHES,
            Copying.RECENT));
  }
}
