package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.actornas.api.Choices;
import org.actornas.api.Strategy;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.runs.results.EpochsFile;
import org.actornas.runs.results.Metric;
import org.actornas.search.config.Runs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real searches are what their names say, and are compared on equal terms. */
@Tag("integration")
public class FairStudyTest {
  @TempDir private Path folder;

  /** Ignores its results. */
  public static final class Placebo implements Strategy {
    @Override
    public Choices propose(
        List<Strategy.Result> results, Strategy.Space space, RandomGenerator random) {
      return space.draw(random);
    }
  }

  private List<String> decisions(String run) throws IOException {
    return Files.readAllLines(folder.resolve(run).resolve("history.jsonl")).stream()
        .map(line -> line.replaceAll(".*\"decisions\":(\\[[^]]*]).*", "$1"))
        .toList();
  }

  private static String printed(Ended ended) {
    assertThat(ended.code()).as(ended.err()).isZero();
    return (ended.out() + ended.err()).replaceAll("\\s+", " ");
  }

  @Test
  void in_a_study_a_placebo_ends_with_the_same_cells_as_random_search() throws IOException {
    String study =
        printed(
            SmallSearch.nas(
                folder,
                "study",
                "--no-training",
                "--run-id=s",
                "--set=workers.count=1",
                "--strategies=random," + Placebo.class.getName()));

    try (Stream<Path> runs = Files.list(folder.resolve("s"))) {
      Path placebo =
          runs.filter(
                  run -> Files.exists(run.resolve("history.jsonl")) && !run.endsWith("random-1"))
              .findFirst()
              .orElseThrow();
      assertThat(decisions(placebo.toString())).isNotEmpty().isEqualTo(decisions("s/random-1"));
    }
    assertThat(study).contains("too few seeds").doesNotContain("no verdict on");
  }

  @Test
  void single_searches_with_different_selections_get_no_verdict() throws IOException {
    for (String strategy : List.of("random", "evolution")) {
      var _ =
          printed(
              SmallSearch.nas(
                  folder,
                  "run",
                  "--quiet",
                  "--set=finals.budget=0",
                  "--set=search.retrained-cells=1",
                  "--strategy=" + strategy,
                  "--run-id=" + strategy));
    }
    String random = folder.resolve("random").toString();
    String out = "--out=" + folder.resolve("report");

    assertThat(
            printed(
                SmallSearch.plain(
                    "report",
                    out,
                    "--permutations=1",
                    random,
                    folder.resolve("evolution").toString())))
        .contains("There is no verdict on evolution and random search", "search.final-selection");
    Ended unknown = SmallSearch.plain("report", out, "--against=enas", random);
    assertThat(unknown.code()).isEqualTo(ExitCode.USAGE.code());
    assertThat(unknown.err())
        .contains("--against enas: the report has no such row", "one of: random");
  }

  private String tune(String setting) throws IOException {
    Path config =
        Files.writeString(
            folder.resolve("table.conf"),
"""
nas.search-space.decisions = [{ name = a, min = 0, max = 9 }, { name = b, min = 0, max = 9 }]
nas.objectives = [{ name = loss, goal = min }]
            nas.evaluation { kind = command, command = [sh, -c, "echo loss=$(({a} + {b}))"] }
""");
    return printed(
        SmallSearch.plain(
            "run",
            "--config=" + config,
            "--out=" + folder,
            "--run-id=a",
            "--strategy=enas-memory",
            "--evaluations=12",
            "--set=" + setting));
  }

  @Test
  void a_search_within_one_epoch_uses_the_reconstruction_loss() throws IOException {
    assertThat(tune("memory-buffer.samples-per-epoch=30")).doesNotContain("plain enas");

    EpochsFile.Epoch epoch = Runs.at(folder.resolve("a")).epochs(warning -> {}).get(0);
    assertThat(epoch.value(Metric.RECONSTRUCTION_LOSS)).isPositive();
    assertThat(epoch.value(Metric.BUFFER_SIZE)).isEqualTo(60);
  }

  @Test
  void a_search_that_ends_before_its_loss_begins_says_so_in_its_summary_and_its_report()
      throws IOException {
    assertThat(tune("memory-buffer.reconstruct-from-epoch=2")).contains("so it was plain enas");
    assertThat(
            printed(
                SmallSearch.plain("report", "--permutations=1", folder.resolve("a").toString())))
        .contains("so it was plain enas");
  }

  @Test
  void a_long_search_is_warned_before_it_starts() {
    assertThat(
            printed(
                SmallSearch.plain(
                    "validate", "--epochs=8", "--set=memory-buffer.reconstruct-from-epoch=10")))
        .contains("a search of 8 epochs is plain enas");
  }
}
