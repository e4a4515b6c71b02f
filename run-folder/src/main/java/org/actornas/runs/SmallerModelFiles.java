package org.actornas.runs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.json.JsonText;
import org.jspecify.annotations.Nullable;

/** The files that {@code actornas.shrink} writes beside each of its models. */
public final class SmallerModelFiles {
  public static final String LAYERS = "layers.json";
  private static final String LATENCY = "latency.json";
  private static final String QUALITY = "quality.json";

  private SmallerModelFiles() {}

  /**
   * The sizes of a model.
   *
   * @param bounds those of the whole run. Empty if the file has only the widths of the groups
   * @param flops for one row
   * @param layers the width of each layer in the original and in this model. 0 means skipped
   * @param atLeast the numbers that the call has asked for in the place of a bound
   */
  public record Layers(
      List<Double> bounds,
      double flops,
      double parameters,
      Map<String, List<Long>> layers,
      Original original,
      Map<String, Double> atLeast) {
    public Layers {
      atLeast = Objects.requireNonNullElse(atLeast, Map.of());
    }
  }

  /**
   * The model that was shrunk.
   *
   * @param name empty if the file has none
   */
  public record Original(String name, Map<String, Double> numbers) {
    public Original {
      name = Objects.requireNonNullElse(name, "");
    }
  }

  /** The times of one call, which the caller of shrink measures after the search. */
  public record Latency(int rows, double originalMs, double ms) {}

  /**
   * What that caller measures on rows that have chosen nothing.
   *
   * @param fault says why the model should not be used; may be empty
   * @param tables those of the intervals, and of what the model has lost
   */
  public record Quality(
      Map<String, Double> original,
      Map<String, Double> numbers,
      Map<String, List<@Nullable Double>> intervals,
      String fault,
      List<Table> tables) {
    public Quality {
      fault = Objects.requireNonNullElse(fault, "");
      intervals = Objects.requireNonNullElse(intervals, Map.of());
    }
  }

  /**
   * A table of a model's quality.
   *
   * @param summary says what the model has lost most; may be empty
   */
  public record Table(
      String name,
      String title,
      String caption,
      List<String> head,
      List<List<String>> rows,
      String summary) {
    public Table {
      summary = Objects.requireNonNullElse(summary, "");
    }
  }

  public record Model(
      FinalsResult.Entrant entrant,
      Layers layers,
      Optional<Latency> latency,
      Optional<Quality> quality) {
    /** The reported numbers, or else those of the search. */
    public Map<String, Double> numbers() {
      Map<String, Double> all = new LinkedHashMap<>(entrant.numbers());
      quality.map(Quality::numbers).ifPresent(all::putAll);
      return all;
    }
  }

  /** Reads the models of a run, from the largest bound. Empty if it is no finished shrink. */
  public static List<Model> read(Path run) throws IOException {
    List<Model> models = new ArrayList<>();
    for (FinalsResult.Entrant entrant : trained(run)) {
      Path folder = run.resolve(entrant.folder());
      Optional<Layers> layers = JsonText.readFile(folder.resolve(LAYERS), Layers.class);
      if (layers.isPresent() && entrant.bracket() < layers.get().bounds().size()) {
        models.add(
            new Model(
                entrant,
                layers.get(),
                latency(folder),
                JsonText.readFile(folder.resolve(QUALITY), Quality.class)));
      }
    }
    return models;
  }

  /** Reads the times in a model's folder. {@code actornas.search_model} writes them too. */
  public static Optional<Latency> latency(Path folder) throws IOException {
    return JsonText.readFile(folder.resolve(LATENCY), Latency.class);
  }

  /** The files that {@link #read} needs, whether they exist or not. */
  public static List<Path> files(Path run) throws IOException {
    return trained(run).stream()
        .flatMap(one -> Stream.of(LAYERS, LATENCY, QUALITY).map(run.resolve(one.folder())::resolve))
        .toList();
  }

  private static List<FinalsResult.Entrant> trained(Path run) throws IOException {
    return FinalsResult.read(run).stream()
        .flatMap(finals -> finals.entrants().stream())
        .filter(one -> one.folder().matches(RunFile.BEST + "(/[\\w-]+)?"))
        .sorted(Comparator.comparingInt(FinalsResult.Entrant::bracket))
        .toList();
  }
}
