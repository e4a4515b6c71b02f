package org.actornas.deploy.command;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import org.actornas.deploy.terminal.ScorePrinter;
import org.actornas.languagemodel.inference.ArrivingLines;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.languagemodel.inference.ScoredText;
import org.actornas.languagemodel.inference.TextScore;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.text.corpus.CorpusException;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.TextLines;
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
      description = "Score each line on its own as it arrives, and print a table with tabs.")
  private boolean perLine;

  @Option(names = "--per-token", description = "Print the log probability of each token.")
  private boolean perToken;

  @Option(
      names = "--streams",
      paramLabel = "N",
      description = "Cut the text into N streams, as a training run does with the test split.")
  private @Nullable Long streams;

  @Option(
      names = "--text-field",
      paramLabel = "NAME",
      description =
          "Field of JSON records, or column of a table, that has the text (default: as in the training).")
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
    if (streams != null && (perLine || perToken)) {
      throw new ParameterException(
          spec.commandLine(),
          "--streams and %s exclude each other. Give only one."
              .formatted(perLine ? "--per-line" : "--per-token"));
    }
    try (ExportedModel model = given.open();
        InputStream in = open()) {
      score(model, in);
    } catch (CorpusException e) {
      throw new CommandException(ExitCode.CORPUS, e);
    } catch (IOException e) {
      throw new CommandException(ExitCode.CORPUS, "cannot read %s: %s".formatted(file, e), e);
    } catch (ArithmeticException e) {
      throw given.diverged();
    } catch (CancellationException e) {
      // the reader of the output has had enough, as head does
    }
    return ExitCode.OK.code();
  }

  private boolean readsInput() {
    return file.toString().equals("-");
  }

  private InputStream open() throws CommandException, IOException {
    if (!readsInput() && (!Files.exists(file) || Files.isDirectory(file))) {
      throw new CommandException(
          ExitCode.CORPUS,
          "%s %s. Name a file with text, or - for standard input."
              .formatted(file, Files.exists(file) ? "is a folder" : "does not exist"));
    }
    return readsInput() ? System.in : new FileInputStream(file.toFile()); // knows what a pipe holds
  }

  private void score(ExportedModel model, InputStream in) throws CommandException {
    Lexicon lexicon = model.lexicon();
    TextLines text =
        new TextLines(
            textField == null ? lexicon : lexicon.withTextField(textField),
            readsInput() ? "standard input" : file.toString(),
            textField != null,
            "--text-field",
            this::warn);
    ScorePrinter printer =
        new ScorePrinter(spec.commandLine().getOut(), this::warn, lexicon, json, perToken);
    if (perLine) {
      printer.endLines(new ArrivingLines(model, printer::lines).score(text, in));
    } else if (streams == null) {
      printer.text(ScoredText.of(model, withKnownAccents(model, text.tokens(in))));
    } else {
      try {
        printer.summary(TextScore.inStreams(model, text.tokens(in), streams.intValue()));
      } catch (IllegalArgumentException e) {
        throw new CommandException(ExitCode.CORPUS, e);
      }
    }
  }

  private List<String> withKnownAccents(ExportedModel model, List<String> tokens) {
    String text = model.lexicon().text(tokens);
    String known = model.normalized(text);
    if (known.equals(text)) {
      return tokens;
    }
    warn(
        "accents and other characters with two forms in Unicode are scored in the form that the model knows.");
    return model.lexicon().promptTokens(known);
  }

  private void warn(String message) {
    spec.commandLine().getErr().println(Diagnostic.warning("text-doubtful", message).line());
  }
}
