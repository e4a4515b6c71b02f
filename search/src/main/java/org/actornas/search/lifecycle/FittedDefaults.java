package org.actornas.search.lifecycle;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.actornas.recurrent.RecurrentProblem;
import org.actornas.recurrent.TextFit;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.PrecisionChoice;
import org.actornas.search.config.RecipeLines;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.warmstart.WarmStart;
import org.actornas.tensorflow.Device;
import org.actornas.text.corpus.Reading;

/** Chooses the defaults of a new search that follow from its text, its time and its warm start. */
public final class FittedDefaults implements TextFit.Keys {
  private static final String TOKENS = "nas.corpus.tokens";

  private ResolvedConfig config;

  FittedDefaults(ResolvedConfig config) {
    this.config = config;
  }

  /**
   * Returns the fitted configuration.
   *
   * @param workers the number of workers that the search will have
   * @param lines receives the lines that say what was chosen
   * @throws SearchFailedException if the text cannot be read
   */
  public static ResolvedConfig of(ResolvedConfig written, int workers, Consumer<String> lines)
      throws SearchFailedException {
    SearchConfig settings = written.settings();
    List<Device> devices =
        IntStream.range(0, workers).mapToObj(settings.workers()::device).toList();
    return of(
        written,
        settings.recipe().keepsWeights()
            ? counted(List.of(devices), false)
            : new TextFit.Workers(workers, devices.get(0).isGpu(), false),
        lines);
  }

  /**
   * Returns the configuration that is fitted to a cluster. Only the recipe one-stage follows its
   * workers. The others assume a worker each for the winner and the LSTM.
   *
   * @param nodes the device of each worker that the cluster has now, by node
   */
  public static ResolvedConfig onCluster(
      ResolvedConfig written, List<List<Device>> nodes, Consumer<String> lines)
      throws SearchFailedException {
    SearchConfig settings = written.settings();
    return of(
        written,
        settings.recipe().keepsWeights() && !nodes.stream().allMatch(List::isEmpty)
            ? counted(nodes, true)
            : new TextFit.Workers(2, settings.workers().device(0).isGpu(), true),
        lines);
  }

  /** Counts each GPU once, and the CPUs only if there is no GPU, beside which they add little. */
  private static TextFit.Workers counted(List<List<Device>> nodes, boolean areRemote) {
    int gpus =
        nodes.stream()
            .mapToInt(node -> (int) node.stream().filter(Device::isGpu).distinct().count())
            .sum();
    return new TextFit.Workers(
        gpus > 0 ? gpus : nodes.stream().mapToInt(List::size).sum(), gpus > 0, areRemote);
  }

  private static ResolvedConfig of(
      ResolvedConfig written, TextFit.Workers workers, Consumer<String> lines)
      throws SearchFailedException {
    SearchConfig settings = written.settings();
    FittedDefaults defaults = new FittedDefaults(written);
    WarmStart.earlier(settings).ifPresent(defaults::follow);
    Optional<String> fit =
        settings.problem() instanceof RecurrentProblem
            ? new TextFit(defaults, System::nanoTime).apply(workers)
            : Optional.empty();
    RecipeLines.ofSearch(defaults.config.settings()).forEach(lines);
    fit.stream().flatMap(String::lines).forEach(lines);
    fit.flatMap(any -> PrecisionChoice.note(defaults.config.settings())).ifPresent(lines);
    return defaults.config;
  }

  /**
   * A warm start needs the nodes and the text of the earlier search, so the demo reads as it did.
   */
  private void follow(SearchConfig earlier) {
    if (!areIndependent() || isDefault("nas.run.recipe")) {
      set("nas.search-space.nodes", earlier.model().cells().nodes());
    }
    if (isDefault(TOKENS) && !earlier.corpus().reading().isRaw()) {
      config = config.with(TOKENS, Reading.Tokens.WORDS.label());
    }
  }

  @Override
  public RecurrentProblem problem() {
    return (RecurrentProblem) config.settings().problem();
  }

  @Override
  public RecurrentProblem problemWith(String key, Number value) {
    return (RecurrentProblem) config.with(key, value).settings().problem();
  }

  @Override
  public boolean isDefault(String key) {
    return config.isDefault(key);
  }

  @Override
  public boolean areIndependent() {
    return config.settings().recipeChoice().isNamed();
  }

  @Override
  public void set(String key, Object value) {
    config = isDefault(key) ? config.with(key, value) : config;
  }
}
