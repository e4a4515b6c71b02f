package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what the JVM and native code print, which only a real process shows. */
@Tag("integration")
class StartScriptTest {
  @TempDir private Path folder;

  @Test
  void a_full_heap_gets_the_remedy_and_no_library_prints_before_it() throws Exception {
    assertThat(run("-Xmx64m", 137))
        .contains("nas: Java ran out of memory with -Xmx64m", "NAS_JAVA_OPTS=-Xmx128m")
        .doesNotContain("WARNING", "MLIR");
  }

  @Test
  void an_unwritable_cache_is_a_wrong_configuration() throws Exception {
    assertThat(run("-Dorg.bytedeco.javacpp.cachedir=/dev/null/cache", 3))
        .contains("nas: TensorFlow cannot be unpacked: /dev/null/cache is not", "Set NAS_CACHE");
  }

  @Test
  void an_option_that_excludes_the_cache_of_classes_wins() throws Exception {
    assertThat(run("-Xshare:off", 0, List.of("--version"))).startsWith("nas ");
  }

  @Test
  void tuning_a_script_unpacks_nothing() throws Exception {
    Path cache = folder.resolve("cache");
    Path config =
        Files.writeString(
            folder.resolve("tune.conf"),
            """
            nas.search-space.decisions = [{ name = x, choices = [1, 2] }]
            nas.objectives = [{ name = loss, goal = min }]
            nas.evaluation { kind = command, command = "echo loss={x}" }
            """);

    run(
        "-Dorg.bytedeco.javacpp.cachedir=" + cache,
        0,
        List.of("run", "--config=" + config, "--out=" + folder));

    assertThat(cache).doesNotExist();
  }

  private String run(String options, int code) throws Exception {
    return run(
        options, code, SmallSearch.arguments(folder, "run", "--set", "model.hidden-size=2000"));
  }

  private String run(String options, int code, List<String> arguments) throws Exception {
    Path output = folder.resolve("output.txt");
    Process process =
        StartScript.in(folder.resolve("distribution")).start(options, output, arguments);
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).as("%s", Files.readString(output)).isEqualTo(code);
      return Files.readString(output);
    } finally {
      process.destroyForcibly();
    }
  }
}
