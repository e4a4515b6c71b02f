package org.actornas.programs.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.actornas.runs.snapshots.Credentials;

/** The files and folders of a project that its command, its code or its settings name. */
final class NamedFiles {
  private static final int LONGEST_TEXT = 1 << 20;

  /** Matches a path, which may have a wildcard or a field that the program fills in. */
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_./*?{}%$+-]++");

  private static final Pattern QUOTED = Pattern.compile("(?<=[\"'])[^\"'\\n]{1,200}+(?=[\"'])");
  private static final Pattern VARYING = Pattern.compile("\\$?\\{[^{}/]*}|\\$\\w+|%\\w+|[*?]");

  private final Set<String> files = new HashSet<>();
  private final Set<String> folders = new HashSet<>();

  /** The names with a varying part, as regular expressions. */
  private final Set<String> patterns = new HashSet<>();

  void addArgument(String argument) {
    addPath(argument, true);
    addWords(argument, true);
  }

  /** A bare word of code is often a variable such as {@code data}, and so names no folder. */
  void addSource(Path file) throws IOException {
    String text = Credentials.start(file, LONGEST_TEXT);
    boolean quotesPaths = file.toString().matches(".+\\.(py|java|m?js|ts|[Rr]|jl|c|cc|cpp|rs|go)");
    addWords(text, !quotesPaths);
    QUOTED.matcher(text).results().forEach(quoted -> addPath(quoted.group(), true));
  }

  private void addWords(String text, boolean mayBeFolders) {
    WORD.matcher(text)
        .results()
        .map(MatchResult::group)
        .forEach(word -> addPath(word, mayBeFolders));
  }

  private void addPath(String path, boolean mayBeFolder) {
    String[] names = path.split("/");
    if (names.length == 0) {
      return;
    }
    String last = names[names.length - 1];
    if (!VARYING.matcher(last).find()) {
      files.add(last);
      if (mayBeFolder) {
        folders.add(last);
      }
    } else if (last.matches(".*\\.[A-Za-z]\\w*") && mayBeFolder) {
      patterns.add("\\Q" + VARYING.matcher(last).replaceAll("\\\\E.*\\\\Q") + "\\E");
    } else if (names.length > 1) {
      folders.add(names[names.length - 2]);
    }
  }

  /**
   * @param file relative to the project
   */
  boolean has(Path file) {
    for (Path folder = file.getParent(); folder != null; folder = folder.getParent()) {
      if (folders.contains(String.valueOf(folder.getFileName()))) {
        return true;
      }
    }
    String name = String.valueOf(file.getFileName());
    return files.contains(name) || patterns.stream().anyMatch(name::matches);
  }
}
