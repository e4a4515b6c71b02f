package org.actornas.benchmarks.supernet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.SupernetJobs;
import org.hipparchus.stat.StatUtils;
import org.hipparchus.stat.correlation.KendallsCorrelation;

/**
 * Compares the convolutional search with Optuna, which trains each trial from scratch and gets
 * three times as long. Two jobs run side by side.
 */
public final class SupernetOptuna {
  private static final int TIME_FACTOR = 3;

  private final SupernetJobs jobs;
  private final Consumer<Result> results;
  private final int seed;

  private SupernetOptuna(SupernetJobs jobs, Consumer<Result> results, int seed) {
    this.jobs = jobs;
    this.results = results;
    this.seed = seed;
  }

  public static void measure(SupernetJobs jobs, Consumer<Result> results)
      throws InterruptedException, ExecutionException {
    List<SupernetOptuna> seeds =
        IntStream.rangeClosed(1, jobs.smoke() ? 1 : 3)
            .mapToObj(seed -> new SupernetOptuna(jobs, results, seed))
            .toList();
    ExecutorService cores = Executors.newFixedThreadPool(2);
    try {
      // A job waits only for one that is before it in the queue.
      List<Future<Double>> searches = seeds.stream().map(one -> cores.submit(one::search)).toList();
      List<Future<JsonNode>> studies =
          seeds.stream()
              .map(one -> cores.submit(() -> one.study(searches.get(one.seed - 1).get())))
              .toList();
      List<Future<Result>> extras = new ArrayList<>();
      for (SupernetOptuna one : seeds) {
        extras.add(
            cores.submit(
                () -> {
                  var _ = searches.get(one.seed - 1).get();
                  return one.largest();
                }));
        extras.add(cores.submit(() -> one.rank(studies.get(one.seed - 1).get())));
      }
      for (Future<Result> extra : extras) {
        results.accept(extra.get());
      }
    } finally {
      cores.shutdownNow();
    }
  }

  /** Runs our search, and returns its seconds. */
  private double search() throws IOException, InterruptedException {
    List<String> search =
        jobs.cnn(SupernetJobs.python("recorded_cnn.py", requests()), "--seed=" + seed);
    double seconds = jobs.run(name(), jobs.nas(name(), search));
    results.accept(
        Result.of("The convolutional search", "seed " + seed)
            .with("seconds", seconds)
            .with("test accuracy", SupernetJobs.testAccuracy(jobs.folder().resolve(name()))));
    return seconds;
  }

  /** Runs Optuna's search, and returns its trials. */
  private JsonNode study(double ourSeconds) throws IOException, InterruptedException {
    Path run = jobs.folder().resolve(name());
    String job = "optuna-" + seed;

    double deadline = SupernetJobs.now() + (jobs.smoke() ? 0.5 : TIME_FACTOR) * ourSeconds;
    double seconds =
        jobs.run(
            job,
            SupernetJobs.python(
                "optuna_cnn.py",
                "search",
                seed,
                decisions(),
                minibatches(),
                SupernetJobs.now() + ourSeconds,
                deadline));
    JsonNode study = SupernetJobs.read(jobs.output(job)).get(0);
    double accuracy = study.required("test_accuracy").asDouble();
    results.accept(
        Result.of("Optuna, which trains each trial from scratch", "seed " + seed)
            .with("seconds", seconds)
            .with("trials", study.required("trials").size())
            .with("test accuracy", accuracy)
            .with("test accuracy after our time", study.required("early_accuracy").asDouble())
            .with("our accuracy / Optuna's", SupernetJobs.testAccuracy(run) / accuracy));
    return study.required("trials");
  }

  private Result rank(JsonNode trials) throws IOException, InterruptedException {
    String job = "ranking-" + seed;
    jobs.await(
        job,
        jobs.start(job, SupernetJobs.python("optuna_cnn.py", "rank", seed, requests(), trials)));
    double[] shared = new JsonMapper().readValue(jobs.output(job).toFile(), double[].class);
    double[] alone =
        trials.findValues("accuracy").stream().mapToDouble(JsonNode::asDouble).toArray();
    return Result.of("Optuna's trials, with shared weights and from scratch", "seed " + seed)
        .with("Kendall's tau", new KendallsCorrelation().correlation(shared, alone))
        .with("worst from scratch", StatUtils.min(alone))
        .with("best from scratch", StatUtils.max(alone));
  }

  private Result largest() throws IOException, InterruptedException {
    String job = "largest-" + seed;
    double seconds =
        jobs.run(
            job, SupernetJobs.python("optuna_cnn.py", "largest", seed, decisions(), minibatches()));
    return Result.of("The largest network, without a search", "seed " + seed)
        .with("seconds", seconds)
        .with("test accuracy", new JsonMapper().readValue(jobs.output(job).toFile(), double.class));
  }

  private static String decisions() {
    return ConfigFactory.parseFile(SupernetJobs.EXAMPLES.resolve("cnn.conf").toFile())
        .getValue("nas.search-space.decisions")
        .render(ConfigRenderOptions.concise());
  }

  private JsonNode minibatches() throws IOException {
    return SupernetJobs.winner(jobs.folder().resolve(name())).required("minibatches");
  }

  private String name() {
    return "seed-" + seed;
  }

  private Path requests() {
    return jobs.folder().resolve(name() + ".jsonl");
  }
}
