package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.protocol.trial.Objective;
import org.actornas.runs.RunFacts;
import org.actornas.runs.UnreadableRunException;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.evidence.RunModel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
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

  private String succeeds(String... words) {
    Ended ended = SmallSearch.plain(words);
    assertThat(ended.code()).as(ended.err()).isZero();
    return ended.out();
  }

  private String value(String run) throws UnreadableRunException {
    return Objective.PERPLEXITY.text(RunModel.read(folder.resolve(run)).value());
  }

  @Test
  void each_kind_of_training_is_listed_and_reported_with_its_latest_value() throws Exception {
    String search = SmallSearch.run(folder, "random").toString();
    String team = folder.resolve("team").toString();
    assertThat(SmallSearch.plain("train", search, "--new-run").err()).contains("no finished model");
    succeeds("train", search);
    String before = value("run-random");

    assertThat(succeeds("train", search, "--new-run", "--workers=2", "--run-id=team"))
        .contains("perplexity was " + before);
    assertThat(succeeds("train", team, "--data=" + folder.resolve("text"), "--run-id=alone"))
        .contains("perplexity was " + value("team"), "nas generate")
        .doesNotContain("The first model has trained on");

    assertThat(RunFacts.read(Path.of(team)).machine().workers()).isEqualTo(2);
    assertThat(succeeds("ls", folder.toString()))
        .containsPattern("run-random .* perplexity " + before)
        .containsPattern("team +finished +further-training .* " + value("team"))
        .containsPattern("alone +finished +training .* " + value("alone"));
    assertThat(succeeds("report", folder.resolve("alone").toString())).contains(value("alone"));
    assertThat(SmallSearch.plain("resume", team, "--epochs=9").err())
        .contains("is complete", "--new-run");
    assertThat(SmallSearch.plain("train", team + "/best").err()).contains("--as-run");
  }

  @Test
  void a_training_in_an_unfinished_search_names_the_way_to_its_saved_work() throws IOException {
    Path run = SmallSearch.run(folder, "random");
    Files.delete(RunFile.FACTS.in(run));

    Ended ended = SmallSearch.plain("train", run.toString());

    assertThat(ended.code()).isZero();
    assertThat(ended.err()).contains("random weights", "nas resume " + run);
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
