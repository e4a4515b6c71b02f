package org.actornas.deploy.command;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.Stack;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.languagemodel.inference.Sampling;
import org.actornas.languagemodel.inference.TextSampler;
import org.actornas.languagemodel.inference.TextSampler.Request;
import org.actornas.languagemodel.inference.TextSampler.Sample;
import org.actornas.languagemodel.inference.TextSampler.Unit;
import org.actornas.protocol.log.Labelled;
import org.actornas.text.corpus.Conversation;
import org.actornas.text.corpus.Lexicon;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

@Command(description = "Write sentences, a passage or documents with a trained model.")
final class GenerateCommand implements Callable<Integer> {
  private static final int SENTENCE_LENGTH = 200;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private GivenModel given = new GivenModel();

  @Option(
      names = "--prompt",
      paramLabel = "TEXT",
      description = "Beginning of each text. It may end inside a word.")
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
      names = "--documents",
      paramLabel = "N",
      description = "Write N whole documents, in place of sentences.")
  private @Nullable Integer documents;

  @Option(
      names = "--message",
      paramLabel = "TEXT",
      description =
          "Write the answer to a user's message, with a model of conversations. --prompt gives the earlier lines.")
  private @Nullable String message;

  @Option(
      names = "--stop",
      paramLabel = "TEXT",
      parameterConsumer = StopText.class,
      description =
          "End each text before this one, in which \\n may stand for a line end and \\t for a tab; may be repeated.")
  private List<String> stops = new ArrayList<>();

  @Option(
      names = "--max-length",
      paramLabel = "N",
      description =
          "Most tokens after the prompt (200 for a sentence, 2000 for a document or an answer).")
  private @Nullable Integer maxLength;

  @Option(
      names = "--temperature",
      paramLabel = "T",
      description =
          "Lower values favour probable tokens, and 0 takes the most probable one (default: that of best/sampling.json, or 1).")
  private @Nullable Double temperature;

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

  @Option(names = "--json", description = "Print each text as a line of JSON.")
  private boolean json;

  @Override
  public Integer call() throws CommandException {
    require(sentences >= 1, "--sentences is %d. It must be at least 1.".formatted(sentences));
    require(
        maxLength == null || maxLength >= 1,
        "--max-length is %d. It must be at least 1.".formatted(maxLength));
    require(
        temperature == null || (temperature >= 0 && Double.isFinite(temperature)),
        "--temperature is %s. It must be a number of at least 0.".formatted(temperature));
    require(
        topP > 0 && topP <= 1, "--top-p is %s. It must be above 0, and at most 1.".formatted(topP));
    require(remembered >= 0, "--remember is %d. It must be at least 0.".formatted(remembered));
    require(
        passage == null || passage >= 1,
        "--tokens is %d. It must be at least 1.".formatted(passage));
    require(
        documents == null || documents >= 1,
        "--documents is %d. It must be at least 1.".formatted(documents));
    require(!stops.contains(""), "--stop is empty. It must be the text before which to stop.");
    requireAlone("--tokens", "--sentences", "--max-length", "--documents", "--message");
    requireAlone("--documents", "--sentences", "--message");

    try (ExportedModel model = given.open()) {
      generate(model, seed == null ? ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE) : seed);
    } catch (ArithmeticException e) {
      throw given.diverged();
    }
    return ExitCode.OK.code();
  }

  /** Takes any text, even two hyphens. A text with an escape stops in both of its meanings. */
  static final class StopText implements IParameterConsumer {
    @Override
    public void consumeParameters(Stack<String> arguments, ArgSpec option, CommandSpec command) {
      if (arguments.isEmpty()
          || command.optionsMap().containsKey(arguments.peek().split("=", 2)[0])) {
        throw new ParameterException(
            command.commandLine(), "--stop needs the text before which to stop.");
      }
      String text = arguments.pop();
      option
          .<List<String>>getValue()
          .addAll(
              List.of(text, text.replace("\\n", "\n").replace("\\r", "\r").replace("\\t", "\t")));
    }
  }

  private void require(boolean holds, String message) {
    if (!holds) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }

  private void requireAlone(String option, String... others) {
    ParseResult found = spec.commandLine().getParseResult();
    for (String other : others) {
      require(
          !found.hasMatchedOption(option) || !found.hasMatchedOption(other),
          "%s and %s exclude each other. Give only one.".formatted(option, other));
    }
  }

  private Request request(Lexicon lexicon) {
    if (passage != null) {
      return new Request(Unit.PASSAGE, prompt, passage, stops);
    }
    int most = Objects.requireNonNullElse(maxLength, TextSampler.DOCUMENT_LENGTH);
    if (message != null) {
      require(
          lexicon.conventions().conversations(),
          "--message needs a model of conversations, but this one has learned plain text. Use --prompt, or train with --text on conversations in JSON Lines or CSV.");
      return new Request(Unit.ANSWER, Conversation.prompt(prompt, message), most, stops);
    }
    if (documents != null) {
      require(
          lexicon.hasDocuments(),
          "--documents needs a model that has seen where documents end. Use --tokens with --stop, or train with --text on JSON Lines or a folder, and with --recipe one-stage or --set corpus.documents=true.");
      return new Request(Unit.DOCUMENT, prompt, most, stops);
    }
    return new Request(
        Unit.SENTENCE, prompt, Objects.requireNonNullElse(maxLength, SENTENCE_LENGTH), stops);
  }

  private boolean writesWholeTexts() {
    return documents != null || message != null;
  }

  private int count() {
    boolean isOne =
        passage != null
            || (message != null
                && !spec.commandLine().getParseResult().hasMatchedOption("--sentences"));
    return documents != null ? documents : isOne ? 1 : sentences;
  }

  private void generate(ExportedModel model, long chosenSeed) {
    Request request = request(model.lexicon());
    List<String> unknown = unknownWords(model.lexicon());
    Sampling sampling =
        new Sampling(
            Objects.requireNonNullElse(temperature, model.temperature()),
            topP,
            allowsUnknown,
            remembered);
    TextSampler sampler = new TextSampler(model, request, sampling);
    SplittableRandom random = new SplittableRandom(chosenSeed);
    String beginning = message == null ? sampler.prompt() : "";
    PrintWriter console = spec.commandLine().getOut();
    for (int i = 0; i < count() && !console.checkError(); i++) {
      if (!json) {
        console.print(i > 0 && writesWholeTexts() ? System.lineSeparator() : "");
        print(sampler.begin(random, 0), beginning, request);
        continue;
      }
      Sample sample = sampler.next(random);
      ObjectNode line =
          JsonNodeFactory.instance
              .objectNode()
              .put("type", Labelled.labelOf(request.unit()))
              .put("text", beginning + sample.added())
              .put("tokens", sample.tokens());
      if (request.unit() != Unit.PASSAGE || !stops.isEmpty()) {
        line.put("complete", sample.complete());
      }
      unknown.forEach(line.put("seed", chosenSeed).putArray("unknown_in_prompt")::add);
      console.println(line);
    }
  }

  /** Prints a text as it is drawn. */
  private void print(TextSampler.Draft draft, String beginning, Request request) {
    PrintWriter console = spec.commandLine().getOut();
    console.print(beginning);
    while (draft.hasNext()) {
      if (console.append(draft.next().text()).checkError()) { // also flushes
        return;
      }
    }
    Sample sample = draft.finish();
    if (request.unit() == Unit.SENTENCE || !(beginning + sample.added()).endsWith("\n")) {
      console.println();
    }
    if (!console.checkError() && writesWholeTexts() && !sample.complete()) {
      spec.commandLine()
          .getErr()
          .printf(
              Locale.ROOT,
              "nas: the text is cut off after %,d tokens. --max-length allows more.%n",
              sample.tokens());
    }
  }

  /** Returns the words of the prompt that the model does not know, and warns of them. */
  private List<String> unknownWords(Lexicon lexicon) {
    List<String> unknown =
        lexicon.promptTokens(prompt).stream().filter(lexicon::isUnknown).distinct().toList();
    if (!unknown.isEmpty()) {
      spec.commandLine()
          .getErr()
          .printf(
              "nas: the model does not know these %s of the prompt, and %s: %s%n",
              lexicon.hasCharacters() ? "characters" : "words",
              lexicon.skipsUnknown() ? "skips them" : "reads them as <unk>",
              String.join(" ", unknown));
    }
    return unknown;
  }
}
