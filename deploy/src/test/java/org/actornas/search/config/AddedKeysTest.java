package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.actornas.checkpoint.CheckpointFolder;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.FileChanges.Content;
import org.actornas.checkpoint.SavedParts;
import org.actornas.deploy.command.SmallSearch;
import org.actornas.deploy.command.SmallSearch.Ended;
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
      Set<String> keys = keys(ConfigSources.REFERENCE.withoutPath("nas.cluster"));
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
  void a_checkpoint_without_a_key_is_resumed_with_the_earlier_behaviour_only() throws IOException {
    Path run = StoredRuns.named("format-10").copy("stored/cell-killed-evolution", folder);
    removeKeyFromIdentity(run.resolve("checkpoints"));
    Path config = run.resolve("config.conf");

    Ended changed = SmallSearch.plain("run", "--quiet", "--resume", run.toString());
    Files.writeString(config, Files.readString(config).replace("race-size = 25", ""));
    Ended same = SmallSearch.plain("run", "--quiet", "--resume", run.toString());

    assertThat(changed.code()).isEqualTo(7);
    assertThat(changed.err()).contains(KEY + " has changed from 1 to 25");
    assertThat(same.code()).as(same.err()).isZero();
  }

  /** Saves the newest checkpoint again, as a release without the key would have saved it. */
  private static void removeKeyFromIdentity(Path folder) throws IOException {
    JsonMapper json = new JsonMapper();
    CheckpointFolder checkpoints = new CheckpointFolder(folder, 10);
    SavedParts saved = checkpoints.restore(parts -> parts).orElseThrow().value();
    JsonNode state = json.readTree(saved.bytes("state"));
    assertThat(((ObjectNode) state.at("/identity/settings")).remove(KEY)).isNotNull();
    Map<String, Content> parts = new HashMap<>();
    parts.put("state", Content.of(json.writeValueAsBytes(state)));
    parts.put("policy", Content.of(saved.bytes("policy")));
    parts.put("weights", Content.of(saved.bytes("weights")));
    var unused = checkpoints.save(parts, FileChanges.unfenced());
  }

  @Test
  void the_identity_of_a_training_run_knows_the_added_keys() throws InvalidConfigException {
    SearchConfig config = new ConfigSources().resolve().settings();

    assertThat(config.trainingOf("text").with("the cell", "0").implied()).containsEntry(KEY, "1");
  }

  @Test
  void a_repeated_training_command_takes_what_it_does_not_set_from_its_folder() throws IOException {
    Path run = StoredRuns.named("format-10").copy("stored/train-killed", folder);

    Ended ended =
        SmallSearch.plain(
            "train",
            "--architecture=1 0 3 0 0 2 2",
            "--out=" + folder,
            "--run-id=train-killed",
            "--epochs=4");

    assertThat(ended.code()).as(ended.err()).isZero();
    assertThat(ended.err()).contains("training-resumed");
    assertThat(run.resolve("best/result.json")).content().containsPattern("\"epochs\" *: 4");
  }
}
