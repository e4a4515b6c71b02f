package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What people and scripts get from a search with its own objectives. */
@Tag("integration")
class ShownResultsTest {
  private static final String SIZES =
      "search-space.decisions = [{ name = size, min = 1, max = 5 }]\n";
  private static final String TWO =
      SIZES + "objectives = [{ name = \"val/acc\", goal = max }, { name = ms, goal = min }]\n";

  /** Larger is better and slower, except that 2 is the slowest. */
  private static final String TRADE =
      "{\"val/acc\": 0.$n, \"ms\": $((n == 2 ? 9 : n)), \"params\": ${n}00}";

  private ExitCode expectedEnd = ExitCode.OK;

  @TempDir private Path folder;

  /** Runs a program that prints a result, in which {@code $n} is the digits of its choices. */
  private Ended run(String settings, String result, String option) throws IOException {
    Path script =
        Files.writeString(
            folder.resolve("train.sh"),
            "n=$(tr -dc 0-9 <architecture.json)\ncat <<END\n" + result + "\nEND\n");
    Path config =
        Files.writeString(
            folder.resolve("tune.conf"),
            """
        nas {
          evaluation { kind = command, command = [sh, "%s"], attempts = 1 }
          search { epochs = 2, controller-steps = 3 }
          run.strategy = random
          %s
        }
        """
                .formatted(script, settings));
    Ended ended =
        SmallSearch.plain("run", "--config=" + config, "--out=" + folder, "--run-id=a", option);
    assertThat(ended.code()).as(ended.err()).isEqualTo(expectedEnd.code());
    return ended;
  }

  private String nas(String... words) {
    Ended ended =
        SmallSearch.plain(
            Stream.concat(Stream.of(words), Stream.of(folder.resolve("a").toString()))
                .toArray(String[]::new));
    assertThat(ended.code()).as(ended.err()).isZero();
    return ended.out();
  }

  private static JsonNode fromEnd(Ended ended, int line) throws IOException {
    List<String> lines = ended.out().lines().toList();
    return new ObjectMapper().readTree(lines.get(lines.size() - line));
  }

  @Test
  void the_front_leaves_out_dominated_and_infeasible_architectures() throws IOException {
    JsonNode summary =
        fromEnd(run(TWO + "constraints = [{ name = params, max = 400 }]", TRADE, "--json"), 1);

    assertThat(summary.path("front").findValuesAsText("size")).containsExactly("4", "3", "1");
    assertThat(summary.path("feasible").asBoolean()).isTrue();
    assertThat(summary.path("best_val/acc").asDouble()).isEqualTo(0.4);
    assertThat(folder.resolve("a/pareto.csv"))
        .content()
        .matches("trial,val/acc,ms,size,params\n.,0.4,4,4,400\n.,0.3,3,3,300\n.,0.1,1,1,100\n");
    assertThat(nas("show"))
        .contains(
            "Pareto front: val/acc (max), ms (min)",
            "0.5000 (misses a constraint)",
            "4 of 5 fully evaluated architectures meet params <= 400.")
        .doesNotContain("reward", "entropy");
    assertThat(nas("show", "--csv"))
        .hasLineCount(6)
        .containsPattern(",complete,true,true,.*,0.3,3,3,300\n")
        .containsPattern(",complete,true,false,.*,0.2,9,2,200\n")
        .containsPattern(",complete,false,false,.*,0.5,5,5,500\n");
    JsonNode shown = new ObjectMapper().readTree(nas("show", "--json"));
    assertThat(shown.at("/best/choices/size").intValue()).isEqualTo(4);
    assertThat(shown.path("front").findValuesAsText("size")).containsExactly("4", "3", "1");
  }

  @Test
  void the_summary_has_the_front() throws IOException {
    assertThat(run(TWO, TRADE, "--quiet").out())
        .contains("random, 5 trials", "pareto.csv")
        .containsPattern("Pareto front: .*\n  val/acc +ms +size +output\n  0.5000 +5 +5 ");
  }

  @Test
  void no_view_calls_an_infeasible_architecture_the_best() throws IOException {
    expectedEnd = ExitCode.CONSTRAINTS_MISSED;
    assertThat(run(TWO + "constraints = [{ name = params, max = 1 }]", TRADE, "--quiet").out())
        .contains("Closest architecture", "No architecture meets params <= 1.");
    assertThat(nas("ls")).containsPattern("val/acc \\S+ +- ");
    assertThat(nas("report")).contains("No architecture meets the constraints.");
  }

