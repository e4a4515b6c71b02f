package org.actornas.runs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.actornas.runs.json.JsonText;

/**
 * {@code unfinished.json}, which stands in place of result.json beside a model whose training has
 * not ended.
 *
 * @param state the name of the saved state that the model comes from
 * @param total the planned minibatches
 * @param validation the main objective at the end of its latest lease
 * @param bracket its place along a front, from 0
 */
public record UnfinishedModel(
    String state, long minibatches, long total, double validation, int bracket) {

  public static final String FILE = "unfinished.json";

  /** Empty unless the folder has such a model. */
  public static Optional<UnfinishedModel> in(Path folder) throws IOException {
    return JsonText.readFile(folder.resolve(FILE), UnfinishedModel.class);
  }

  /** Tells a user how far the training has come. */
  public String sentence() {
    return String.format(
        Locale.ROOT,
        "The training is unfinished: this model has had %,d of %,d planned minibatches.",
        minibatches,
        total);
  }
}
