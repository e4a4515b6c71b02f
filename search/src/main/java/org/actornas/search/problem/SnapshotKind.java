package org.actornas.search.problem;

import java.nio.file.Path;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.CodeVersion;
import org.actornas.search.config.SearchConfig;

/** The snapshots that travel with a search. Each has a key in {@code facts} and a run's folder. */
public enum SnapshotKind {
  CODE(RunFile.CODE),
  TEXT(RunFile.TEXT),
  DATA(RunFile.DATA);

  private final RunFile folder;

  SnapshotKind(RunFile folder) {
    this.folder = folder;
  }

  /** The name of the key and of the folder. */
  public String label() {
    return folder.toString();
  }

  public String key() {
    return "nas.facts." + folder;
  }

  public CodeVersion version(SearchConfig search) {
    return switch (this) {
      case CODE -> search.shipping().version();
      case TEXT -> search.shipping().sentText();
      case DATA -> search.shipping().sentData();
    };
  }

  public boolean isSent(SearchConfig search) {
    return !version(search).snapshot().isEmpty();
  }

  /** The folder in which a run keeps such snapshots. */
  public Path in(Path run) {
    return folder.in(run);
  }

  /** The ZIP file of a search in a run. */
  public Path archive(SearchConfig search, Path run) {
    return version(search).in(in(run));
  }

  /** The folder with the unpacked text or data. */
  public Path unpacked(SearchConfig search, Path run) {
    return in(run).resolve(version(search).snapshot());
  }

  /** Says that a run's archive has another hash than its name. */
  public String damage(SearchConfig search) {
    return "the run's file %s/%s.zip is damaged. %s"
        .formatted(
            folder,
            version(search).snapshot(),
            this == TEXT
                ? "Submit the search again"
                : "Stop the search, and resume it with --code");
  }
}
