package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.languagemodel.TrainedResult;
import org.actornas.languagemodel.export.TrainingResult;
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
    ConfigSources sources =
        new ConfigSources()
            .preset(preset)
            .assignment("run.recipe=fixed")
            .assignment("model.hidden-size=24");

    ResolvedConfig search = sources.resolve();
    assertThat(search.settings().training().sizing().givenHidden()).hasValue(24);
    assertThat(search.runText()).contains("bound allows.\n    hidden-size = 24\n");

    ResolvedConfig other = sources.assignment("from-scratch.hidden-size=40").resolve();
    assertThat(other.settings().training().sizing().givenHidden()).hasValue(40);
  }

  @Test
  void a_run_without_a_model_gets_one_and_keeps_it_when_it_trains_further() throws IOException {
    Path run = SmallSearch.run(folder, "random");
    succeeds("train", run.toString());
    byte[] weights = Files.readAllBytes(run.resolve("best/weights.npz"));
    assertThat(succeeds("show", run.toString())).contains("best cell", "trained from scratch");
    assertThat(succeeds("generate", run.toString())).isNotBlank();

    succeeds("train", run.toString(), "--run-id=next");

    assertThat(run.resolve("best/weights.npz")).hasBinaryContent(weights);
    assertThat(folder.resolve("next/base/weights.npz")).exists();
    assertThat(folder.resolve("next/best/result.json")).exists();
  }

  @Test
  void a_search_cannot_change_its_model_while_that_trains() throws IOException {
    Path run = SmallSearch.run(folder, "random");
    Files.createDirectory(run.resolve("training"));

    Ended ended = SmallSearch.plain("resume", run.toString(), "--epochs=3");

    assertThat(ended.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(ended.err()).contains("training/");
  }

  @Test
  void the_configuration_of_a_training_takes_no_other_text() throws IOException {
    SmallSearch.nas(folder, "train", "--architecture=lstm", "--run-id=first");

    Ended ended =
        SmallSearch.plain(
            "validate", "--config=" + folder.resolve("first/config.conf"), "--data=glosses");

    assertThat(ended.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(ended.err()).contains("nas train RUN --text");
  }

  @Test
  void a_training_from_scratch_follows_the_schedule_of_sgd_and_ends_by_its_patience()
      throws IOException {
    Ended ended =
        SmallSearch.nas(
            folder,
            "train",
            "--architecture=1",
            "--run-id=t",
            "--json",
            "--workers=1",
            "--epochs=200",
            "--set=from-scratch.patience=1",
            "--set=from-scratch.average-after=0",
            "--set=from-scratch.learning-rate.initial=2",
            "--set=from-scratch.learning-rate.decay=0.5",
            "--set=from-scratch.learning-rate.decay-after-epoch=1");

    assertThat(ended.code()).as(ended.err()).isZero();
    assertThat(ended.err()).containsPattern("training-epoch epoch=2 .* learning_rate=1 ");
    TrainingResult result = TrainedResult.whole(folder.resolve("t")).orElseThrow();
    assertThat(result.ended()).isEqualTo("no-gain");
    assertThat(ended.out()).startsWith("{\"step\":1,").hasLineCount(result.epochs() + 1);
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
    assertThat(SmallSearch.plain("train", search, "--submit").err()).contains("a trained model");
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
        .containsPattern("alone +finished +further-training .* " + value("alone"));
    assertThat(succeeds("report", folder.resolve("alone").toString())).contains(value("alone"));
    assertThat(SmallSearch.plain("resume", team, "--epochs=9").err())
        .contains("is complete", "nas train");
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
  void a_repeated_command_shows_the_result_and_more_epochs_train_in_a_new_run() throws IOException {
    Ended first = SmallSearch.nas(folder, "train", "--architecture=1 0 3", "--run-id=t", "--json");
    Path result = folder.resolve("t/best/result.json");
    String written = Files.readString(result);

    Ended again = SmallSearch.nas(folder, "train", "--architecture=1 0 3", "--run-id=t", "--json");
    Ended longer =
        SmallSearch.nas(folder, "train", "--architecture=1 0 3", "--run-id=t", "--epochs=3");
    Ended other = SmallSearch.nas(folder, "train", "--architecture=1 0 2", "--run-id=t");

    assertThat(again.err()).contains("is already trained");
    assertThat(again.out()).containsPattern("\"parameters\":\\d+");
    assertThat(first.out()).endsWith(again.out());
    assertThat(longer.out()).as(longer.err()).contains("before this training");
    assertThat(other.err()).contains("a run named 't' exists");
    assertThat(result).hasContent(written);

    Files.writeString(result, "{}");
    Ended damaged = SmallSearch.plain("train", "--run=" + folder.resolve("t"));
    assertThat(damaged.code()).isEqualTo(ExitCode.UNREADABLE_RUN.code());
    assertThat(damaged.err()).contains(result.toString());
  }
}
