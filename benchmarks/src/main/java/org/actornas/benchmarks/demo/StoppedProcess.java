package org.actornas.benchmarks.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.actornas.benchmarks.harness.NasCommand;
import org.actornas.benchmarks.harness.Result;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.ConfiguredCorpus;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.languagemodel.inference.TextScore;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.LatestModel;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Split;

/**
 * Compares a search that is stopped at three quarters of its time with one that was planned for
 * that time. They run side by side, with a core each and the same subwords.
 */
public final class StoppedProcess {

  private static final int SECONDS = 160;
  private static final int STOP = SECONDS * 3 / 4;

  private StoppedProcess() {}

  public static List<Result> measure(String seed, Path directory) throws Exception {
    Path runs = Files.createTempDirectory(directory, "stopped-");
    Process stopped = start(runs, "stopped", seed, SECONDS);
    Process planned = start(runs, "planned", seed, STOP);
    boolean hasEnded = stopped.waitFor(STOP, TimeUnit.SECONDS);
    stopped.destroy();
    stopped.waitFor();
    if (planned.waitFor() != 0 || hasEnded) {
      throw new IllegalStateException("A search has failed or ended early. Its log is in " + runs);
    }
    SearchConfig config = LifeCycle.stored(runs.resolve("planned")).settings();
    double ofStopped =
        perplexity(LatestModel.of(runs.resolve("stopped")).export().orElseThrow(), config);
    double ofPlanned = perplexity(RunFile.BEST.in(runs.resolve("planned")), config);
    return List.of(
        Result.of(
                "A search that is stopped after %d of %d s".formatted(STOP, SECONDS),
                "seed " + seed)
            .with("test perplexity", ofStopped)
            .with("of a search for that time", ofPlanned)
            .with("ratio", ofStopped / ofPlanned));
  }

  private static Process start(Path runs, String name, String seed, int seconds)
      throws IOException {
    return NasCommand.start(
        List.of(
            "run",
            "--out=" + runs,
            "--run-id=" + name,
            "--text=" + ConfiguredCorpus.GLOSSES,
            "--recipe=one-stage",
            "--lookup",
            "--time=" + seconds + "s",
            "--workers=1",
            "--seed=" + seed,
            "--set=corpus.vocabulary.max-size=1400",
            "--set=tensorflow.intra-op-threads=1",
            "--set=tensorflow.inter-op-threads=1"));
  }

  private static double perplexity(Path folder, SearchConfig config)
      throws IOException, SearchFailedException {
    Corpus corpus = config.corpus().load();
    List<String> text =
        Arrays.stream(corpus.tokens(Split.TEST)).mapToObj(corpus.vocabulary()::word).toList();
    try (ExportedModel model = ExportedModel.open(folder, corpus.lexicon())) {
      return TextScore.inStreams(model, text, config.training().testStreams()).perplexity();
    }
  }
}
