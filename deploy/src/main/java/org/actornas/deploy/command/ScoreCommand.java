package org.actornas.deploy.command;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.actornas.deploy.terminal.TextTable;
import org.actornas.recurrent.inference.ExportedModel;
import org.actornas.recurrent.inference.TextScore;
import org.actornas.recurrent.training.BitsPerByte;
import org.actornas.text.corpus.CorpusException;
import org.actornas.text.corpus.Lexicon;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    description =
        "Compute the perplexity of a text with a trained model, and for subwords its bits per byte.")
final class ScoreCommand implements Callable<Integer> {
  /** Limits the memory, because each stream needs a probability for each word. */
  private static final int MAX_STREAMS = 4096;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private GivenModel given = new GivenModel();

  @Parameters(index = "1", paramLabel = "FILE", description = "Text file, or - for standard input.")
  private Path file = Path.of("");

  @Option(
      names = "--per-line",
      description = "Score each line on its own, and print a table with tabs.")
  private boolean perLine;

  @Option(
      names = "--streams",
      paramLabel = "N",
      description = "Cut the text into N streams, as a training run does with the test split.")
  private @Nullable Long streams;

  @Option(
      names = "--text-field",
      paramLabel = "NAME",
      description = "Field of JSON records that has the text (default: as in the training).")
  private @Nullable String textField;

  @Option(names = "--json", description = "Print the scores as lines of JSON.")
  private boolean json;

  @Override
  public Integer call() throws CommandException {
    if (streams != null && (streams < 1 || streams > MAX_STREAMS)) {
      throw new ParameterException(
          spec.commandLine(),
          "--streams is %d. It must be from 1 to %d.".formatted(streams, MAX_STREAMS));
    }
    if (streams != null && perLine) {
      throw new ParameterException(
          spec.commandLine(), "--streams and --per-line exclude each other. Give only one.");
    }
    try (ExportedModel model = given.open()) {
      Lexicon lexicon = model.lexicon();
      List<String> text = read(textField == null ? lexicon : lexicon.withTextField(textField));
      printTotal(perLine ? printLines(model, text) : score(model, text), lexicon);
    }
    return ExitCode.OK.code();
  }

  private List<String> read(Lexicon lexicon) throws CommandException {
    try {
      if (file.toString().equals("-")) {
        return readCopy(lexicon, System.in, "standard input");
      } else if (Files.isRegularFile(file)) {
        return readFile(lexicon, file, file.toString());
      } else if (!Files.exists(file) || Files.isDirectory(file)) {
        throw new CommandException(
            ExitCode.CORPUS,
            "%s %s. Name a file with text, or - for standard input."
                .formatted(file, Files.exists(file) ? "is a folder" : "does not exist"));
      }
      try (InputStream pipe = Files.newInputStream(file)) {
        return readCopy(lexicon, pipe, file.toString());
      }
    } catch (IOException e) {
      throw new CommandException(ExitCode.CORPUS, "cannot read %s: %s".formatted(file, e), e);
    }
  }

  /** Saves a pipe to a file, because the reader needs a second pass to explain a wrong encoding. */
  private List<String> readCopy(Lexicon lexicon, InputStream pipe, String name)
      throws IOException, CommandException {
    // only its name says that a raw text consists of records
    boolean isJson = lexicon.reading().isRaw() && textField != null;
    Path copy = Files.createTempFile("nas-score-", isJson ? ".jsonl" : ".txt");
    copy.toFile().deleteOnExit(); // for Ctrl-C
    try {
      try (OutputStream out = Files.newOutputStream(copy)) {
        pipe.transferTo(out);
      }
      return readFile(lexicon, copy, name);
    } finally {
      Files.deleteIfExists(copy);
    }
  }

