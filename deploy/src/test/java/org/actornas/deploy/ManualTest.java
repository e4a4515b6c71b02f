package org.actornas.deploy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the length of the manual, its links, and the links that lead into it. */
class ManualTest {
  private static final Path ROOT = Path.of("..");
  private static final Path DOCS = ROOT.resolve("docs");
  private static final Pattern LINKED_PAGE = Pattern.compile("\\]\\(([\\w-]+\\.md)\\)");
  private static final Pattern NAMED_PAGE =
      Pattern.compile("docs/([\\w/-]+\\.(?:md|yaml))(#[\\w-]+)?");
  private static final Pattern WORD = Pattern.compile("\\S+");

  @Test
  void each_link_leads_to_a_file_and_a_heading() throws IOException {
    assertThat(Manual.brokenLinks(ROOT)).isEmpty();
  }

  @Test
  void each_page_and_heading_that_a_source_names_exists() throws IOException {
    List<String> named = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    for (Path source : sources()) {
      // this charset also reads a binary file
      for (MatchResult name :
          NAMED_PAGE.matcher(Files.readString(source, ISO_8859_1)).results().toList()) {
        named.add(name.group());
        if (!Manual.exists(DOCS.resolve(name.group(1)), name.group(2))) {
          missing.add(source + ": " + name.group());
        }
      }
    }
    assertThat(named).contains("docs/gpu.md#check-the-gpu", "docs/python.md");
    assertThat(missing).isEmpty();
  }

  private static List<Path> sources() throws IOException {
    List<Path> places = new ArrayList<>();
    try (Stream<Path> modules = Files.list(ROOT)) {
      modules.map(module -> module.resolve("src/main")).filter(Files::exists).forEach(places::add);
    }
    Stream.of("conf", "examples", "python/actornas", "docs/openapi.yaml")
        .map(ROOT::resolve)
        .forEach(places::add);
    List<Path> sources = new ArrayList<>();
    for (Path place : places) {
      try (Stream<Path> files = Files.walk(place)) {
        files
            .filter(file -> Files.isRegularFile(file) && !file.toString().endsWith(".pyc"))
            .forEach(sources::add);
      }
    }
    return sources;
  }

  @Test
  void the_manual_has_at_most_65000_words() throws IOException {
    long words = 0;
    for (Path page : Manual.pages(ROOT)) {
      words += page.startsWith(DOCS) ? WORD.matcher(Files.readString(page)).results().count() : 0;
    }

    assertThat(words).isBetween(1L, 65_000L);
  }

  @Test
  void tutorials_guides_and_concepts_have_at_most_20000_words() throws IOException {
    String index = Files.readString(DOCS.resolve("index.md"));
    List<String> pages =
        LINKED_PAGE
            .matcher(index.substring(0, index.indexOf("## Reference")))
            .results()
            .map(link -> link.group(1))
            .toList();
    long words = 0;
    for (String page : pages) {
      words += WORD.matcher(Files.readString(DOCS.resolve(page))).results().count();
    }

    assertThat(pages).contains("tutorial-text.md", "tune.md", "glossary.md");
    assertThat(words).isLessThanOrEqualTo(20_000);
  }
}
