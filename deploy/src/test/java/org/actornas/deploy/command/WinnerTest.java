package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The summary, the files, {@code nas show} and the report name the same best architecture. */
class WinnerTest {
  @TempDir private Path folder;

  private String config(String program, String settings) throws IOException {
    Path script = Files.writeString(folder.resolve("program.sh"), program);
    return Files.writeString(
            folder.resolve("search.conf"),
            """
            nas {
              search-space.decisions = [{ name = net, choices = [steady, other] }]
              evaluation { kind = command, command = [sh, "%s", "{net}"], attempts = 1 }
              search { epochs = 3, controller-steps = 4 }
              run { strategy = random, directory = "%s" }
              %s
            }
            """
                .formatted(script, folder, settings))
        .toString();
  }

  private JsonNode run(String program, String settings) throws IOException {
    Ended ended =
        SmallSearch.plain("run", "--config", config(program, settings), "--run-id=a", "--json");
    assertThat(ended.code()).as(ended.err()).isZero();
    List<String> lines = ended.out().lines().toList();
    return new ObjectMapper().readTree(lines.get(lines.size() - 1));
  }

  private String output(String command) {
    return SmallSearch.plain(command, folder.resolve("a").toString()).out().replaceAll("\\s+", " ");
  }

  @Test
  void a_lucky_repeat_does_not_win() throws IOException {
    JsonNode summary =
        run(
            """
            case $NAS_ARCHITECTURE$PWD in *steady*) r=0.5 ;; *1) r=0.75 ;; *) r=0 ;; esac
            echo "{\\"reward\\": $r}"
            """,
            "evaluation.repeats = 3");

    assertThat(summary.path("best_architectures").findValuesAsText("reward"))
        .containsExactly("0.5", "0.25");
    assertThat(summary.path("evaluations").asInt()).isEqualTo(6);
    assertThat(summary.path("exhausted").asBoolean()).isTrue();
    assertThat(folder.resolve("a/best/architecture.json")).content().contains("steady");
    assertThat(output("show"))
        .containsPattern("0.5000 .mean of 3. steady .* 0.2500 .mean of 3. other")
        .contains("exhausted");
    assertThat(output("report")).contains("The best architecture has a reward of 0.5000.");
    assertThat(folder.resolve("a/figures/best-architectures.csv"))
        .content()
        .containsSubsequence("0.5000,steady,3", "0.2500,other,3");
  }

  @Test
  void an_early_loss_does_not_win() throws IOException {
    JsonNode summary =
        run(
            """
            if mkdir "%s"; then
              echo '{"step": 1, "loss": 0.2}'; sleep 1; echo '{"step": 2, "loss": 0.6}'
            else
              echo '{"step": 1, "loss": 0.3}'; exec sleep 60
            fi
            """
                .formatted(folder.resolve("first")),
            "evaluation.compare-from-step = 1");

    assertThat(summary.path("best_architectures").findValuesAsText("reward"))
        .containsExactly("-0.6", "-0.3");
    assertThat(summary.path("best_reward").asDouble()).isEqualTo(-0.6);
    assertThat(summary.path("mean_reward").asDouble()).isEqualTo(-0.6);
    assertThat(summary.path("stopped").asInt()).isEqualTo(1);
    String stopped = "1 of 2 trials were stopped early.";
    assertThat(output("show")).containsPattern(" 0.6000 other .* 0.3000 ").contains(stopped);
    assertThat(output("report")).contains("a loss of 0.6000.", stopped);
  }

  @Test
  void a_search_keeps_its_result_if_the_table_of_epochs_is_deleted() throws IOException {
    JsonNode summary = run("rm -f ../../epochs.csv; echo '{\"reward\": 1}'", "");

    assertThat(summary.path("best_reward").asInt()).isEqualTo(1);
    assertThat(summary.path("doubts").toString()).contains("epochs.csv");
  }

  @Test
  void a_study_of_an_exhausted_space_is_complete() throws IOException {
    String[] study = {
      "study",
      "--config",
      config("echo '{\"reward\": 1}'", ""),
      "--run-id=s",
      "--strategies=random",
      "--seeds=1"
    };

    assertThat(SmallSearch.plain(study).out()).contains("The search space is exhausted");
    assertThat(SmallSearch.plain(study).out()).contains("already complete");
  }
}
