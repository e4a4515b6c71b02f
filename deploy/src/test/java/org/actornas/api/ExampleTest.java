package org.actornas.api;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.actornas.deploy.command.SmallSearch;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example in {@code examples/java}, which {@code docs/java.md} quotes. */
class ExampleTest {
  private static final Path SOURCE =
      Path.of("..", "examples", "java", "src", "main", "java", "example", "Tune.java");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```java\\R(.*?)^```");
  private static final int PATIENCE = 180;

  @TempDir private Path folder;

  private static String unindented(String code) {
    return code.lines().map(String::strip).collect(Collectors.joining("\n"));
  }

  @Test
  void the_documentation_quotes_the_example() throws IOException {
    String example =
        unindented(
            Files.readString(SOURCE)
                + Files.readString(SOURCE.resolveSibling("Autocomplete.java")));
    List<MatchResult> blocks =
        BLOCK.matcher(Files.readString(Path.of("..", "docs", "java.md"))).results().toList();

    assertThat(blocks).hasSizeGreaterThan(2);
    for (MatchResult block : blocks) {
      assertThat(example).contains(unindented(block.group(1)));
    }
  }

  /** The process's locale uses a decimal comma, but files must still use a decimal point. */
  @Tag("slow")
  @Test
  void the_example_finds_a_good_polynomial_and_its_process_ends() throws Exception {
    String classes = System.getProperty("java.class.path");
    ByteArrayOutputStream mistakes = new ByteArrayOutputStream();
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(
                    null,
                    mistakes,
                    mistakes,
                    "-proc:none",
                    "-d",
                    folder.toString(),
                    "-cp",
                    classes,
                    SOURCE.toString()))
        .as(mistakes.toString(StandardCharsets.UTF_8))
        .isZero();
    Path output = folder.resolve("output.txt");

    Process example =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Duser.language=de",
                "-cp",
                folder + ":" + classes,
                "example.Tune")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    boolean ended = example.waitFor(PATIENCE, SECONDS);
    example.destroyForcibly();

    assertThat(ended).isTrue();
    String printed = Files.readString(output);
    assertThat(example.exitValue()).as(printed).isZero();
    assertThat(printed).contains("best: ").doesNotContain("DEBUG");
    String run = printed.replaceFirst("(?s).*run: +(\\S+)\\s*$", "$1");
    Ended shown = SmallSearch.plain("show", folder.resolve(run).toString());
    assertThat(shown.code()).as(shown.err()).isZero();
    assertThat(shown.out()).contains("finished", "learning-rate");
  }
}
