package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.deploy.command.SmallSearch;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.results.HistoryFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the searches of a study on one cluster while nodes join and leave. */
@Tag("slow")
class ClusterStudyTest {
  private static final int EPOCHS = 20;

  @RegisterExtension private final TestCluster cluster = new TestCluster();

  @Test
  void searches_find_the_same_as_on_one_machine() throws Exception {
    NodeProcess core = cluster.cores(1).core(1, "nas.cluster.searches-at-once = 4").start();
    List<NodeProcess> workers = cluster.startWorkers(1, 4);
    core.awaitStarted();
    cluster.awaitWorkerNodes(4);
    ClusterClient client = TestCluster.client(core);
    Map<String, String> searches = searches();

    for (Map.Entry<String, String> search : searches.entrySet()) {
      client.submit(search.getKey(), search.getValue(), 0, 1);
    }
    cluster.awaitEpoch(EPOCHS / 4);
    workers.get(0).kill();
    cluster.startWorkers(5, 5);
    cluster.awaitStatus(
        "all searches have finished",
        now ->
            TestCluster.elements(now.path("searches"))
                    .filter(search -> search.path("stage").asText().equals("finished"))
                    .count()
                == searches.size());

    for (Map.Entry<String, String> search : searches.entrySet()) {
      Path config = Files.writeString(cluster.folder().resolve("search.conf"), search.getValue());
      Path local = cluster.folder().resolve("local");
      SmallSearch.Ended ended =
          SmallSearch.plain(
              "run",
              "--quiet",
              "--config",
              config.toString(),
              "--out",
              local.toString(),
              "--run-id",
              search.getKey());
      assertThat(ended.code()).as(ended.err()).isZero();
      assertThat(found(cluster.folder().resolve("runs").resolve(search.getKey())))
          .as(search.getKey())
          .containsExactlyInAnyOrderElementsOf(found(local.resolve(search.getKey())));
    }
    assertThat(report(cluster.folder().resolve("runs")))
        .containsKey("table1.csv")
        .isEqualTo(report(cluster.folder().resolve("local")));
  }

  /**
   * Generates the report for all searches in a folder. Returns the data of its tables and figures,
   * keyed by file.
   */
  private Map<String, String> report(Path runs) throws IOException {
    Path report = Files.createTempDirectory(cluster.folder(), "report");
    List<String> arguments =
        new ArrayList<>(List.of("report", "--permutations=9", "--out=" + report));
    searches().keySet().forEach(name -> arguments.add(runs.resolve(name).toString()));
    assertThat(SmallSearch.plain(arguments.toArray(String[]::new)).code()).isZero();
    Map<String, String> tables = new LinkedHashMap<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(report.resolve("figures"), "*.csv")) {
      for (Path file : files) {
        tables.put(file.getFileName().toString(), Files.readString(file));
      }
    }
    return tables;
  }

  /** The configurations of all searches, by name. */
  private Map<String, String> searches() throws IOException {
    Map<String, String> searches = new LinkedHashMap<>();
    for (String strategy : List.of("random", "enas", "enas-memory")) {
      for (int seed = 1; seed <= 2; seed++) {
        ClusterSearch search =
            new ClusterSearch(
                EPOCHS,
                List.of(
                    "run.strategy = " + strategy,
                    "run.seed = " + seed,
                    "workers.train-at-once = 1",
                    "search.retrained-cells = 2"));
        searches.put(strategy + "-" + seed, search.config(cluster.folder()));
      }
    }
    return searches;
  }

  /** The evaluated cells with their results. */
  private static List<String> found(Path run) throws IOException {
    return HistoryFile.read(run.resolve("history.jsonl"), RecurrentCell.space(3)).lines().stream()
        .map(
            line ->
                "%s %d %d: %s %s"
                    .formatted(
                        line.stage(),
                        line.epoch(),
                        line.step(),
                        line.architecture(),
                        Objectives.PERPLEXITY.of(line)))
        .toList();
  }
}