  private List<String> readFile(Lexicon lexicon, Path source, String name) throws CommandException {
    UnaryOperator<String> reworded = message -> message.replace(source.toString(), name);
    try {
      return lexicon.tokens(source, "--text-field", doubt -> warn(reworded.apply(doubt)));
    } catch (CorpusException e) {
      throw new CommandException(
          ExitCode.CORPUS, reworded.apply(String.valueOf(e.getMessage())), e);
    }
  }

  private TextScore score(ExportedModel model, List<String> text) throws CommandException {
    TextScore score;
    try {
      score =
          streams == null
              ? TextScore.of(model, text)
              : TextScore.inStreams(model, text, streams.intValue());
    } catch (IllegalArgumentException e) {
      throw new CommandException(ExitCode.CORPUS, e);
    }
    if (!Double.isFinite(score.logProbability())) {
      throw given.diverged();
    }
    return score;
  }

  /** Prints the score of each line, and returns their sum. */
  private TextScore printLines(ExportedModel model, List<String> text) throws CommandException {
    PrintWriter console = spec.commandLine().getOut();
    if (!json) {
      console.println("line\tperplexity\tlog_probability\ttokens\tunknown\ttext");
    }
    TextScore total = TextScore.EMPTY;
    Lexicon lexicon = model.lexicon();
    List<List<String>> lines = lexicon.lines(text);
    for (int line = 1; line <= lines.size() && !console.checkError(); line++) {
      List<String> tokens = lines.get(line - 1);
      TextScore score = score(model, tokens);
      String words =
          lexicon.reading().isRaw()
              ? lexicon.text(tokens).replaceFirst("\\r?\\n\\z", "")
              : lexicon.text(tokens.subList(0, tokens.size() - 1));
      console.println(
          json
              ? jsonLine("line", score).put("line", line).put("text", words).toString()
              : "%d\t%.2f\t%.3f\t%d\t%d\t%s"
                  .formatted(
                      line,
                      score.perplexity(),
                      score.logProbability(),
                      score.tokens(),
                      score.unknownWords(),
                      words.replaceAll("[\\t\\r]", " ")));
      total = total.plus(score);
    }
    return total;
  }

  private void printTotal(TextScore score, Lexicon lexicon) {
    PrintWriter console = spec.commandLine().getOut();
    String unit = lexicon.hasCharacters() ? "characters" : "words";
    String share =
        "%.1f %% (%,d of %,d)"
            .formatted(100 * score.unknownShare(), score.unknownWords(), score.words());
    if (json) {
      console.println(jsonLine("summary", score));
    } else if (!perLine && lexicon.reading().isRaw()) {
      TextTable.lines(
              List.of(
                  List.of("perplexity", "%.2f".formatted(score.perplexity())),
                  List.of("bits per byte", BitsPerByte.text(score.bitsPerByte())),
                  List.of("tokens scored", "%,d".formatted(score.tokens()))))
          .forEach(console::println);
    } else if (!perLine) {
      TextTable.lines(
              List.of(
                  List.of("perplexity", "%.2f".formatted(score.perplexity())),
                  List.of("tokens scored", "%,d".formatted(score.tokens())),
                  List.of("unknown " + unit, share)))
          .forEach(console::println);
    }
    if (lexicon.skipsUnknown() && score.unknownWords() > 0) {
      warn("the model has no <unk>, so it skipped the unknown %s: %s.".formatted(unit, share));
    }
  }

  private static ObjectNode jsonLine(String type, TextScore score) {
    ObjectNode line =
        JsonNodeFactory.instance
            .objectNode()
            .put("type", type)
            .put("perplexity", Double.isFinite(score.perplexity()) ? score.perplexity() : null)
            .put("log_probability", score.logProbability())
            .put("tokens_scored", score.tokens())
            .put("unknown", score.unknownWords())
            .put("unknown_share", score.unknownShare());
    return score.bytes() == 0
        ? line
        : line.put("bits_per_byte", score.bitsPerByte()).put("bytes_scored", score.bytes());
  }

  private void warn(String message) {
    spec.commandLine().getErr().println("nas: " + message);
  }
}
