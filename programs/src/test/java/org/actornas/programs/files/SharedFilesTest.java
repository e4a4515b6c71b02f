package org.actornas.programs.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.actornas.programs.Programs;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.command.ProgramSettings.WorkingDirectory;
import org.actornas.programs.trial.EvaluationMethod;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SharedFilesTest {
  @TempDir private Path start;
  @TempDir private Path trials;
  @TempDir private Path outside;

  private final List<String> reasons = new ArrayList<>();
  private final EvaluationMethod.StepListener listener =
      new EvaluationMethod.StepListener() {
        @Override
        public void reached(long step, Report result) {}

        @Override
        public void rejected(String reason) {
          reasons.add(reason);
        }
      };

  private ProgramSettings settings(WorkingDirectory working, String script, String argument)
      throws IOException {
    // The pause exceeds the resolution of a file's time.
    Files.writeString(
        start.resolve("p.sh"),
        "n=$NAS_ARCHITECTURE; r=1; sleep 0.02; %s; echo '{\"reward\":' $r }".formatted(script));
    return new ProgramSettings(
        List.of("sh", "p.sh", argument),
        Duration.ofMinutes(1),
        1,
        10_000,
        new ProgramSettings.Folders(start, working, true));
  }

  private void run(SharedFiles shared, ProgramSettings settings, int count) {
    try (EvaluationMethod method =
        shared.watching(Programs.of(settings, trials, Map.of(), () -> {}), trials)) {
      for (int i = 0; i < count; i++) {
        Report result = method.run(Integer.toString(i), Integer.toString(i), listener);
        if (result.hasFailed()) {
          reasons.add(result.failure());
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"START, saved", "TRIAL, OUTSIDE/saved"})
  void a_model_in_a_named_folder_rejects_the_next_trial(WorkingDirectory working, String folder)
      throws IOException {
    ProgramSettings settings =
        settings(
            working, "mkdir -p $1; touch $1/model", folder.replace("OUTSIDE", outside.toString()));
    SharedFiles shared = new SharedFiles(settings, Objectives.REWARD);
    run(shared, settings, 1);
    assertThat(reasons).isEmpty();

    run(shared, settings, 1);

    assertThat(reasons).singleElement().asString().contains("/saved/model");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          START | mkdir -p a/b; echo $n >a/b/model  | x
          START | echo $n >new; mv new model        | x
          TRIAL | echo $n >"$1"/model | OUTSIDE/a b
          TRIAL | echo $n >$1                       | ../model
          TRIAL | echo $n >${0%/*}/model            | x
          """)
  void a_trial_that_overwrites_the_file_of_the_best_is_rejected(
      WorkingDirectory working, String script, String argument) throws IOException {
    Files.createFile(Files.createDirectory(outside.resolve("a b")).resolve("notes"));
    ProgramSettings settings =
        settings(working, script, argument.replace("OUTSIDE", outside.toString()));
    run(new SharedFiles(settings, Objectives.REWARD), settings, 2);

    assertThat(reasons)
        .singleElement()
        .asString()
        .contains("/model was overwritten", "{nas.trial-directory}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "seq $n 3000 >>log",
        "test -f data || echo $n >data",
        "echo same >vocabulary",
        "echo $n | tee train.log log.txt >job.out",
        "mkdir -p $1; touch $1/digits.gz",
        "r=$((n % 2 + n / 2 * -5)); test $n = 2 || echo $n >best.pt",
        "mkdir -p cache; echo $n | tee cache/a book.ipynb >mlflow.db",
        "echo $n >model$n; ln -sf model$n latest; ln -sfn . loop",
        "mkdir -p r/checkpoints; touch r/config.conf; echo $n >r/run.json"
      })
  void harmless_writes_are_not_rejected(String script) throws IOException {
    ProgramSettings settings = settings(WorkingDirectory.START, script, "x");
    run(new SharedFiles(settings, Objectives.REWARD), settings, 3);

    assertThat(reasons).isEmpty();
  }

  private List<String> reasonsAfterEditsOf(String file) throws IOException {
    Files.writeString(start.resolve("rows.csv"), "0");
    ProgramSettings settings = settings(WorkingDirectory.TRIAL, "cat $1 >/dev/null", "rows.csv");
    SharedFiles shared = new SharedFiles(settings, Objectives.REWARD);
    for (int edit = 1; edit <= 3; edit++) {
      run(shared, settings, 2);
      Files.writeString(start.resolve(file), "edit " + edit);
    }
    return reasons;
  }

  @Test
  void the_user_may_save_other_files_during_a_search() throws IOException {
    assertThat(reasonsAfterEditsOf("paper.tex")).isEmpty();
  }

  @Test
  void an_input_that_changes_during_a_search_ends_it() throws IOException {
    assertThat(reasonsAfterEditsOf("rows.csv")).first().asString().contains("rows.csv had changed");
  }

  @Test
  void trials_that_keep_improving_on_one_file_are_rejected() throws IOException {
    ProgramSettings settings = settings(WorkingDirectory.START, "r=$n; echo $n >last.pt", "x");
    run(new SharedFiles(settings, Objectives.REWARD), settings, 7);

    assertThat(reasons).singleElement().asString().contains("/last.pt");
  }

  @Test
  void writes_that_one_long_trial_can_explain_are_not_rejected() throws IOException {
    ProgramSettings settings = settings(WorkingDirectory.START, "echo $n >model", "x");
    SharedFiles shared = new SharedFiles(settings, Objectives.REWARD);
    EvaluationMethod longTrial =
        new EvaluationMethod() {
          @Override
          public Report run(String name, String json, StepListener steps) {
            SharedFilesTest.this.run(shared, settings, 3);
            return new Report(1, List.of(), "", false, 0);
          }

          @Override
          public void close() {}
        };

    shared.watching(longTrial, trials).run("9", "9", listener);
    assertThat(reasons).isEmpty();

    run(shared, settings, 1);
    assertThat(reasons).hasSize(1);
  }

  @Test
  void a_large_data_set_is_not_listed_whole_and_hides_no_model() throws IOException {
    for (int i = 0; i < SharedPlaces.ENTRIES + 500; i++) {
      Files.createFile(Files.createDirectories(start.resolve("class" + i % 5)).resolve(i + ".png"));
    }
    Path model = Files.createFile(Files.createDirectory(start.resolve("out")).resolve("model"));
    Files.setLastModifiedTime(start.resolve("out"), FileTime.from(Instant.now().plusSeconds(1)));

    assertThat(new SharedPlaces(settings(WorkingDirectory.START, ":", "x"), trials).files())
        .hasSizeLessThan(SharedPlaces.ENTRIES)
        .containsKey(model.toRealPath());
  }
}
