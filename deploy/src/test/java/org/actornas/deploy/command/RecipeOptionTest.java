package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.runs.RunFacts;
import org.actornas.search.SmallRuns;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class RecipeOptionTest {
  @TempDir private Path folder;

  private Ended nas(String command, String options) throws IOException {
    List<String> words =
        new ArrayList<>(List.of(command, "--data=" + SmallRuns.corpus(folder), "--out=" + folder));
    words.addAll(List.of(options.split(" ")));
    Ended ended = SmallSearch.plain(words.toArray(String[]::new));
    assertThat(ended.code()).as(ended.err()).isZero();
    return ended;
  }

  private Ended run(String options) throws IOException {
    return nas(
        "run",
        "--run-id=run --epochs=1 --workers=1 --strategy=random --set=model.batch-size=2 --set=evaluation.batch-size=2 --set=evaluation.split-streams=2 --set=search.shared-minibatches=2 --set=search.controller-steps=2 --set=search.final-samples=2 --set=model.hidden-size=8 --set=finals.budget=0"
            + options);
  }

  @Test
  void a_run_names_its_recipe() throws IOException {
    assertThat(run(" --recipe=fixed").err())
        .startsWith("recipe fixed: cells of 12 nodes, 8 hidden units, SGD");
    assertThat(RunFacts.read(folder.resolve("run")).recipe()).contains("fixed");
    assertThat(folder.resolve("run/logs/local.jsonl")).content().contains("\"recipe\":\"fixed\"");
  }

  @Test
  void a_text_has_the_same_settings_as_an_argument_and_as_an_option() {
    Ended argument = SmallSearch.plain("validate", "glosses");

    assertThat(argument.out()).contains("recipe = \"one-stage\"");
    assertThat(SmallSearch.plain("validate", "--text=glosses").out()).isEqualTo(argument.out());
  }

  @Test
  void a_named_recipe_stays_through_a_resume_and_a_training() throws IOException {
    assertThat(run(" --recipe=bounded --parameters=5k").err())
        .startsWith(
            "recipe bounded: cells of up to 4 nodes, sizes that fill 5,000 parameters, AdamW");
    String run = folder.resolve("run").toString();

    Ended other = SmallSearch.plain("run", "--resume", run, "--epochs=2", "--recipe=fixed");
    assertThat(other.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(other.err()).contains("the recipe fixed has no bound");

    assertThat(SmallSearch.plain("resume", run, "--epochs=2", "--verbose").err())
        .startsWith("recipe bounded: ")
        .contains("recipe=bounded");
    assertThat(SmallSearch.plain("show", run).out()).containsPattern("recipe +bounded: cells of");
    assertThat(RunFacts.read(Path.of(run)).recipe()).contains("bounded");

    assertThat(
            SmallSearch.plain("train", run, "--epochs=1", "--set=from-scratch.batch-size=2").err())
        .containsPattern("recipe bounded: .* sizes that fill 5,000 parameters, AdamW");
  }

  @Test
  void a_training_without_a_run_takes_a_recipe() throws IOException {
    assertThat(nas("train", "--architecture=lstm --recipe=parts --parameters=5k --epochs=1").err())
        .startsWith("recipe parts: training of lstm, sizes that fill 5,000 parameters, AdamW");
  }

  @Test
  void one_rate_of_dropout_leaves_the_others_fitted_to_the_text() {
    Config usual = dropout();
    Config changed = dropout("--set=from-scratch.dropout.input=0.45");

    assertThat(usual.getDouble("output")).isGreaterThan(0.1);
    assertThat(changed.getDouble("input")).isEqualTo(0.45);
    assertThat(changed.withoutPath("input")).isEqualTo(usual.withoutPath("input"));
  }

  @Test
  void the_fitted_configuration_of_a_bound_with_sgd_can_be_given_again() throws IOException {
    String all =
        SmallSearch.plain(
                "validate",
                "--data=glosses",
                "--recipe=bounded",
                "--time=1h",
                "--set=from-scratch.optimizer=sgd")
            .out();

    Ended again =
        SmallSearch.plain(
            "validate", "--config=" + Files.writeString(folder.resolve("all.conf"), all));

    assertThat(again.out()).as(again.err()).contains("optimizer = \"sgd\"").isEqualTo(all);
  }

  private static Config dropout(String... options) {
    List<String> words =
        new ArrayList<>(List.of("validate", "--data=glosses", "--recipe=bounded", "--time=1h"));
    words.addAll(List.of(options));
    return ConfigFactory.parseString(SmallSearch.plain(words.toArray(String[]::new)).out())
        .getConfig("nas.from-scratch.dropout");
  }
}
