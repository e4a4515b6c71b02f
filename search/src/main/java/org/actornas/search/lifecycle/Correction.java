package org.actornas.search.lifecycle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.trial.Trial;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.Runs;
import org.actornas.search.config.SearchConfig;

/**
 * Lets a tuning search that has no result change what it runs and reads. The search then begins
 * anew in its folder. The trials' own folders stay, so a program may continue from its files.
 */
final class Correction {
  private Correction() {}

  /**
   * Whether new settings change one of the {@link SearchConfig#CORRECTABLE} keys, and may do so.
   */
  static boolean isWanted(Path run, ResolvedConfig stored, ResolvedConfig now) {
    return !SearchConfig.CORRECTABLE.stream().allMatch(key -> stored.agreesWith(now, key))
        && !stored.settings().problem().schedule().usesSharedWeights()
        && !hasResult(run);
  }

  static boolean hasResult(Path run) {
    try {
      return Runs.at(run).history(warning -> {}).stream().anyMatch(Trial::hasOwnResult);
    } catch (IOException e) {
      return true; // what cannot be read may have results
    }
  }

  /**
   * Deletes the state of the search. Call it before config.conf changes: after a kill on the way,
   * the run then lacks only failed trials, and has no checkpoint that contradicts its settings.
   */
  static void forgetTrials(Path run, FileChanges files) throws IOException {
    files.delete(RunFile.FACTS.in(run));
    for (RunFile folder : List.of(RunFile.CHECKPOINTS, RunFile.CURVES)) {
      if (Files.isDirectory(folder.in(run), LinkOption.NOFOLLOW_LINKS)) {
        List<Path> all = new ArrayList<>(Disk.list(folder.in(run)));
        // a checkpoint goes before the files that it names
        all.sort(Comparator.comparing(file -> !file.toString().endsWith(".json")));
        for (Path file : all) {
          files.delete(file);
        }
        files.delete(folder.in(run));
      }
    }
    files.delete(RunFile.HISTORY.in(run));
    files.delete(RunFile.EPOCHS.in(run));
  }
}
