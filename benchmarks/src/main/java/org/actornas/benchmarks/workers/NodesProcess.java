package org.actornas.benchmarks.workers;

import java.io.IOException;
import java.util.List;
import org.actornas.benchmarks.harness.LoopbackCluster;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.TemporaryFolder;

/**
 * Measures the wall time of a short demo search on a real cluster, whose nodes are processes of
 * this machine. The time runs from the submission to the end of the search.
 */
public final class NodesProcess {
  private static final int EPOCHS = 4;
  private static final List<String> SEARCH =
      List.of(
          "--data=glosses",
          "--epochs=" + EPOCHS,
          "--set=finals.budget=0",
          "--set=search.shared-minibatches=300",
          "--set=search.final-samples=2",
          "--set=search.race-size=1");

  private NodesProcess() {}

  public static List<Result> measure() throws IOException, InterruptedException {
    try (TemporaryFolder folder = TemporaryFolder.create();
        LoopbackCluster cluster = new LoopbackCluster(folder.path())) {
      return searches(cluster);
    }
  }

  private static List<Result> searches(LoopbackCluster cluster)
      throws IOException, InterruptedException {
    cluster.startWorker();
    cluster.awaitNodes(2);
    cluster.submit("warm-up", SEARCH);
    cluster.awaitEnd("warm-up");

    long begun = cluster.submit("one", SEARCH);
    double one = cluster.awaitEnd("one") - begun / 1e9;

    begun = cluster.submit("joined", SEARCH);
    cluster.awaitSecondEpoch("joined");
    cluster.startWorker();
    double joined = cluster.awaitEnd("joined") - begun / 1e9;

    begun = cluster.submit("two", SEARCH);
    double two = cluster.awaitEnd("two") - begun / 1e9;
    return List.of(
        row("one worker node", one, one),
        row("a second node starts after epoch 1", joined, one),
        row("two worker nodes", two, one));
  }

  private static Result row(String subject, double seconds, double one) {
    return Result.of("A cluster on this machine, %d epochs".formatted(EPOCHS), subject)
        .with("seconds", seconds)
        .with("share of one node's", seconds / one);
  }
}
