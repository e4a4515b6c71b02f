package example;

import java.io.IOException;
import java.nio.file.Path;
import org.actornas.api.TextModel;
import org.actornas.api.WritingOptions;

/** Takes the folder of a model and a prefix. Completes the prefix, scores it, and continues it. */
public final class Autocomplete {
  private Autocomplete() {}

  public static void main(String[] arguments) throws IOException {
    String prefix = arguments[1];
    try (TextModel model = TextModel.load(Path.of(arguments[0]))) {
      model.complete(prefix, 3).forEach(word -> System.out.println(prefix + word.completion()));
      System.out.println("perplexity " + model.score(prefix).perplexity());
      model.write(prefix, WritingOptions.maxTokens(40)).forEach(t -> System.out.print(t.text()));
    }
    System.out.println();
  }
}
