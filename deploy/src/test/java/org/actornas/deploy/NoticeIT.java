package org.actornas.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Compares the NOTICE of the built distribution with its jars. */
class NoticeIT {
  private static final Path DISTRIBUTION = Path.of("target", "actor-nas");

  /**
   * Matches a library in NOTICE: its title, its licence and its jars, which may take more lines.
   */
  private static final Pattern LIBRARY =
      Pattern.compile("(?m)^(\\S.*)\\n  Licence: +\\S.*\\n  Jars: +(.*(?:\\n {3,}.*)*)");

  /**
   * Matches the name of a jar: its artifact, the version of Scala, its version and a classifier.
   */
  private static final Pattern JAR = Pattern.compile("(.+?)(?:_2\\.13)?-(\\d[^-]*)(?:-.*)?\\.jar");

  private static final List<Library> libraries = new ArrayList<>();
  private static final List<Jar> jarsOfOthers = new ArrayList<>();
  private static final List<String> filesInOurJars = new ArrayList<>();
  private static String notice;

  private record Library(String title, List<String> artifacts) {}

  private record Jar(String artifact, String version) {}

  @BeforeAll
  static void read_the_distribution() throws IOException {
    notice = Files.readString(DISTRIBUTION.resolve("NOTICE"));
    LIBRARY
        .matcher(notice)
        .results()
        .forEach(
            entry ->
                libraries.add(new Library(entry.group(1), List.of(entry.group(2).split(",\\s+")))));
    try (Stream<Path> files = Files.walk(DISTRIBUTION.resolve("lib"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".jar")).toList()) {
        read(file);
      }
    }
  }

  private static void read(Path jar) throws IOException {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      List<String> files = zip.stream().map(ZipEntry::getName).toList();
      if (files.stream().anyMatch(file -> file.startsWith("META-INF/maven/org.actornas/"))) {
        filesInOurJars.addAll(files);
      } else {
        Matcher name = JAR.matcher(jar.getFileName().toString());
        assertThat(name.matches()).as("%s has a version in its name", jar).isTrue();
        jarsOfOthers.add(new Jar(name.group(1), name.group(2)));
      }
    }
  }

  private static List<String> named() {
    return libraries.stream().flatMap(library -> library.artifacts().stream()).toList();
  }

  private static List<String> shipped() {
    return jarsOfOthers.stream().map(Jar::artifact).distinct().toList();
  }

  @Test
  void every_shipped_jar_is_named_with_a_licence() {
    assertThat(shipped().stream().filter(artifact -> !named().contains(artifact)))
        .as("jars to add to NOTICE, with the licence that the jar or its POM names")
        .isEmpty();
  }

  @Test
  void every_named_jar_is_shipped() {
    assertThat(named()).isNotEmpty().doesNotHaveDuplicates();
    assertThat(named().stream().filter(artifact -> !shipped().contains(artifact)))
        .as("jars to remove from NOTICE")
        .isEmpty();
  }

  @Test
  void each_jar_of_akka_has_the_version_whose_change_date_is_named() {
    assertThat(jarsOfOthers)
        .filteredOn(jar -> jar.artifact().startsWith("akka-"))
        .isNotEmpty()
        .allSatisfy(
            jar ->
                assertThat(libraries)
                    .filteredOn(library -> library.artifacts().contains(jar.artifact()))
                    .extracting(Library::title)
                    .singleElement()
                    .satisfies(
                        title -> {
                          assertThat(title).endsWith(" " + jar.version());
                          assertThat(notice)
                              .withFailMessage("NOTICE has no Change Date for %s", title)
                              .containsPattern(
                                  Pattern.quote(title) + " +Change Date \\d{4}-\\d\\d-\\d\\d");
                        }));
  }

  @Test
  void our_jars_bundle_no_code_of_others() {
    assertThat(filesInOurJars)
        .filteredOn(file -> file.matches(".*\\.(class|jar|js|so|dll|dylib)"))
        .isNotEmpty()
        .allMatch(file -> file.startsWith("org/actornas/"));
  }

  @Test
  void the_text_from_wordnet_comes_with_its_licence() {
    assertThat(filesInOurJars).anyMatch(file -> file.endsWith("/glosses/train.bin"));
    assertThat(notice).contains("WordNet 3.1 Copyright 2011 by Princeton University");
  }
}
