package org.actornas.deploy.command;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.languagemodel.ConfiguredCorpus;
import org.actornas.languagemodel.fit.FirstLines;
import org.actornas.runs.CorpusFacts;
import org.actornas.runs.RunFacts;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.lifecycle.FittedDefaults;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.CorpusException;

/** Checks the corpus of a command before the command writes anything. */
final class CorpusChecks {
  private static final Pattern PRESET = Pattern.compile("preset/(.+)\\.conf(:\\d+)?");

  private CorpusChecks() {}

  /** Resolves a configuration for this machine and checks that its corpus can be read. */
  static ResolvedConfig resolve(ConfigSources sources)
      throws InvalidConfigException, CommandException {
    return here(sources.resolve());
  }

  /** Adapts a configuration to this machine and checks that its corpus can be read. */
  static ResolvedConfig here(ResolvedConfig resolved) throws CommandException {
    requireFiles(resolved);
    return resolved.on(Runtime.getRuntime().availableProcessors());
  }

  /** Fits the defaults of a new search on this machine to its text. */
  static ResolvedConfig fitted(ResolvedConfig written, Consumer<FirstLines> lines)
      throws CommandException, SearchFailedException {
    return FittedDefaults.of(written, here(written).settings().workers().count(), lines);
  }

  /**
   * Checks that the files of the corpus can be read.
   *
   * @throws CommandException with {@link ExitCode#CORPUS} if a file cannot be read
   */
  static void requireFiles(ResolvedConfig config) throws CommandException {

    try {
      config.settings().text().ifPresent(ConfiguredCorpus::requireFiles);
    } catch (CorpusException e) {
      Matcher preset = PRESET.matcher(config.source("nas.corpus.path"));
      if (!preset.matches()) {
        throw new CommandException(ExitCode.CORPUS, e);
      }
      throw new CommandException(
          ExitCode.CORPUS,
          "the preset %s needs --data FOLDER: its corpus, Penn Treebank, is licensed and does not ship. Any text file, or any folder with train.txt, valid.txt and test.txt, will do."
              .formatted(preset.group(1)),
          e);
    }
  }

  /**
   * Checks that a finished search used this corpus. Does nothing if the run is not finished or has
   * no corpus.
   *
   * @throws SearchFailedException if the run used another corpus, or its run.json cannot be read
   */
  static void requireSame(Path run, Corpus corpus, String advice) throws SearchFailedException {
    if (hashOfSearch(run).filter(hash -> !hash.equals(corpus.hash())).isPresent()) {
      throw new SearchFailedException(
          Reason.CORPUS,
          "%s is not the corpus of %s, or is read by other rules.%s %s"
              .formatted(corpus.name(), run, changedFiles(run, corpus), advice));
    }
  }

  static Optional<String> hashOfSearch(Path run) throws SearchFailedException {
    return RunFacts.exist(run)
        ? RunDirectory.facts(run).corpus().map(CorpusFacts::hash)
        : Optional.empty();
  }

  /** A sentence that names the files which are not those of a run, after a space; may be empty. */
  static String changedFiles(Path run, Corpus corpus) {
    return corpus.files().changesSince(run).map(" "::concat).orElse("");
  }
}
