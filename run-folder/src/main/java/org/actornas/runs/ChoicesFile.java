package org.actornas.runs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.json.JsonText;

/**
 * {@code best/choices.json}, which {@code actornas.search_model} writes beside its model.
 *
 * @param latencyRows the rows of the batch with which latency is measured
 */
public record ChoicesFile(List<Place> places, int latencyRows) {
  public static final String NAME = "choices.json";

  /**
   * A choice in the user's module.
   *
   * @param chosen what the found model has there; empty if it lacks the place
   * @param first the same for the model with the first choices
   */
  public record Place(String path, String decision, String chosen, String first) {}

  public static Path in(Path run) {
    return RunFile.BEST.in(run).resolve(NAME);
  }

  /** Reads the file in the folder of a model; empty if it has none. */
  public static Optional<ChoicesFile> read(Path model) throws IOException {
    return JsonText.readFile(model.resolve(NAME), ChoicesFile.class);
  }
}
