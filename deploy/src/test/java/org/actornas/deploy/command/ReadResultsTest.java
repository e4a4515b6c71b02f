package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows what a program prints to everything that shows its result. */
@Timeout(120)
class ReadResultsTest {
  @TempDir private Path folder;

  private Ended run(String script, String budget) throws IOException {
    Path program = Files.writeString(folder.resolve("p.sh"), script);
    Path config =
        Files.writeString(
            folder.resolve("s.conf"),
            """
            nas {
              search-space.decisions = [{ name = x, min = 0.0, max = 1.0 }]
              objectives = [{ name = error, goal = min }]
              constraints = [{ name = size, max = 9, pattern = "^([0-9]+) weights" }]
              evaluation { kind = command, command = [sh, "%s", "{x}"], step-pattern = "^#([0-9]+)" }
              run { id = r, strategy = random }
            }
            """
                .formatted(program));
    return SmallSearch.plain("run", "--config=" + config, "--out=" + folder, "--verbose", budget);
  }

  @Test
  void quotes_texts_and_doubts_reach_the_results_and_survive_a_resume() throws IOException {
    Ended first =
        run(
            """
            printf 'building\\r7 weights\\r' >&2
            echo '#1 error 0.5'
            echo '{"texts": {"long": "'$(seq -s , 2000)'"}}'
            echo '{"texts": {"x": "=a,b"}}'
            """,
            "--evaluations=2");
    Path run = folder.resolve("r");
    assertThat(first.out()).contains("#1 error 0.5", "7 weights", "=a,b", "a text was cut");
    assertThat(first.out() + first.err()).containsOnlyOnce("number-read trial=0 name=size value=7");

    assertThat(SmallSearch.plain("resume", run.toString(), "--evaluations=4", "--json").out())
        .contains("\"size\":\"7 weights\"", "\"x\":\"=a,b\"}")
        .containsOnlyOnce("a text was cut");
    assertThat(SmallSearch.plain("show", run.toString()).out())
        .contains("7 weights", "a text was cut");
    assertThat(SmallSearch.plain("show", run.toString(), "--csv").out())
        .contains(",text_x\n", ",\"'=a,b\"\n");
    assertThat(run.resolve("history.jsonl"))
        .content()
        .contains("\"curve\":[[1.0,0.5]]")
        .containsOnlyOnce("a text was cut");
    assertThat(run.resolve("logs/local.jsonl"))
        .content()
        .containsPattern("search-finished.*\"objective_error\":0.5");
  }

  @Test
  void an_ambiguous_number_ends_the_search_and_its_pattern_lets_it_begin_anew() throws IOException {
    Ended ended = run("echo 7 weights; echo '#1 error 0.5 (0.7)'", "--evaluations=9");
    String pattern = "error *[-+0-9.e]+ *[(] *([-+0-9.e]+)";

    assertThat(ended.code()).isEqualTo(5);
    assertThat(ended.err()).contains("trial 0", "#1 error 0.5 (0.7)", pattern);

    String objective = "--set=objectives=[{name=error,goal=min,pattern=\"%s\"}]".formatted(pattern);
    String run = folder.resolve("r").toString();
    assertThat(SmallSearch.plain("resume", run, objective, "--evaluations=1", "--json").out())
        .contains("\"error\":0.7");
  }

  @Test
  void a_search_that_has_lost_patience_can_be_confirmed_and_doubts_equal_repeats()
      throws IOException {
    assertThat(run("echo 7 weights; echo '#1 error 0.5'", "--patience=2").out())
        .contains("3 trials");
    String run = folder.resolve("r").toString();

    assertThat(SmallSearch.plain("resume", run, "--set=budget.confirmations=4", "--json").out())
        .contains("\"evaluations\":7", "\"standard_error\":0.0", "gave the same number");
    assertThat(SmallSearch.plain("resume", run).err()).contains("budget.patience = 2");
  }

  @Test
  void a_search_with_only_invalid_trials_ends_although_nothing_limits_them() throws IOException {
    Ended ended = run("echo error=inf", "--target=0");

    assertThat(ended.code()).isEqualTo(5);
    assertThat(ended.err())
        .contains("200 architectures were invalid")
        .doesNotContain("evaluation-repeated");
  }
}
