package org.actornas.deploy.command;

import static org.actornas.search.StoredRuns.files;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import org.actornas.checkpoint.CheckpointFolder;
import org.actornas.checkpoint.Extent;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.FileChanges.Content;
import org.actornas.checkpoint.SavedParts;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.search.StoredRuns;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands continue runs that lack a later key or have a journal. */
class EarlierFormatsTest {
  /** The default of this key is 25, and its value in added-keys.conf is 1. */
  private static final String KEY = "nas.search.race-size";

  private static final String HISTORY = "history.jsonl";

  @TempDir private Path folder;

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
    var _ = checkpoints.save(parts, FileChanges.unfenced());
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
    assertThat(ended.err()).contains("the training continues in epoch");
    assertThat(run.resolve("best/result.json")).content().containsPattern("\"epochs\" *: 4");
  }

  @Test
  void the_import_says_what_it_rebuilt_and_keeps_the_history_with_its_torn_line() throws Exception {
    Path run = StoredRuns.named("journal").copy("stored/killed", folder);
    Files.writeString(run.resolve(HISTORY), "{\"stage\":\"contr", StandardOpenOption.APPEND);
    Files.writeString(run.resolve("epochs.csv"), "5,2.1", StandardOpenOption.APPEND);
    Map<Path, Extent> before = files(run);

    Ended ended = SmallSearch.plain("run", "--quiet", "--resume", run.toString(), "--epochs=4");

    assertThat(ended.code()).as(ended.err()).isZero();
    assertThat(ended.err())
        .contains("search imported", "the memory buffer (20 cells", "before-import");
    assertThat(Files.readAllLines(run.resolve(HISTORY))).hasSize(4 * 15 + 5);
    assertThat(Extent.of(run.resolve("checkpoints/before-import/history.jsonl.original")))
        .isEqualTo(before.get(Path.of(HISTORY)));
    before
        .keySet()
        .removeIf(file -> !file.toString().matches("(journal|tensorboard|checkpoints/weights)/.*"));
    assertThat(files(run)).containsAllEntriesOf(before);
  }
}
