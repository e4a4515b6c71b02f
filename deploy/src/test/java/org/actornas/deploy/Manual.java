package org.actornas.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the documentation in the root folder of a clone or of a distribution. */
public final class Manual {
  /** Matches the file and the anchor of a link. Links to other sites have a colon. */
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:]*)(#[^)]*)?\\)");

  private Manual() {}

  /** Lists the Markdown files in the root folder and in {@code docs/}. */
  public static List<Path> pages(Path root) throws IOException {
    try (Stream<Path> top = Files.list(root);
        Stream<Path> docs = Files.list(root.resolve("docs"))) {
      return Stream.concat(top, docs)
          .filter(file -> file.toString().endsWith(".md"))
          .sorted()
          .toList();
    }
  }

  /** Lists the links whose file or heading is missing, or whose file is outside the root folder. */
  public static List<String> brokenLinks(Path root) throws IOException {
    Path folder = root.toRealPath();
    List<String> broken = new ArrayList<>();
    for (Path page : pages(folder)) {
      for (MatchResult link : LINK.matcher(prose(page)).results().toList()) {
        Path target =
            link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)).normalize();
        if (!target.startsWith(folder) || !exists(target, link.group(2))) {
          broken.add(folder.relativize(page) + ": " + link.group());
        }
      }
    }
    return broken;
  }

  /** Keeps the first sentence of a text, and the further ones that match a regular expression. */
  static String shortened(String text, String kept) {
    List<String> sentences = List.of(text.split("(?<=[^ .]\\.) "));
    return Stream.concat(
            sentences.stream().limit(1),
            sentences.stream().skip(1).filter(sentence -> sentence.matches(kept)))
        .collect(Collectors.joining(" "));
  }

  /** Whether a file exists, and has the heading of an anchor such as {@code #memory}. */
  static boolean exists(Path file, @Nullable String anchor) throws IOException {
    return Files.exists(file) && (anchor == null || anchors(file).contains(anchor));
  }

  /** Reads a page without its code blocks, whose text can look like a link or a heading. */
  private static String prose(Path page) throws IOException {
    return Files.readString(page).replaceAll("(?ms)^ *```.*?^ *```", "");
  }

  /** The anchors of a page's headings, as GitHub names them. */
  private static List<String> anchors(Path page) throws IOException {
    return prose(page)
        .lines()
        .filter(line -> line.matches("#+ .*"))
        .map(line -> line.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT))
        .map(line -> "#" + line.replaceAll("[^a-z0-9 _-]", "").replace(' ', '-'))
        .toList();
  }
}
