package org.actornas.search.lifecycle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.ConfiguredCorpus;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.UnfinishedModel;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.Reading;

/**
 * Loads the language model of a folder such as {@code best/}, which any release may have written.
 */
public final class ModelFolder {
  /** The rules of the releases that recorded none. */
  private static final Reading EARLIEST = new Reading(0, Reading.Tokens.ASCII_WORDS, "");

  private ModelFolder() {}

  /**
   * Loads a model. The caller closes it.
   *
   * @throws IOException with a message for the user, if a file is missing or damaged
   */
  public static ExportedModel open(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      throw new IOException(
          folder + " is not a folder. Give that of a trained model, such as runs/book/best.");
    }
    String marker =
        Files.exists(folder.resolve(UnfinishedModel.FILE))
            ? UnfinishedModel.FILE
            : RunFile.TRAINING_RESULT.fileName();
    for (String file : List.of(marker, Lexicon.VOCABULARY_FILE, ExportedModel.GRAPH_FILE)) {
      if (!Files.isRegularFile(folder.resolve(file))) {
        throw new IOException(
            "%s is missing. A model needs the whole folder best/ of a trained run. A search that was stopped before its model trained has none until you resume it."
                .formatted(folder.resolve(file)));
      }
    }
    try {
      return ExportedModel.open(folder, Lexicon.read(folder, readingOfRun(folder)));
    } catch (DamagedFileException e) {
      throw new IOException(e.getMessage() + ". Copy or train the model again.", e);
    } catch (IOException e) {
      throw new IOException("cannot read %s: %s".formatted(folder, e), e);
    } catch (InvalidConfigException | SearchFailedException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Whether a folder is the {@code best/} of a run, and not a copy. */
  public static boolean isInRun(Path folder) {
    return folder.endsWith(RunFile.BEST.fileName())
        && Files.isRegularFile(RunFile.CONFIG.in(folder.resolveSibling("")));
  }

  private static Reading readingOfRun(Path folder)
      throws InvalidConfigException, SearchFailedException {
    return isInRun(folder) && !Files.exists(folder.resolve(Lexicon.READING_FILE))
        ? LifeCycle.stored(folder.resolveSibling(""))
            .settings()
            .text()
            .map(ConfiguredCorpus::reading)
            .orElse(EARLIEST)
        : EARLIEST;
  }
}
