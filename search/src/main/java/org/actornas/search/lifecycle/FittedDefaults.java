package org.actornas.search.lifecycle;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.actornas.languagemodel.FitLines;
import org.actornas.languagemodel.RecurrentProblem;
import org.actornas.languagemodel.TextFit;
import org.actornas.languagemodel.fit.ExpectedWorkers;
import org.actornas.languagemodel.fit.FirstLines;
import org.actornas.languagemodel.fit.OpenKeys;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.PrecisionChoice;
import org.actornas.search.config.RecipeLines;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.warmstart.WarmStart;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Gpus;
import org.actornas.text.corpus.Reading;

/** Chooses the defaults of a new search that follow from its text, its time and its warm start. */
public final class FittedDefaults {
  private static final String TOKENS = "nas.corpus.tokens";

  private FittedDefaults() {}

  /**
   * Returns the fitted configuration.
   *
   * @param workers the number of workers that the search will have
   * @param lines receives the lines that say what was chosen
   * @throws SearchFailedException if the text cannot be read
   */
  public static ResolvedConfig of(ResolvedConfig written, int workers, Consumer<FirstLines> lines)
      throws SearchFailedException {
    SearchConfig.Workers own = written.settings().workers();
    List<Device> devices = IntStream.range(0, workers).mapToObj(own::device).toList();
    var node = new ExpectedWorkers.Node(devices, Gpus.bytesPerWorker(devices));
    return of(
        written,
        expected(written, List.of(node), ExpectedWorkers.Announced.NOTHING, false),
        System::nanoTime,
        lines);
  }

  /**
   * Returns the configuration that is fitted to a cluster.
   *
   * @param nodes the nodes that the cluster has now
   */
  public static ResolvedConfig onCluster(
      ResolvedConfig written,
      List<ExpectedWorkers.Node> nodes,
      ExpectedWorkers.Announced announced,
      Consumer<FirstLines> lines)
      throws SearchFailedException {
    return of(written, expected(written, nodes, announced, true), System::nanoTime, lines);
  }

  private static ExpectedWorkers expected(
      ResolvedConfig written,
      List<ExpectedWorkers.Node> nodes,
      ExpectedWorkers.Announced announced,
      boolean areRemote) {
    SearchConfig settings = written.settings();
    var teamwork =
        new ExpectedWorkers.Teamwork(
            settings.workers().perModel(), settings.weights().averagesGradients());
    return new ExpectedWorkers(nodes, announced, teamwork, settings.workers().device(0), areRemote);
  }

  static ResolvedConfig of(
      ResolvedConfig written,
      ExpectedWorkers workers,
      LongSupplier nanoTime,
      Consumer<FirstLines> lines)
      throws SearchFailedException {
    ResolvedConfig config =
        WarmStart.earlier(written.settings())
            .map(earlier -> following(earlier, written))
            .orElse(written);
    FirstLines said = FirstLines.NONE;
    if (config.settings().problem() instanceof RecurrentProblem) {
      config = with(config, config.settings().recipe().defaultsFor(workers));
      RecurrentProblem given = problemOf(config);
      OpenKeys open = new OpenKeys(config::isDefault);
      Optional<TextFit> fit = TextFit.of(given, open, workers, nanoTime);
      config = with(config, fit.map(TextFit::values).orElse(Map.of()));
      said =
          fit.isPresent()
              ? FitLines.of(fit.get(), given, problemOf(config))
              : said.plus(FitLines.whyNone(given, open));
    }
    if (!said.equals(FirstLines.NONE)) {
      said = said.plus(PrecisionChoice.note(config.settings()).stream().toList());
    }
    lines.accept(said.after(RecipeLines.ofSearch(config.settings())));
    return config;
  }

  /**
   * A warm start needs the nodes and the text of the earlier search, so the demo reads as it did.
   */
  private static ResolvedConfig following(SearchConfig earlier, ResolvedConfig config) {
    Map<String, Object> values = new LinkedHashMap<>();
    values.put("nas.search-space.nodes", earlier.recipe().cells().nodes());
    if (!earlier.corpus().reading().isRaw()) {
      values.put(TOKENS, Reading.Tokens.WORDS.label());
    }
    return with(config, values);
  }

  /** Changes the keys that the user has not set. */
  private static ResolvedConfig with(ResolvedConfig written, Map<String, Object> defaults) {
    ResolvedConfig config = written;
    for (Map.Entry<String, Object> key : defaults.entrySet()) {
      config = config.isDefault(key.getKey()) ? config.with(key.getKey(), key.getValue()) : config;
    }
    return config;
  }

  private static RecurrentProblem problemOf(ResolvedConfig config) {
    return (RecurrentProblem) config.settings().problem();
  }
}
