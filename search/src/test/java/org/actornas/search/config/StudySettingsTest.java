package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StudySettingsTest {
  private static final String PROGRAM =
      "search-space.decisions = [{ name = a, choices = [1.0, 2.50] }], evaluation { kind = command, command = [sh] }";

  @TempDir private Path folder;

  private ConfigSources sources(String keys) throws IOException {
    Files.writeString(folder.resolve("more.conf"), "search.final-samples = ${nas.search.epochs}");
    String text = "nas { " + keys.replace("PROGRAM", PROGRAM) + " }";
    return new ConfigSources().file(Files.writeString(folder.resolve("my.conf"), text)).forStudy();
  }

  private static ResolvedConfig here(ConfigSources sources) throws InvalidConfigException {
    return sources.resolve().on(Runtime.getRuntime().availableProcessors());
  }

  /** Returns the settings as a later command finds them. */
  private StudySettings stored(ConfigSources sources) throws Exception {
    ResolvedConfig study = here(sources);
    Optional<GivenSources> given = StudySettings.storable(sources, study);
    assertThat(given).as(sources.given().file()).isPresent();
    Path file = Files.writeString(folder.resolve("config.conf"), study.runText());
    return new StudySettings(here(new ConfigSources().continuing(file)), given);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          run.recipe = fixed | model.hidden-size | 256 | from-scratch.hidden-size
          run.seed = 2 | run.recipe | bounded | from-scratch.optimizer
          run.recipe = one-stage | from-scratch.parameters | 100k | from-scratch.hidden-size
          run.seed = 2 | budget.time | 30s | search.final-samples
          run.seed = 2 | budget.evaluations | 100 | search.epochs
          PROGRAM | budget.evaluations | 9 | search.epochs
          PROGRAM | evaluation.timeout | 9s | evaluation.timeout-counts
          include "more.conf" | search.epochs | 7 | search.final-samples
          search.final-samples = 3, search.final-samples = ${?nas.search.epochs} | search.epochs | 7 | search.final-samples
          evaluation.kind = command, evaluation.command = [sh, 1.0, ${PATH}"/${PATH}", ${?NO_SUCH}, "-n="${nas.search.epochs}] | search.epochs | 7 | evaluation.command
          PROGRAM, evaluation.command += ${nas.search.epochs} | search.epochs | 7 | evaluation.command
          PROGRAM, evaluation.command = [sh] ${nas.finals.choose} ${nas.finals.choose} | finals.choose | [dropout] | evaluation.command
          """)
  void a_variant_has_the_settings_of_the_same_assignment(
      String keys, String key, String value, String follower) throws Exception {
    ResolvedConfig variant = stored(sources(keys)).of(Map.of(), "--vary", Map.of(key, value));

    assertThat(variant.runText())
        .isEqualTo(here(sources(keys).assignment(key + "=" + value)).runText());
    assertThat(variant.agreesWith(here(sources(keys)), "nas." + follower)).isFalse();
  }

  @Test
  void a_key_that_the_user_has_set_does_not_follow() throws Exception {
    ResolvedConfig variant =
        stored(sources("model.hidden-size = 16, from-scratch.hidden-size = 16"))
            .of(Map.of(), "--vary", Map.of("model.hidden-size", "8"));

    assertThat(variant.assigned("nas.from-scratch.hidden-size")).isEqualTo("16");
  }

  @Test
  void a_variant_overrides_an_option() throws Exception {
    ResolvedConfig variant =
        stored(sources("").option("--epochs 3", "search.epochs", "3"))
            .of(Map.of(), "--vary", Map.of("search.epochs", "2"));

    assertThat(variant.settings().search().epochs()).isEqualTo(2);
  }

  @Test
  void all_strategies_get_the_same_program_and_search_space() throws Exception {
    Map<String, String> enas = Map.of("run.strategy", "enas");
    StudySettings program =
        stored(
            sources("PROGRAM, run.strategy = random, evaluation.command += ${nas.run.strategy}"));
    StudySettings cells = stored(sources("corpus.tokens = subwords, run.strategy = darts"));

    assertThat(program.of(enas, "", Map.of()).settings().command()).containsExactly("sh", "random");
    assertThat(cells.of(enas, "", Map.of()).assigned("nas.search-space.parts")).isEqualTo("false");
  }

  @Test
  void a_default_that_has_changed_since_keeps_its_stored_value() throws Exception {
    ResolvedConfig study = here(sources("")).with("nas.search.controller-steps", 17);

    ResolvedConfig variant =
        new StudySettings(study, Optional.of(sources("").given()))
            .of(Map.of(), "--vary", Map.of("model.hidden-size", "8"));

    assertThat(variant.assigned("nas.search.controller-steps")).isEqualTo("17");
  }

  @Test
  void sources_that_would_lose_the_digits_of_an_argument_are_not_stored() throws Exception {
    ConfigSources sources =
        sources("PROGRAM, evaluation.command = [sh, 1.0, ${nas.search.epochs}]");

    assertThat(StudySettings.storable(sources, here(sources))).isEmpty();
  }

  @Test
  void the_keys_of_a_cluster_are_not_stored() throws Exception {
    ConfigSources sources = sources("cluster.name = secret");

    assertThat(StudySettings.storable(sources, here(sources)).orElseThrow().file())
        .doesNotContain("secret");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"nas.corpus.path = ${PATH}", "include \"more.conf\"", "nas.run.recipe = auto"})
  void stored_sources_that_read_this_machine_or_are_outdated_do_not_count(String text)
      throws Exception {
    ResolvedConfig study = here(sources(""));
    StudySettings settings =
        new StudySettings(study, Optional.of(new GivenSources("", text, "", "", false)));

    assertThat(settings.of(Map.of(), "--vary", Map.of()).settings().values())
        .isEqualTo(study.settings().values());
  }
}