  @Test
  void people_see_a_loss_as_a_loss() throws IOException {
    String summary = run(SIZES, "{\"loss\": 0.$n}", "--workers=1").out();

    for (String view : List.of(summary, nas("show"), nas("ls"), nas("report"))) {
      assertThat(view).contains("loss", "0.1000").doesNotContain("eward", "-0.");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"loss", "perplexity", "entropy", "seconds", "a, \"b\" %s"})
  void scripts_get_both_the_objective_and_the_reward(String name) throws IOException {
    String quoted = new ObjectMapper().writeValueAsString(name);
    String named =
        name.equals("loss") ? "" : "objectives = [{ name = %s, goal = min }]".formatted(quoted);

    Ended ended = run(SIZES + named, "{%s: 0.$n}".formatted(quoted), "--json");

    JsonNode epoch = fromEnd(ended, 2);
    assertThat(epoch.path("best_reward").asDouble()).isEqualTo(-0.1);
    assertThat(epoch.path("reward").asDouble()).isNegative();
    assertThat(epoch.path("best_" + name.replace("entropy", "objective_entropy")).asDouble())
        .isEqualTo(0.1);
    assertThat(fromEnd(ended, 1).path("best_reward").asDouble()).isEqualTo(-0.1);
    assertThat(fromEnd(ended, 1).path("best_" + name).asDouble()).isEqualTo(0.1);
    assertThat(ended.err()).containsPattern("search-finished.* reward=-0.1");
    assertThat(nas("ls")).contains(name + " 0.1000");
  }

  @Test
  void the_csv_has_distinct_names_and_no_formulas() throws IOException {
    run(
        "search-space.decisions = [{ name = state, choices = [\"=A1\", \"a,b\"] }, { name = lr, choices = [[]] }]",
        "{\"reward\": -$n, \"lr\": 2}",
        "--quiet");

    assertThat(nas("show", "--csv"))
        .startsWith(
            "trial,state,started,duration_seconds,worker,failure,reward,choice_state,lr,result_lr\n")
        .containsPattern(",complete,20.*\\.\\d{3}Z,\\d[^,]*,[^,]+,,-1,'=A1,\\[],2\n")
        .containsPattern("(?s),failed,.*,,\"a,b\",\\[],\n");
    assertThat(nas("show", "--json"))
        .contains(
            "\"failure\":null,\"reward\":-1.0,\"choice_state\":\"=A1\",\"lr\":[]",
            "\"reward\":null");
  }

  @Test
  void a_policy_is_traced_in_a_range() throws IOException {
    run(
        "search-space.decisions = [{ name = size, min = 100, max = 999 }]",
        "{\"loss\": $n}",
        "--strategy=enas");

    assertThat(nas("show")).contains("entropy").doesNotContain("recon", "buffer");
    assertThat(nas("report")).contains("has a loss of");
    assertThat(folder.resolve("a/figures/figure4-enas-decisions.csv"))
        .content()
        .contains("architecture 1,size,");
  }

  @Test
  void a_search_with_a_budget_is_told_in_trials() throws IOException {
    assertThat(run(SIZES + "search.epochs = auto", "{\"loss\": $n}", "--evaluations=4").out())
        .contains("random, 4 trials");
    assertThat(nas("show"))
        .containsPattern("trials +4 in .*\nbudget +evaluations 4\n")
        .containsPattern("trials +mean loss.*\n3 .*\n4 ")
        .doesNotContain("epoch");
    assertThat(nas("ls")).endsWith(" 4\n");
  }

  @Test
  void the_summary_names_the_bounds_that_are_worth_widening() throws IOException {
    String settings =
        """
        search-space.decisions = [
          { name = low, min = 4, max = 64 }, { name = near, min = 0.1, max = 0.9 }
          { name = zero, min = 0, max = 64 }, { name = few, min = 1, max = 4 }
          { name = inner, min = 4, max = 64 }, { name = off, min = 4, max = 64, when = { few = 1 } }]
        start-with = [{ low = 4, near = 0.899, zero = 0, few = 4, inner = 63 }]
        """;

    assertThat(run(settings, "{\"loss\": 1}", "--evaluations=1").out())
        .containsIgnoringWhitespaces("the bound of low (min 4) and near (max 0.9), so a wider")
        .doesNotContain("recon", "buffer", "controller");
  }

  @Test
  void a_front_has_each_cell_in_one_column() throws IOException {
    assertThat(run(TWO.replace(SIZES, ""), "{\"val/acc\": 1, \"ms\": 1}", "--quiet").out())
        .containsPattern("val/acc +ms +cell +output\n");
    assertThat(nas("report")).contains("cell");
    assertThat(folder.resolve("a/figures/pareto.csv")).content().startsWith("val/acc,ms,cell\n");
  }
}
