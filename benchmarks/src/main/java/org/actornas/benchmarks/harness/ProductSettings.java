package org.actornas.benchmarks.harness;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.ProblemKinds;
import org.actornas.search.problem.SearchParts;
import org.actornas.text.corpus.GlossCorpus;

/** Builds a search configuration from a preset and overrides, as the nas command does. */
public final class ProductSettings {
  private final ConfigSources sources = new ConfigSources();

  private ProductSettings(String preset) {
    sources.preset(preset);
    sources.option("benchmark", "run.recipe", "fixed");
    sources.option("benchmark", "finals.budget", 0); // these settings measure the search itself
  }

  public static ProductSettings preset(String name) {
    return new ProductSettings(name);
  }

  /**
   * Returns settings for a model of the paper's size: 1000 hidden units and 10,000 words. They use
   * the bundled corpus.
   */
  public static ProductSettings large() {
    return preset("paper")
        .with("corpus.path", "glosses")
        .with("corpus.vocabulary.max-size", 10_000);
  }

  public ProductSettings with(String key, Object value) {
    sources.option("benchmark", key, value);
    return this;
  }

  public SearchConfig resolve() {
    try {
      return sources.resolve().on(Runtime.getRuntime().availableProcessors()).settings();
    } catch (InvalidConfigException e) {
      throw new IllegalArgumentException("The settings of a benchmark are not valid.", e);
    }
  }

  /** Creates the parts of a search on the bundled corpus. */
  public static SearchParts parts(SearchConfig config) throws IOException {
    return new SearchParts(
        config,
        Path.of(""),
        new ProblemKinds.Shared()
            .problem(config)
            .on(GlossCorpus.load(config.corpus().maxVocabulary())));
  }

  /** The shared weights at the start of a search. */
  public static List<BlockValue> initialWeights(SearchParts parts) {
    return parts.supernet().orElseThrow().initialValues();
  }

  /** Akka's settings for a search in one process. */
  public static Config akka() {
    return ConfigFactory.parseResourcesAnySyntax("local-akka")
        .withFallback(ConfigFactory.defaultReference())
        .resolve();
  }
}
