package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.actornas.checkpoint.Identity;
import org.actornas.search.StoredRuns;
import org.actornas.search.migration.StoredConfig;
import org.actornas.search.migration.StoredIdentity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The default of {@code search.race-size} is 25, and its value in added-keys.conf is 1. */
class AddedKeysTest {
  private static final String KEY = "nas.search.race-size";

  @TempDir private Path folder;

  private static Set<String> keys(Config config) {
    Set<String> keys = new TreeSet<>();
    config.entrySet().forEach(entry -> keys.add(entry.getKey()));
    return keys;
  }

  @Test
  void every_key_that_a_stored_run_lacks_has_a_value_for_that_run() throws IOException {
    Set<String> lacking = new TreeSet<>();
    for (StoredRuns release : StoredRuns.all()) {
      Set<String> keys = keys(Reference.VALUES.withoutPath("nas.cluster"));
      for (Path file : StoredRuns.configurations(release.folder())) {
        keys.removeAll(keys(ConfigFactory.parseFile(file.toFile())));
      }
      lacking.addAll(keys);
    }

    assertThat(keys(ConfigFactory.parseResources("added-keys.conf")))
        .as("added-keys.conf, which gives each new key the value that keeps the earlier behaviour")
        .containsExactlyInAnyOrderElementsOf(lacking);
  }

  @Test
  void a_stored_configuration_gets_the_earlier_behaviour_and_a_new_one_the_default()
      throws Exception {
    Path stored = StoredRuns.named("journal").folder().resolve("stored/finished/config.conf");
    Path own =
        Files.writeString(
            folder.resolve("own.conf"), "nas { search.epochs = 3, run.recipe = fixed }");
    Path trimmed =
        Files.writeString(
            folder.resolve("trimmed.conf"),
            Files.readString(stored).replaceFirst("final-samples = \\d+", "")
                + "nas.run.recipe = fixed");

    assertThat(raceSize(new ConfigSources().run(stored))).isEqualTo(1);
    assertThat(raceSize(new ConfigSources().file(stored))).isEqualTo(1);
    assertThat(raceSize(new ConfigSources().file(own).continuing(stored))).isEqualTo(1);
    assertThat(raceSize(new ConfigSources().run(stored).assignment(KEY + "=3"))).isEqualTo(3);
    assertThat(raceSize(new ConfigSources().file(own))).isEqualTo(25);
    assertThat(raceSize(new ConfigSources().file(trimmed))).isEqualTo(25);
    assertThat(
            raceSize(
                new ConfigSources().text("nas { search.epochs = 3, run.recipe = fixed }", "new")))
        .isEqualTo(25);
  }

  private static int raceSize(ConfigSources sources) throws InvalidConfigException {
    return sources.resolve().settings().search().candidates().raceSize();
  }

  @Test
  void a_checkpoint_without_a_key_resumes_only_with_its_earlier_value() throws Exception {
    Path stored = StoredRuns.named("journal").folder().resolve("stored/finished/config.conf");
    Identity now = new ConfigSources().run(stored).resolve().settings().searchOf("");
    Set<String> added = keys(ConfigFactory.parseResources("added-keys.conf"));
    Identity saved =
        new Identity("", now.ignoring(added).settings())
            .with("nas.weights.own-optimizers", "false");

    assertThat(StoredIdentity.lifted(saved, now).settings()).isEqualTo(now.settings());
    Identity other = now.with(KEY, "3");
    assertThatThrownBy(() -> StoredIdentity.lifted(saved, other).requireSame(other))
        .hasMessageContaining(KEY + " has changed from 1 to 3");
  }

  @ParameterizedTest
  @CsvSource({"0, true, fixed", "240000, false, bounded", "240000, true, parts"})
  void a_run_without_a_named_recipe_gets_the_name_of_its_settings(
      int bound, boolean parts, String name) {
    Config stored =
        ConfigFactory.parseMap(
            Map.of("nas.from-scratch.parameters", bound, "nas.search-space.parts", parts));

    assertThat(StoredConfig.lifted(stored).getString("nas.run.recipe")).isEqualTo(name);
  }

  @Test
  void a_program_whose_bound_has_had_no_effect_still_opens() throws Exception {
    String text = Configs.withDecisions(folder, "{ name = x, choices = [1] }").runText();
    Path stored =
        Files.writeString(
            folder.resolve("config.conf"),
            text + "nas { run.recipe = auto, from-scratch.parameters = 100k }");

    assertThat(new ConfigSources().run(stored).resolve().settings().hasCommand()).isTrue();
  }

  @Test
  void a_short_text_that_a_cluster_has_accepted_gets_the_names_of_today() throws Exception {
    ConfigSources accepted =
        new ConfigSources()
            .accepted("nas { run.code = abc, weights.own-optimizers = false }", "stored");

    assertThat(accepted.resolve().settings().shipping().code()).isEqualTo("abc");
  }

  @Test
  void a_lifted_configuration_can_be_repeated_after_it_was_written_again() throws Exception {
    Path stored = StoredRuns.named("journal").folder().resolve("stored/finished/config.conf");
    ResolvedConfig lifted = new ConfigSources().run(stored).resolve();
    Path written = Files.writeString(folder.resolve("config.conf"), lifted.runText());

    for (ConfigSources again :
        List.of(new ConfigSources().file(written), new ConfigSources().repeating(lifted))) {
      assertThat(again.resolve().settings().values())
          .containsEntry("nas.from-scratch.adamw.team-momentum", "0.0");
    }
  }

  @Test
  void a_stored_job_of_shrink_gets_its_facts_and_the_module_of_today() {
    Config lifted =
        StoredConfig.lifted(
            ConfigFactory.parseString(
                "nas { run.job = j, corpus.files = gitignore, supernet.keep-best = false, evaluation.command = [python3, -m, actornas.shrink_job] }"));

    assertThat(lifted.getConfig("nas.facts").root().unwrapped())
        .containsEntry("job", "j")
        .containsEntry("caller", "actornas.shrink")
        .containsEntry("ignores-tracked-files", true);
    assertThat(lifted.getStringList("nas.evaluation.command")).endsWith("actornas._shrink.job");
    assertThat(keys(lifted)).isSubsetOf(keys(Reference.VALUES));
    assertThat(StoredConfig.lifted(lifted)).isEqualTo(lifted);
  }
}
