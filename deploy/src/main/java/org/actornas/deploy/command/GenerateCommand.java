package org.actornas.deploy.command;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintWriter;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.actornas.recurrent.corpus.Lexicon;
import org.actornas.recurrent.inference.ExportedModel;
import org.actornas.recurrent.inference.SentenceSampler;
import org.actornas.recurrent.inference.SentenceSampler.Sentence;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(description = "Write sentences with a trained model.")
final class GenerateCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private GivenModel given = new GivenModel();

  @Option(names = "--prompt", paramLabel = "TEXT", description = "Beginning of each sentence.")
  private String prompt = "";

  @Option(
      names = {"-n", "--sentences"},
      paramLabel = "N",
      defaultValue = "5",
      description = "How many sentences to write (${DEFAULT-VALUE}).")
  private int sentences;

  @Option(
      names = "--max-length",
      paramLabel = "N",
      defaultValue = "200",
      description = "Most tokens of a sentence after the prompt (${DEFAULT-VALUE}).")
  private int maxLength;

  @Option(
      names = "--temperature",
      paramLabel = "T",
      defaultValue = "1",
      description =
          "Lower values favour probable tokens, and 0 takes the most probable one (${DEFAULT-VALUE}).")
  private double temperature;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed that makes the sentences repeatable (default: a random seed).")
  private @Nullable Long seed;

  @Option(names = "--allow-unknown", description = "Let the model write <unk>.")
  private boolean allowsUnknown;

  @Option(names = "--json", description = "Print each sentence as a line of JSON.")
  private boolean json;

  @Override
  public Integer call() throws CommandException {
    require(sentences >= 1, "--sentences is %d. It must be at least 1.".formatted(sentences));
    require(maxLength >= 1, "--max-length is %d. It must be at least 1.".formatted(maxLength));
    require(
        temperature >= 0 && Double.isFinite(temperature),
        "--temperature is %s. It must be a number of at least 0.".formatted(temperature));
    try (ExportedModel model = given.open()) {
      generate(model, seed == null ? ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE) : seed);
    } catch (ArithmeticException e) {
      throw given.diverged();
    }
    return ExitCode.OK.code();
  }

  private void require(boolean holds, String message) {
    if (!holds) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }

  private void generate(ExportedModel model, long chosenSeed) {
    Lexicon lexicon = model.lexicon();
    List<String> tokens = lexicon.promptTokens(prompt);
    List<String> unknown = tokens.stream().filter(lexicon::isUnknown).distinct().toList();
    if (!unknown.isEmpty()) {
      spec.commandLine()
          .getErr()
          .printf(
              "nas: the model does not know these %s of the prompt, and %s: %s%n",
              lexicon.hasCharacters() ? "characters" : "words",
              lexicon.skipsUnknown() ? "skips them" : "reads them as <unk>",
              String.join(" ", unknown));
    }
    SentenceSampler sampler =
        new SentenceSampler(
            model,
            tokens,
            new SentenceSampler.Settings(maxLength, temperature, allowsUnknown),
            new SplittableRandom(chosenSeed));
    PrintWriter console = spec.commandLine().getOut();
    for (int i = 0; i < sentences && !console.checkError(); i++) {
      Sentence sentence = sampler.next();
      console.println(json ? jsonLine(sentence, chosenSeed, unknown) : sentence.text());
    }
  }

  private static String jsonLine(Sentence sentence, long seed, List<String> unknown) {
    ObjectNode line =
        JsonNodeFactory.instance
            .objectNode()
            .put("type", "sentence")
            .put("text", sentence.text())
            .put("tokens", sentence.tokens())
            .put("complete", sentence.complete())
            .put("seed", seed);
    unknown.forEach(line.putArray("unknown_in_prompt")::add);
    return line.toString();
  }
}
