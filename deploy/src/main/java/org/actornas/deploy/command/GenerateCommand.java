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
import org.actornas.recurrent.inference.Sampling;
import org.actornas.recurrent.inference.SentenceSampler;
import org.actornas.recurrent.inference.SentenceSampler.Sentence;
import org.actornas.recurrent.inference.TextSampler;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(description = "Write sentences or a passage with a trained model.")
final class GenerateCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private GivenModel given = new GivenModel();

  @Option(
      names = "--prompt",
      paramLabel = "TEXT",
      description = "Beginning of the passage or of each sentence.")
  private String prompt = "";

  @Option(
      names = "--tokens",
      paramLabel = "N",
      description =
          "Write one passage of N tokens, over lines and paragraphs, in place of sentences.")
  private @Nullable Long passage;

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
      names = "--top-p",
      paramLabel = "P",
      defaultValue = "1",
      description =
          "Draw only from the most probable tokens whose probabilities sum to P (${DEFAULT-VALUE}).")
  private double topP;

  @Option(
      names = "--remember",
      paramLabel = "N",
      description =
          "How many of its own last tokens a model with copying can copy, besides the newest one and the prompt (${DEFAULT-VALUE}).")
  private int remembered = Sampling.USUAL_REMEMBERED;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed that makes the text repeatable (default: a random seed).")
  private @Nullable Long seed;

  @Option(names = "--allow-unknown", description = "Let the model write <unk>.")
  private boolean allowsUnknown;

  @Option(names = "--json", description = "Print each sentence or the passage as a line of JSON.")
  private boolean json;

  @Override
  public Integer call() throws CommandException {
    require(sentences >= 1, "--sentences is %d. It must be at least 1.".formatted(sentences));
    require(maxLength >= 1, "--max-length is %d. It must be at least 1.".formatted(maxLength));
    require(
        temperature >= 0 && Double.isFinite(temperature),
        "--temperature is %s. It must be a number of at least 0.".formatted(temperature));
    require(
        topP > 0 && topP <= 1, "--top-p is %s. It must be above 0, and at most 1.".formatted(topP));
    require(remembered >= 0, "--remember is %d. It must be at least 0.".formatted(remembered));
    if (passage != null) {
      require(passage >= 1, "--tokens is %d. It must be at least 1.".formatted(passage));
      for (String other : List.of("--sentences", "--max-length")) {
        require(
            !spec.commandLine().getParseResult().hasMatchedOption(other),
            "--tokens and %s exclude each other. Give only one.".formatted(other));
      }
    }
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
    Sampling sampling = new Sampling(temperature, topP, allowsUnknown, remembered);
    SplittableRandom random = new SplittableRandom(chosenSeed);
    PrintWriter console = spec.commandLine().getOut();
    if (passage != null) {
      String text = write(new TextSampler(model, tokens, sampling, random), passage, console);
      if (json) {
        console.println(withOrigin(jsonLine("passage", text, passage), chosenSeed, unknown));
      }
      return;
    }
    SentenceSampler sampler = new SentenceSampler(model, tokens, maxLength, sampling, random);
    for (int i = 0; i < sentences && !console.checkError(); i++) {
      Sentence sentence = sampler.next();
      console.println(
          json
              ? withOrigin(
                  jsonLine("sentence", sentence.text(), sentence.tokens())
                      .put("complete", sentence.complete()),
                  chosenSeed,
                  unknown)
              : sentence.text());
    }
  }

  /** Prints a passage as it is drawn, unless JSON is wanted. Returns it. */
  private String write(TextSampler sampler, long tokens, PrintWriter console) {
    StringBuilder text = new StringBuilder();
    // checkError also flushes
    for (long i = 0; i <= tokens && !console.checkError(); i++) {
      String more = i == 0 ? sampler.prompt() : sampler.next();
      text.append(more);
      console.print(json ? "" : more);
    }
    if (!json && !text.toString().endsWith("\n")) {
      console.println();
    }
    return text.toString();
  }

  private static ObjectNode jsonLine(String type, String text, long tokens) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("type", type)
        .put("text", text)
        .put("tokens", tokens);
  }

  private static String withOrigin(ObjectNode line, long seed, List<String> unknown) {
    unknown.forEach(line.put("seed", seed).putArray("unknown_in_prompt")::add);
    return line.toString();
  }
}
