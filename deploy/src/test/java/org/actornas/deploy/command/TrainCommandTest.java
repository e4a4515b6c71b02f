package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.actornas.checkpoint.Disk;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrainCommandTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"demo", "ptb-small", "paper"})
  void a_cell_is_trained_with_the_hidden_size_of_its_search_unless_another_is_set(String preset)
      throws InvalidConfigException {
    ConfigSources sources = new ConfigSources().preset(preset).assignment("model.hidden-size=24");

    ResolvedConfig search = sources.resolve();
    assertThat(search.settings().training().sizing().givenHidden()).hasValue(24);
    assertThat(search.runText()).contains("bound allows.\n    hidden-size = 24\n");

    ResolvedConfig other = sources.assignment("from-scratch.hidden-size=40").resolve();
    assertThat(other.settings().training().sizing().givenHidden()).hasValue(40);
  }

  @Test
  void a_training_says_that_its_size_is_not_that_of_the_search() throws IOException {
    String run = SmallSearch.run(folder, "random").toString();

    Ended trained = SmallSearch.plain("train", "--run", run, "--set=from-scratch.hidden-size=6");

    assertThat(trained.err())
        .contains("model.hidden-size = 8, but the training uses from-scratch.hidden-size = 6");
    assertThat(SmallSearch.plain("show", run).out()).contains("best cell", "trained from scratch");
  }

  @Test
  void a_trained_run_shows_its_result_without_its_text_and_checkpoints() throws IOException {
    Ended first = SmallSearch.nas(folder, "train", "--architecture=1 0 3", "--run-id=t", "--json");
    Path run = folder.resolve("t");
    Path result = run.resolve("best/result.json");
    String written = Files.readString(result);
    Disk.deleteAll(folder.resolve("text"));
    Disk.deleteAll(run.resolve("checkpoints"));

    Ended json = SmallSearch.plain("train", "--run=" + run, "--json");
    Ended text = SmallSearch.plain("train", "--run=" + run, "--epochs=9");
    Ended shown = SmallSearch.plain("show", run.toString());

    assertThat(json.code()).as(json.err()).isZero();
    assertThat(json.out()).containsPattern("\"parameters\":\\d+");
    assertThat(first.out()).endsWith(json.out());
    assertThat(text.code()).isZero();
    assertThat(text.err()).contains("is already trained", "pass a higher limit");
    assertThat(text.out()).contains("trained from scratch   1 0 3").containsPattern("epochs +2\\R");
    assertThat(shown.out().strip()).isEqualTo(text.out().strip());
    assertThat(result).hasContent(written);
    assertThat(SmallSearch.plain("train", "--run=" + run, "--epochs=many").code())
        .isEqualTo(ExitCode.CONFIGURATION.code());

    Files.writeString(result, "{}");
    Ended damaged = SmallSearch.plain("train", "--run=" + run);
    assertThat(damaged.code()).isEqualTo(ExitCode.UNREADABLE_RUN.code());
    assertThat(damaged.err()).contains(result.toString());

    Files.delete(result);
    assertThat(SmallSearch.plain("show", run.toString()).out())
        .contains("unfinished", "1 0 3", "nas resume ");
  }
}
