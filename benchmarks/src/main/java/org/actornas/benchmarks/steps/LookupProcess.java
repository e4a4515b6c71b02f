package org.actornas.benchmarks.steps;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.Rounds;
import org.actornas.recurrent.corpus.Corpus;
import org.actornas.recurrent.form.PartKind;
import org.actornas.recurrent.form.Parts;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.FittedDefaults;

/**
 * Times the index of a text of at least 3 MB, and a training step of its default model with and
 * without the lookup.
 */
public final class LookupProcess {
  private static final int WARM_UPS = 100;

  private LookupProcess() {}

  public static List<Result> measure(String text, int rounds) throws Exception {
    ConfigSources sources =
        new ConfigSources()
            .assignment("run.recipe=one-stage")
            .assignment("corpus.tokens=subwords")
            .assignment("corpus.path=" + text);
    SearchConfig config = FittedDefaults.of(sources.resolve(), 1, line -> {}).settings();
    Corpus corpus = config.corpus().load();
    return List.of(index(corpus), steps(config, corpus, rounds));
  }

  private static Result index(Corpus corpus) {
    long before = liveBytes();
    long began = System.nanoTime();
    int tokens = corpus.index().text().length;
    double seconds = (System.nanoTime() - began) / 1e9;
    return Result.of("The index", corpus.name())
        .with("tokens", tokens)
        .with("seconds", seconds)
        .with("bytes per token", (double) (liveBytes() - before) / tokens);
  }

  private static long liveBytes() {
    ManagementFactory.getMemoryMXBean().gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  private static Result steps(SearchConfig config, Corpus corpus, int rounds) throws Exception {
    Parts usual = config.model().cells().layout().standard().orElseThrow().parts();
    List<Integer> matches = List.of(0, 64, 256, 1024);
    List<ModelSteps> models =
        matches.stream()
            .map(
                count ->
                    new ModelSteps(config.scratch(), usual.with(PartKind.LOOKUP, count), corpus))
            .toList();
    try {
      List<Rounds.Timed> steps = new ArrayList<>();
      for (ModelSteps one : models) {
        steps.add(Rounds.Timed.warmed(one.shape().cell().toString(), WARM_UPS, one::next));
      }
      Rounds times = Rounds.time(rounds, steps);
      Result result =
          Result.of("A training step with the lookup", corpus.name())
              .with("without, s", times.seconds()[0]);
      for (int i = 1; i < matches.size(); i++) {
        result.with(matches.get(i) + " matches, divided by none", times.ratio(i, 0));
      }
      return result;
    } finally {
      models.forEach(ModelSteps::close);
    }
  }
}
