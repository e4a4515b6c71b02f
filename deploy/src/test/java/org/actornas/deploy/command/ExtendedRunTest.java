package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.RunSnapshot;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.Runs;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.problem.SearchParts;
import org.actornas.search.recorder.PolicyFile;
import org.actornas.strategies.proposal.SearchStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives a search by program a budget, and then more budget and a wider space. */
@Tag("integration")
class ExtendedRunTest {
  @TempDir private Path folder;

  private Path run() {
    return folder.resolve("r");
  }

  /** Writes a configuration in which the loss is x. */
  private Path config(int min, int max, String more) throws IOException {
    Path program = Files.writeString(folder.resolve("p.sh"), "sed s/x/loss/ architecture.json");
    return Files.writeString(
        folder.resolve("s.conf"),
        """
        nas {
          search-space.decisions = [{ name = x, min = %d, max = %d }]
          evaluation { kind = command, command = [sh, "%s"] }
          run { id = r, directory = "%s" }
          search.controller-steps = 3
          %s
        }
        """
            .formatted(min, max, program, folder, more));
  }

  private static String succeed(String... arguments) {
    SmallSearch.Ended ended = SmallSearch.plain(arguments);
    assertThat(ended.code()).as(ended.err()).isZero();
    return ended.err();
  }

  /** The x of each trial, which must agree with its loss. */
  private List<Integer> tried() throws Exception {
    RunSnapshot run = Runs.at(run()).read();
    for (Trial trial : run.history()) {
      assertThat(run.problem().json(trial.architecture()))
          .isEqualTo("{\"x\":" + (int) -trial.reward() + "}");
    }
    return run.history().stream().map(trial -> (int) -trial.reward()).toList();
  }

  @Test
  void a_finished_run_goes_on_with_each_kind_of_budget() throws Exception {
    String run = run().toString();
    succeed("run", "--config=" + config(1, 9000, "start-with = [{ x = 77 }]"), "--epochs=1");

    assertThat(succeed("resume", run, "--evaluations=5", "--verbose"))
        .contains("budget-reached budget=evaluations limit=5");
    assertThat(tried()).hasSize(5).startsWith(77);
    assertThat(SmallSearch.plain("resume", run).err()).contains("add --evaluations with a larger");
    assertThat(
            succeed(
                "resume",
                run,
                "--evaluations=0",
                "--target=1",
                "--verbose",
                "--set=start-with=[{x=77},{x=2},{x=1}]"))
        .contains("budget=target", "best-improved trial=6 objective=loss value=1");
    assertThat(tried()).hasSize(7).endsWith(2, 1);
    assertThat(SmallSearch.plain("resume", run, "--target=none", "--time=1ms").err())
        .contains("add --time with a larger");
  }

  @ParameterizedTest
  @ValueSource(strings = {"predictor", "enas-memory"})
  void a_wider_space_keeps_the_trials_and_a_narrower_one_changes_nothing(String strategy)
      throws Exception {
    succeed("run", "--config=" + config(5, 9, ""), "--strategy=" + strategy, "--evaluations=4");
    String before = Files.readString(run().resolve("config.conf"));

    SmallSearch.Ended narrower =
        SmallSearch.plain(
            "resume", run().toString(), "--config=" + config(6, 20, ""), "--evaluations=20");

    assertThat(narrower.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(narrower.err()).contains("lacks values that x had", "--warm-start");
    assertThat(run().resolve("config.conf")).hasContent(before);
    assertThat(
            succeed(
                "resume",
                run().toString(),
                "--config=" + config(2, 10, ""),
                "--evaluations=20",
                "--verbose"))
        .contains("space-widened results=4", "space-exhausted");
    assertThat(tried()).containsExactlyInAnyOrder(2, 3, 4, 5, 6, 7, 8, 9, 10);
    succeed("report", run().toString(), "--out=" + folder.resolve("report"));
  }

  @Test
  void a_run_that_is_killed_after_each_widening_still_knows_its_trials() throws Exception {
    succeed("run", "--config=" + config(5, 9, ""), "--evaluations=4", "--strategy=evolution");
    List<Integer> first = tried();
    for (int min : new int[] {3, 1}) {
      Optional<Path> wider = Optional.of(config(min, 9, ""));
      LifeCycle.amend(
              RunDirectory.existing(run()),
              file -> new ConfigSources().resuming(file, wider).assignment("budget.evaluations=5"),
              note -> {},
              LifeCycle::load)
          .close();
      assertThat(tried()).isEqualTo(first);
    }

    succeed("resume", run().toString(), "--evaluations=4");

    SearchConfig config =
        new ConfigSources().run(run().resolve("config.conf")).resolve().settings();
    try (SearchStrategy strategy =
        new SearchParts(config, run(), config.problem().load())
            .strategy(Optional.of(new PolicyFile(run()).read()))) {
      assertThat(strategy.best(0, 4))
          .map(one -> one.architecture().decision(0) + 1)
          .isEqualTo(first.stream().sorted().toList());
    }
  }

  @Test
  void a_study_includes_the_default_strategy_and_gives_each_search_the_budget() throws Exception {
    succeed("study", "--config=" + config(1, 99, ""), "--evaluations=4");

    assertThat(Files.readAllLines(run().resolve("predictor-1/history.jsonl"))).hasSize(4);
  }

  @Test
  void an_objective_does_not_replace_a_field_of_the_log() throws Exception {
    Path config = config(70, 70, "objectives = [{ name = entropy, goal = min }]");
    Files.writeString(folder.resolve("p.sh"), "sed s/x/entropy/ architecture.json");

    succeed("run", "--config=" + config);

    assertThat(run().resolve("logs/local.jsonl"))
        .content()
        .containsPattern("epoch-finished.*\"objective_entropy\":70.*\"reward\":-70.*\"entropy\":")
        .containsPattern("reward-accepted.*\"reward\":-70.*\"choices\"")
        .containsPattern("search-finished.*\"reward\":-70");
  }

  @Test
  void the_epochs_of_a_file_do_not_return_when_it_is_given_again() throws Exception {
    succeed("run", "--config=" + config(1, 5, "search.epochs = 1"), "--evaluations=8");
    succeed("resume", run().toString(), "--config=" + config(1, 20, "search.epochs = 1"));

    assertThat(tried()).hasSize(8);
  }

  @Test
  void the_default_strategy_starts_warm_from_another_program() throws Exception {
    Path file = config(1, 9000, "");
    succeed("run", "--config=" + file, "--evaluations=8", "--run-id=first");

    assertThat(
            succeed(
                "run",
                "--config=" + file,
                "--evaluations=1",
                "--warm-start=" + folder.resolve("first"),
                "--set=evaluation.command=sed,s/x/loss/,architecture.json"))
        .contains("count only by their order");
    assertThat(tried().get(0)).isLessThan(2000);
  }
}
