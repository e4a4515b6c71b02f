package org.actornas.search.config;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HoconReaderTest {
  private static final String TEXT =
      Configs.text("{ name = größe, choices = [1.0, a] }", "\"sh p.sh\"");

  @TempDir Path folder;

  @Test
  void a_file_that_is_saved_in_another_way_has_the_same_settings_even_if_it_is_included()
      throws Exception {
    String expected = Configs.file(folder, TEXT).resolve().runText();

    for (byte[] saved :
        List.of(
            ("\uFEFF" + TEXT).getBytes(UTF_8),
            TEXT.getBytes(UTF_16),
            ("\uFEFF" + TEXT).getBytes(UTF_16LE),
            TEXT.replace("\n", "\r").getBytes(UTF_8),
            TEXT.replace("\n", "\r\n").getBytes(UTF_8),
            TEXT.replace("\n", "\u2028").getBytes(UTF_8),
            TEXT.replaceFirst("\n", "\r").getBytes(UTF_8),
            TEXT.replace(' ', '\u00A0').getBytes(UTF_8))) {
      Path file = Files.write(folder.resolve("saved.conf"), saved);
      for (ConfigSources sources :
          List.of(new ConfigSources().file(file), Configs.file(folder, "include \"saved\""))) {
        assertThat(sources.resolve().runText()).isEqualTo(expected);
        assertThat(sources.resolve().notes()).isEmpty();
      }
    }
  }

  @Test
  void deep_nesting_is_rejected_from_every_source() throws Exception {
    String lists = "[".repeat(5000) + "]".repeat(5000);

    for (ConfigSources sources :
        List.of(
            Configs.file(folder, "nas.run.seed = " + lists),
            Configs.file(folder, "nas " + "{ a ".repeat(5000)),
            Configs.file(folder, "nas" + ".a".repeat(5000) + " = 1"),
            Configs.file(folder, "include \"s.conf\""),
            new ConfigSources()
                .text("nas.run.seed = ${x} " + "[".repeat(65) + "]".repeat(65), "it"),
            new ConfigSources().assignment("run.seed=" + lists),
            new ConfigSources().assignment("a.".repeat(5000) + "a=1"),
            new ConfigSources().text("nas.run.seed = " + lists, "submitted"))) {
      assertThatThrownBy(sources::resolve)
          .isInstanceOf(InvalidConfigException.class)
          .hasMessageContaining("nested too deeply");
    }
  }

  @Test
  void a_file_without_keys_gets_a_warning() throws Exception {
    assertThat(Configs.file(folder, "# nas.run.seed = 2").resolve().notes())
        .singleElement()
        .asString()
        .contains("s.conf sets no key");
  }

  @Test
  void a_huge_file_is_rejected() {
    assertThatThrownBy(() -> Configs.file(folder, " ".repeat((4 << 20) + 1)).resolve())
        .hasMessageContaining("has 4,194,305 bytes: expected a configuration of at most 4 MiB");
  }

  @Test
  void a_configuration_that_is_too_large_for_a_request_is_not_submitted() {
    String text =
        Configs.text("{ name = x, choices = [\"%s\"] }".formatted("a".repeat(1 << 20)), "[p]");

    assertThatThrownBy(() -> Configs.file(folder, text).forCluster().resolve())
        .hasMessageContaining("a cluster accepts at most 1 MiB");
  }

  private static String decisions(int count) {
    return IntStream.range(0, count)
        .mapToObj("{ name = d%d, choices = [0, 1] }\n"::formatted)
        .collect(joining());
  }

  @Test
  void only_a_stored_run_may_have_more_than_2000_decisions() throws Exception {
    assertThat(Configs.withDecisions(folder, decisions(2000)).settings().space().size())
        .isEqualTo(2000);
    assertThatThrownBy(() -> Configs.withDecisions(folder, decisions(2001)))
        .hasMessageContaining("there are 2,001 decisions: expected at most 2,000");
    assertThat(
            new ConfigSources().run(folder.resolve("s.conf")).resolve().settings().space().size())
        .isEqualTo(2001);
  }

  @Test
  void a_space_that_is_too_wide_for_a_network_needs_another_strategy() throws Exception {
    String wide = "{ name = x, choices = %s }".formatted(IntStream.range(0, 2500).boxed().toList());
    ConfigSources sources =
        Configs.file(folder, Configs.text(decisions(100) + wide, "[p]"))
            .assignment("run.strategy=enas");

    assertThatThrownBy(sources::resolve)
        .hasMessageContainingAll("101 decisions with up to 2,500 choices", "--strategy evolution");
    ConfigSources other = new ConfigSources().file(folder.resolve("s.conf"));
    assertThat(other.assignment("run.strategy=evolution").resolve().settings().space().size())
        .isEqualTo(101);
  }

  @Test
  void an_included_file_includes_its_own_neighbours() throws Exception {
    Path inner = Files.createDirectory(folder.resolve("sub")).resolve("a.conf");
    Files.writeString(inner, "include \"common.conf\"");
    Files.writeString(inner.resolveSibling("common.conf"), "nas.run.seed = 7");
    Files.writeString(folder.resolve("common.conf"), "nas.run.seed = 8");

    for (String include :
        List.of(
            "\"sub/a\"",
            "file(\"%s\")".formatted(inner),
            "required(file(\"%s\"))".formatted(inner.resolveSibling("a")),
            "url(\"%s\")".formatted(inner.toUri()),
            "\"%s\"".formatted(inner.toUri()))) {
      assertThat(Configs.file(folder, "include " + include).resolve().settings().run().seed())
          .as(include)
          .isEqualTo(7);
    }
  }

  @Test
  void a_file_that_is_included_by_its_path_gets_the_same_checks() throws Exception {
    Path inner = folder.resolve("inner.conf");
    String include = "include required(file(\"%s\"))".formatted(inner);
    assertThatThrownBy(() -> Configs.file(folder, include).resolve())
        .hasMessageContaining("inner.conf");

    Files.writeString(inner, Configs.text("{ name = x, choices = [None] }", "[p]"));
    assertThat(Configs.file(folder, include).resolve().notes().get(0).line())
        .contains("inner.conf:4: None");

    Files.writeString(inner, "nas.run.seed = " + "[".repeat(5000));
    assertThatThrownBy(() -> Configs.file(folder, include).resolve())
        .hasMessageContaining("nested too deeply");
  }
}
