package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.RunState;
import org.actornas.search.config.Runs;
import org.actornas.transfer.FolderArchive;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A lab whose nodes have neither the user's folder nor each other's. */
@Tag("integration")
class ClusterCodeTest {
  private static final String CONFIG =
      """
      nas {
        search-space.decisions = [{ name = x, min = 1, max = 1000 }]
        evaluation { kind = command, command = "python3 train.py {x}" }
        objectives = [{ name = loss, goal = min }]
        run { id = run, strategy = random }
        workers.lease-timeout = 5 s
      }
      """;
  private static final String SCRIPT =
      """
      import os, sys, time, helper
      here = os.path.dirname(__file__)
      while int(os.path.basename(os.getcwd())) > 1 and not os.path.exists(here + '/data/all'):
          time.sleep(0.1)
      open('model.txt', 'w').write(f'first script, {helper.NAME}, {sys.argv[1]}')
      print('loss=' + sys.argv[1])
      """;

  @RegisterExtension final TestCluster cluster = new TestCluster();
  private NodeProcess core;
  private Path project;

  @BeforeEach
  void start() throws IOException {
    Assumptions.assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "needs Python");
    core = cluster.cores(1).core(1).atHome().start();
    project = Files.createDirectory(cluster.folder().resolve("project"));
    Files.writeString(project.resolve("s.conf"), CONFIG);
    Files.writeString(project.resolve("train.py"), SCRIPT);
    Files.writeString(project.resolve("helper.py"), "NAME = 'first helper'");
  }

  private NodeProcess worker(int number) throws IOException {
    NodeProcess node =
        cluster
            .worker(number, "nas.run.directory = runs", "nas.cluster.allow-programs = true")
            .atHome();
    Files.createDirectory(home(node).resolve("data"));
    Files.writeString(home(node).resolve("helper.py"), "NAME = 'a colleague'");
    return node.start();
  }

  private Path home(NodeProcess node) {
    return cluster.folder().resolve(node.name());
  }

  private String nas(int code, String command) throws Exception {
    return TestCluster.nas(core, project, code, command);
  }

  private List<JsonNode> history() throws IOException {
    return Files.readAllLines(RunFile.HISTORY.in(cluster.run())).stream()
        .map(TestCluster::tree)
        .toList();
  }

  @Test
  void a_failed_search_resumes_with_corrected_code_and_its_files_leave_the_worker()
      throws Exception {
    NodeProcess worker = worker(1);
    cluster.awaitWorkerNodes(1);
    Files.writeString(project.resolve("helper.py"), "import typo");
    assertThat(nas(5, "submit --config s.conf --evaluations 1 --wait"))
        .contains("3 files", "helper.py, s.conf, train.py", "No module named 'typo'");
    Files.writeString(project.resolve("helper.py"), "NAME = 'corrected'");
    assertThat(nas(0, "resume run --evaluations 2 --wait")).doesNotContain("versions of the code");
    assertThat(cluster.run().resolve("evaluations/1/model.txt")).content().contains("corrected");
    Awaitility.await()
        .ignoreExceptions()
        .atMost(Duration.ofSeconds(30))
        .until(() -> FolderArchive.files(home(worker).resolve("runs")).isEmpty());
  }

  @Tag("slow")
  @Test
  void data_reaches_a_node_stays_with_a_resumed_search_and_goes_with_the_run() throws Exception {
    NodeProcess worker = worker(1);
    Files.write(
        Files.createDirectory(project.resolve("rows")).resolve("all.bin"), new byte[60 << 20]);
    Files.writeString(
        project.resolve("train.py"), "print('loss=%d' % len(open('rows/all.bin', 'rb').read()))");
    Files.writeString(
        project.resolve("s.conf"),
        CONFIG + "nas.evaluation { data = [rows], working-directory = start }");
    cluster.awaitWorkerNodes(1);
    assertThat(nas(0, "submit --config s.conf --evaluations 1 --wait"))
        .contains("1 file (61,440 KiB)");
    Disk.deleteAll(project.resolve("rows"));

    nas(0, "resume run --evaluations 2 --code --wait");

    assertThat(history())
        .extracting(line -> line.required("reward").asLong())
        .containsExactly(-(60L << 20), -(60L << 20));
    nas(0, "rm run --yes");
    assertThat(cluster.run().resolveSibling(".uploads")).isEmptyDirectory();
    Awaitility.await()
        .ignoreExceptions()
        .atMost(Duration.ofSeconds(30))
        .until(() -> FolderArchive.files(home(worker).resolve("runs")).isEmpty());
  }

  @Test
  @Tag("slow")
  void the_submitted_code_runs_despite_edits_and_losses_and_the_winner_comes_home()
      throws Exception {
    cluster.awaitMembers(1);
    nas(0, "submit --config s.conf --evaluations 6");
    project = Files.move(project, cluster.folder().resolve("unknown to the nodes"));
    Files.writeString(project.resolve("train.py"), SCRIPT.replace("first", "second"));
    Files.writeString(project.resolve("helper.py"), "NAME = 'second helper'");
    NodeProcess lost = worker(1);
    NodeProcess other = worker(2);
    cluster.awaitStatus(
        "both wait for data",
        now ->
            Stream.of(lost, other)
                .allMatch(
                    node ->
                        TestCluster.lease(now, node)
                            .filter(lease -> lease.path("task").asInt() > 1)
                            .isPresent()));
    lost.kill();
    Disk.deleteAll(home(lost).resolve("runs"));
    core.kill();
    core.start().awaitStarted();
    Files.createFile(home(other).resolve("data/all"));
    cluster.awaitFinished();

    assertThat(nas(0, "resume run --evaluations 10 --wait")).contains("keeps its code");
    assertThat(history())
        .hasSize(10)
        .extracting(line -> line.required("code").asText() + ".zip")
        .containsOnly(Disk.list(RunFile.CODE.in(cluster.run())).get(0).getFileName().toString());
    assertThat(nas(0, "resume run --evaluations 11 --code --wait"))
        .contains("2 versions of the code");
    other.kill();
    Disk.deleteAll(home(other).resolve("runs"));

    for (JsonNode trial : history()) {
      assertThat(RunFile.evaluation(cluster.run(), trial.path("step").asInt()).resolve("model.txt"))
          .hasContent(model(trial));
    }
    nas(0, "fetch run");
    assertThat(project.resolve("run/best/trial/model.txt"))
        .hasContent(
            model(
                Collections.max(
                    history(),
                    Comparator.comparingDouble(line -> line.path("reward").asDouble()))));
  }

  @Test
  @Tag("slow")
  void a_search_whose_last_node_is_set_aside_is_not_running() throws Exception {
    Files.writeString(
        project.resolve("read.py"),
        "import sys, time; open(sys.argv[1]); time.sleep(0.3); print('{\"loss\": 1}')");
    Files.writeString(
        project.resolve("s.conf"),
        CONFIG + "nas.evaluation.command = \"/usr/bin/python3 read.py data/rows {x}\"");
    NodeProcess good = worker(1);
    Files.createFile(home(good).resolve("data/rows"));
    worker(2);
    cluster.awaitWorkerNodes(2);
    nas(0, "submit --config s.conf --evaluations 90");
    cluster.awaitStatus(
        "a node is set aside",
        now -> now.path("nodes").toString().matches(".*set aside.*There is no 'data/rows'.*"));
    nas(0, "drain " + good.name());
    Awaitility.await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> Runs.at(cluster.run()).state() == RunState.QUEUED);
  }

  private static String model(JsonNode trial) {
    return "%1$s script, %1$s helper, %2$s"
        .formatted(trial.path("step").asInt() < 10 ? "first" : "second", trial.at("/choices/x"));
  }
}
