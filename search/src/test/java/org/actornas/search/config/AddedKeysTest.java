package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.actornas.search.StoredRuns;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    assertThat(keys(AddedKeys.VALUES))
        .as("added-keys.conf, which gives each new key the value that keeps the earlier behaviour")
        .containsExactlyInAnyOrderElementsOf(lacking);
  }

  @Test
  void a_stored_configuration_gets_the_earlier_behaviour_and_a_new_one_the_default()
      throws Exception {
    Path stored = StoredRuns.named("journal").folder().resolve("stored/finished/config.conf");
    Path own = Files.writeString(folder.resolve("own.conf"), "nas.search.epochs = 3");
    Path trimmed =
        Files.writeString(
            folder.resolve("trimmed.conf"),
            Files.readString(stored).replaceFirst("final-samples = \\d+", ""));

    assertThat(raceSize(new ConfigSources().run(stored))).isEqualTo(1);
    assertThat(raceSize(new ConfigSources().file(stored))).isEqualTo(1);
    assertThat(raceSize(new ConfigSources().file(own).continuing(stored))).isEqualTo(1);
    assertThat(raceSize(new ConfigSources().run(stored).assignment(KEY + "=3"))).isEqualTo(3);
    assertThat(raceSize(new ConfigSources().file(own))).isEqualTo(25);
    assertThat(raceSize(new ConfigSources().file(trimmed))).isEqualTo(25);
    assertThat(raceSize(new ConfigSources().text("nas.search.epochs = 3", "new"))).isEqualTo(25);
  }

  private static int raceSize(ConfigSources sources) throws InvalidConfigException {
    return sources.resolve().settings().search().candidates().raceSize();
  }

  @Test
  void the_identity_of_a_training_run_knows_the_added_keys() throws InvalidConfigException {
    SearchConfig config = new ConfigSources().resolve().settings();

    assertThat(config.trainingOf("text").with("the cell", "0").implied()).containsEntry(KEY, "1");
  }
}
