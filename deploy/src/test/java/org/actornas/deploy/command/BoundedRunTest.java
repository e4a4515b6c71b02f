package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.languagemodel.TrainedResult;
import org.actornas.languagemodel.export.TrainingResult;
import org.actornas.runs.FinalsResult;
import org.actornas.search.SmallRuns;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A search within a bound on the parameters, and the commands that follow it. */
@Tag("integration")
class BoundedRunTest {
  @TempDir private static Path shared;
  @TempDir private Path folder;

  private static Ended nas(String... words) {
    Ended ended = SmallSearch.plain(words);
    assertThat(ended.code()).as(ended.err()).isZero();
    return ended;
  }

  @BeforeAll
  static void searchOnce() throws IOException {
    assertThat(search(shared).err()).contains("at most 500 parameters");
  }

  private static Ended search(Path in, String... more) throws IOException {
    List<String> words =
        new ArrayList<>(
            List.of(
                "run",
                "--run-id=run",
                "--out=" + in,
                "--data=" + SmallRuns.corpus(in),
                "--recipe=bounded",
                "--parameters=0.5k",
                "--strategy=darts",
                "--set=finals.minibatches=200",
                "--set=finals.halving-share=0.5",
                "--set=finals.candidates=4",
                "--set=from-scratch.epochs=9"));
    SmallRuns.settings().stream()
        .filter(key -> !key.matches(".*(nodes|hidden-size|initial|budget|scratch.epochs)=.*"))
        .forEach(key -> words.add("--set=" + key));
    words.addAll(List.of(more));
    return nas(words.toArray(String[]::new));
  }

  @Test
  void all_models_keep_the_bound_and_both_exports_score_as_the_finals_say() throws Exception {
    Path run = shared.resolve("run");
    FinalsResult finals = FinalsResult.read(run).orElseThrow();

    assertThat(finals.models())
        .hasSizeGreaterThan(5)
        .allSatisfy(one -> assertThat(one.number("parameters")).isBetween(400.0, 500.0));
    assertThat(GivenArchitecture.best(run).architecture())
        .hasToString(finals.models().get(0).architecture());
    for (var model :
        Map.of(RunFile.BEST, finals.winner(), RunFile.YARDSTICK, finals.yardstick()).entrySet()) {
      String json =
          nas(
                  "score",
                  model.getKey().in(run).toString(),
                  shared.resolve("text/test.txt").toString(),
                  "--streams=2",
                  "--json")
              .out();
      assertThat(new ObjectMapper().readTree(json).required("perplexity").asDouble())
          .isCloseTo(model.getValue().get("test_perplexity"), withinPercentage(0.01));
    }
  }

  @Test
  void nas_train_continues_the_chosen_model() throws IOException {
    Path run = SmallRuns.copy(shared.resolve("run"), folder.resolve("run"));
    TrainingResult before = TrainedResult.whole(run).orElseThrow();

    Path file = Files.writeString(folder.resolve("first.conf"), "nas.run.seed = 1");
    nas("train", run.toString(), "--epochs=30", "--config=" + file, "--run-id=next");

    TrainingResult after = TrainedResult.whole(folder.resolve("next")).orElseThrow();
    assertThat(after.parameters()).isEqualTo(before.parameters());
    assertThat(after.validPerplexity()).isLessThan(before.validPerplexity());
  }

  @Test
  void an_extended_search_takes_another_bound() throws IOException {
    Path run = SmallRuns.copy(shared.resolve("run"), folder.resolve("run"));

    nas("resume", run.toString(), "--epochs=3", "--parameters=300", "--set=finals.candidates=1");

    assertThat(TrainedResult.whole(run).orElseThrow().parameters()).isBetween(240L, 300L);
  }

  @Test
  void time_and_text_choose_the_defaults_but_not_what_is_set() throws IOException {
    JsonNode nas =
        new ObjectMapper()
            .readTree(
                nas(
                        "validate",
                        "--json",
                        "--data=" + shared.resolve("text"),
                        "--recipe=bounded",
                        "--time=5m",
                        "--set=model.bptt-steps=5",
                        "--set=from-scratch.adamw.weight-decay=0.25")
                    .out())
            .required("nas");

    assertThat(
            Stream.of("parameters", "dropout/output", "adamw/weight-decay")
                .map(key -> nas.requiredAt("/from-scratch/" + key).asDouble()))
        .containsExactly(20_000.0, 0.6, 0.25);
    assertThat(nas.requiredAt("/corpus/vocabulary/max-size").asInt()).isZero();
  }

  @Test
  void a_bound_that_no_model_meets_is_rejected_at_once() {
    Ended ended =
        SmallSearch.plain(
            "run", "--data=glosses", "--recipe=bounded", "--parameters=3k", "--out=" + folder);

    assertThat(ended.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(ended.err()).contains("is 3,000", "Raise --parameters");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void the_next_search_starts_warm_and_with_a_short_cell() throws IOException {
    search(
        folder,
        "--warm-start=" + shared.resolve("run"),
        "--set=start-with=[{cell = \"3\"}]",
        "--set=finals.minibatches=20");

    assertThat(FinalsResult.read(folder.resolve("run")).orElseThrow().models())
        .extracting(FinalsResult.Model::architecture)
        .contains("3");
  }

  @Test
  void nas_train_takes_a_size_above_the_bound_with_the_recipe_fixed() throws IOException {
    Path run = SmallRuns.copy(shared.resolve("run"), folder.resolve("run"));

    nas(
        "train",
        run.toString(),
        "--epochs=1",
        "--recipe=fixed",
        "--parameters=0",
        "--set=from-scratch.hidden-size=20",
        "--run-id=next");

    assertThat(folder.resolve("next/best/model.py"))
        .content()
        .contains("EMBEDDING = 20", "HIDDEN = 20");
  }
}
