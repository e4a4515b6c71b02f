package org.actornas.analysis.report;

import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Deletes the figures and tables that only an earlier report had. The captions of its page list its
 * files, so the user's own files stay.
 */
final class StaleFigures {
  private static final Pattern LIST = Pattern.compile("<span class=\"files\">(.*?)</span>");

  private static final Pattern FILE = Pattern.compile("figures/([\\w -]+\\.(?:png|svg|pdf|csv))");

  private StaleFigures() {}

  /** Returns the files that a page lists; none if there is no page. */
  static Set<String> listedIn(Path page) throws IOException {
    // this charset also reads a damaged page
    return Files.isRegularFile(page)
        ? listed(Files.readString(page, StandardCharsets.ISO_8859_1))
        : Set.of();
  }

  /** Deletes those of an earlier page's files that the present page does not list. */
  static void delete(Set<String> earlier, Path page) throws IOException {
    Set<String> current = listedIn(page);
    for (String name : earlier) {
      if (!current.contains(name)) {
        Files.deleteIfExists(page.resolveSibling("figures").resolve(name));
      }
    }
  }

  private static Set<String> listed(String html) {
    return LIST.matcher(html)
        .results()
        .flatMap(list -> FILE.matcher(list.group(1)).results())
        .map(file -> file.group(1))
        .collect(toSet());
  }
}
