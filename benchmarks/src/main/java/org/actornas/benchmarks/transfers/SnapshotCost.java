package org.actornas.benchmarks.transfers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.actornas.benchmarks.harness.LoopbackCluster;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.TemporaryFolder;
import org.actornas.checkpoint.RunFile;

/**
 * Times 200 short trials on a cluster with and without a snapshot, from the start of nas submit.
 */
public final class SnapshotCost {
  private static final String CONFIG =
      """
      nas {
        search-space.decisions = [{ name = x, min = 1, max = 1000000 }]
        evaluation { kind = command, command = "python3 train.py {x}" }
        run.strategy = random
        budget.evaluations = 200
      }
      """;

  private SnapshotCost() {}

  public static List<Result> measure(int rounds) throws IOException, InterruptedException {
    try (TemporaryFolder folder = TemporaryFolder.create();
        LoopbackCluster cluster =
            new LoopbackCluster(
                folder.path().resolve("core"),
                "--set=cluster.allow-programs=true",
                "--set=workers.count=1")) {
      Path project = project(folder.path().resolve("project"));
      cluster.startWorker("--set=run.directory=" + folder.path().resolve("worker"));
      cluster.awaitNodes(2);
      var unused = seconds(cluster, project, "warm-up", true);
      double[] sums = new double[2];
      for (int i = 0; i < 2 * rounds; i++) {
        int kind = (i + i / 2) % 2; // the order changes in each round, because the nodes get faster
        sums[kind] += seconds(cluster, project, "run-" + i, kind == 1);
      }
      return List.of(
          Result.of("A snapshot of 100 files", "200 short trials")
              .with("seconds without", sums[0] / rounds)
              .with("seconds with", sums[1] / rounds)
              .with("ratio", sums[1] / sums[0]));
    }
  }

  private static Path project(Path folder) throws IOException {
    Files.writeString(Files.createDirectories(folder).resolve("search.conf"), CONFIG);
    Files.writeString(
        folder.resolve("train.py"),
        "import json, sys, module0\nprint(json.dumps({'loss': int(sys.argv[1])}))\n");
    for (int i = 0; i < 98; i++) {
      Files.write(
          folder.resolve("module" + i + ".py"),
          new Random(i).longs(400).mapToObj(value -> "x = " + value).toList());
    }
    return folder;
  }

  private static double seconds(LoopbackCluster cluster, Path project, String run, boolean snapshot)
      throws IOException, InterruptedException {
    long begun = System.currentTimeMillis();
    cluster.submit(
        run,
        List.of(
            "--config=" + project.resolve("search.conf"),
            "--set=run.start-directory=" + project,
            "--set=evaluation.snapshot=" + snapshot));
    cluster.awaitEnd(run);
    return (Files.getLastModifiedTime(RunFile.FACTS.in(cluster.runs().resolve(run))).toMillis()
            - begun)
        / 1e3;
  }
}
