package org.actornas.runs;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.json.JsonText;

/**
 * {@code best/finals.json}: the named numbers of the winner and the yardstick at the end of the
 * finals.
 *
 * @param finalists the number of candidates that took part
 * @param minibatches the length of the winner's training, and of the yardstick's
 * @param yardstick empty if it diverged each time
 * @param models the finalists and then the yardsticks, each best first; empty unless the finals
 *     have tried several settings
 * @param entrants the finalists of any other finals
 * @param kept the minibatches of each trained model's best weights, by its folder; empty if that is
 *     not recorded
 */
public record FinalsResult(
    int finalists,
    long minibatches,
    Map<String, Double> winner,
    Map<String, Double> yardstick,
    List<Model> models,
    List<Entrant> entrants,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> kept) {
  // The names of unnamed entrants, in finals with simple designs.
  public static final String GIVEN = "your design";
  public static final String DESIGN = "simple design";
  public static final String MIXTURE = "mixture of the leaders";
  public static final String SAMPLE = "strategy's proposal";

  /**
   * A finalist as it left the finals.
   *
   * @param name the name of its starting point; may be empty
   * @param bracket its place along the front, from 0
   * @param folder where its model is within the run; empty if it was dropped
   * @param minibatches 0 if it has diverged
   * @param leader the best value in its bracket after the last round that dropped any; NaN if there
   *     was none
   */
  public record Entrant(
      String architecture,
      String name,
      int bracket,
      String folder,
      long minibatches,
      Map<String, Double> numbers,
      double leader) {}

  /**
   * A model as it left the finals.
   *
   * @param architecture empty for a yardstick
   * @param minibatches 0 if it has diverged
   */
  public record Model(
      String architecture, boolean yardstick, long minibatches, Map<String, Double> numbers) {
    /** NaN if the model lacks the number. */
    public double number(String name) {
      return Objects.requireNonNullElse(numbers.get(name), Double.NaN);
    }
  }

  public FinalsResult {
    Objects.requireNonNull(winner, "it has no winner");
    Objects.requireNonNull(yardstick, "it has no yardstick");
    kept = Objects.requireNonNullElse(kept, Map.of());
  }

  /** Reads the file of a run; empty if it has none. */
  public static Optional<FinalsResult> read(Path run) throws IOException {
    return JsonText.readFile(RunFile.FINALS_RESULT.in(run), FinalsResult.class);
  }
}
