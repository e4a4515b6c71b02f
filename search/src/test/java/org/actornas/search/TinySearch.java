package org.actornas.search;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.ProblemKinds;
import org.actornas.search.problem.SearchParts;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Vocabulary;

/** A search over four-node cells, with a 300-word corpus. */
public final class TinySearch {
  private TinySearch() {}

  /** Returns the parts of the search, with the given configuration overrides. */
  public static SearchParts parts(String... assignments) throws InvalidConfigException {
    SearchConfig config = config(assignments);
    return new SearchParts(
        config, Path.of(""), new ProblemKinds.Shared().problem(config).on(corpus()));
  }

  private static SearchConfig config(String... assignments) throws InvalidConfigException {
    ConfigSources sources = new ConfigSources();
    Stream.of(
            "run.recipe=fixed",
            "model.hidden-size=6",
            "model.batch-size=4",
            "model.bptt-steps=5",
            "search-space.nodes=4",
            "search.epochs=1000",
            "workers.train-at-once=0",
            "evaluation.batch-size=4",
            "evaluation.split-streams=6")
        .forEach(sources::assignment);
    Stream.of(assignments).forEach(sources::assignment);
    return sources.resolve().on(1).settings();
  }

  private static Corpus corpus() {
    List<String> words =
        Stream.concat(
                Stream.of(Vocabulary.END_OF_SENTENCE, Vocabulary.UNKNOWN),
                IntStream.range(0, 18).mapToObj(i -> "word" + i))
            .toList();
    Corpus.Part part =
        new Corpus.Part("text", IntStream.range(0, 300).map(i -> i * i % 20).toArray());
    return new Corpus("tiny", new Vocabulary(words), part, part, part);
  }
}
