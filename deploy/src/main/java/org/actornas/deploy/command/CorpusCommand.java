package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.actornas.checkpoint.StagedFiles;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.text.FailureText;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.CorpusFolder;
import org.actornas.text.corpus.Split;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    description = {
      "Write the three splits of a text to a folder, as a search reads them.",
      "With --data, <unk> replaces the words that the vocabulary lacks, and a token <eos> ends each line."
    })
final class CorpusCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private SourceOptions config = new SourceOptions();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      required = true,
      description =
          "Folder to write train.txt, valid.txt and test.txt to. It must not contain them yet.")
  private Path out = Path.of("");

  @Override
  public Integer call() throws InvalidConfigException, CommandException, SearchFailedException {
    Corpus corpus = CorpusChecks.resolve(config.sources().forText()).settings().corpus().load();
    try {
      for (Split split : Split.values()) {
        if (Files.exists(out.resolve(split.label() + ".txt"))) {
          throw new FileAlreadyExistsException(out.resolve(split.label() + ".txt").toString());
        }
      }
      StagedFiles.write(out, "train.txt", empty -> CorpusFolder.write(empty, corpus));
    } catch (FileAlreadyExistsException e) {
      throw new CommandException(
          ExitCode.CONFIGURATION, "%s exists. Choose another --out".formatted(e.getFile()), e);
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.CONFIGURATION, "the text can't be written: " + FailureText.of(e), e);
    }
    corpus.diagnostics().forEach(one -> spec.commandLine().getErr().println(one.line()));
    spec.commandLine().getErr().flush();
    PrintWriter console = spec.commandLine().getOut();
    for (Split split : Split.values()) {
      console.printf(
          Locale.ROOT,
          "%s  %,d tokens%n",
          out.resolve(split.label() + ".txt"),
          corpus.tokens(split).length);
    }
    console.printf(
        Locale.ROOT,
        "%,d %s%n",
        corpus.vocabulary().size(),
        corpus.lexicon().reading().isRaw() ? "subwords" : "words with <eos> and <unk>");
    console.println(corpus.repetition().sentence());
    console.flush();
    return ExitCode.OK.code();
  }
}
