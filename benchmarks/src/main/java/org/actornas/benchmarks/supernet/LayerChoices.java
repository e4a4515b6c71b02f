package org.actornas.benchmarks.supernet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.benchmarks.harness.NasCommand;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.SupernetJobs;
import org.actornas.runs.FinalsResult;

/**
 * Compares {@code actornas.search_model} with the best of four designs by hand, and with Optuna.
 * Two jobs run side by side, each with all its processes on one core.
 */
public final class LayerChoices {
  private static final List<String> TASKS =
      List.of(
          "signals",
          "given-rate",
          "letters",
          "bounded",
          "table",
          "holes",
          "strips",
          "topics",
          "widths",
          "transformer",
          "prices",
          "heartbeats");
  private static final int BOUNDS = 3;
  private static final List<String> DESIGNS = List.of("0", "1", "2", "3");
  private static final int CORES = 2;
  private static final int FIRST_SEED = 13;
  private static final int SECONDS = 90;

  /** The seed and the time with which the best design is chosen. */
  private static final int CHOOSING_SEED = 1;

  private static final int CHOOSING_SECONDS = 40;

  private record Job(String task, String method, int seed) {
    String name() {
      return "%s-%s-%d".formatted(task, method, seed);
    }
  }

  private LayerChoices() {}

  /** The design gets the training of search_model. */
  public static void measure(SupernetJobs jobs, Consumer<Result> results)
      throws IOException, InterruptedException {
    compare(jobs, "A search against designs", "alone", List.of(), results);
  }

  /** The design and Optuna train with plain AdamW. */
  public static void measureRivals(SupernetJobs jobs, Consumer<Result> results)
      throws IOException, InterruptedException {
    compare(jobs, "A search against plain loops", "", List.of("optuna"), results);
  }

  /** Compares one search for three bounds, which has twice the time, with a search for each. */
  public static void measureBounds(SupernetJobs jobs, Consumer<Result> results)
      throws IOException, InterruptedException {
    String task = "widths";
    List<Integer> seeds = seeds(jobs);
    List<Job> all = new ArrayList<>();
    seeds.forEach(seed -> all.add(new Job(task, "front", seed)));
    for (int bound = 0; bound < BOUNDS; bound++) {
      for (int seed : seeds) {
        all.add(new Job(task, "bound" + bound, seed));
      }
    }
    run(jobs, all);
    for (int bound = 0; bound < BOUNDS; bound++) {
      double together = 0;
      double alone = 0;
      for (int seed : seeds) {
        together +=
            read(jobs, new Job(task, "front", seed).name()).required("tests").get(bound).asDouble();
        alone += testLoss(jobs, new Job(task, "bound" + bound, seed));
      }
      results.accept(
          Result.of("Several bounds", "1/%d of the bound".formatted(1 << bound))
              .with("test loss", together / seeds.size())
              .with("/ a search for this bound", together / alone));
    }
  }

  private static List<Integer> seeds(SupernetJobs jobs) {
    return IntStream.range(FIRST_SEED, FIRST_SEED + (jobs.smoke() ? 1 : 3)).boxed().toList();
  }

  /**
   * @param training the beginning of the method that trains a design
   */
  private static void compare(
      SupernetJobs jobs,
      String title,
      String training,
      List<String> others,
      Consumer<Result> results)
      throws IOException, InterruptedException {
    jobs.await(
        "corpus",
        jobs.start(
            "corpus",
            List.of(NasCommand.OWN, "corpus", "--out=" + jobs.folder().resolve("glosses"))));
    for (String task : jobs.smoke() ? TASKS.subList(0, 1) : TASKS) {
      String design = bestDesign(jobs, task, training);
      List<Job> all = new ArrayList<>();
      for (int seed : seeds(jobs)) {
        Stream.concat(Stream.of("search", design), others.stream())
            .forEach(method -> all.add(new Job(task, method, seed)));
      }
      run(jobs, all);
      Map<String, Double> loss = new HashMap<>();
      int proposed = 0;
      for (Job job : all) {
        loss.merge(job.method, testLoss(jobs, job) / seeds(jobs).size(), Double::sum);
        proposed +=
            read(jobs, job.name()).required("origin").asText().equals(FinalsResult.SAMPLE) ? 1 : 0;
      }
      double search = loss.getOrDefault("search", Double.NaN);
      Result result =
          Result.of(title, task)
              .with("test loss", search)
              .with("search / best design", search / loss.getOrDefault(design, Double.NaN))
              .with("models from the strategy", proposed);
      for (String other : others) {
        result = result.with("search / " + other, search / loss.getOrDefault(other, Double.NaN));
      }
      results.accept(result);
    }
  }

  private static String bestDesign(SupernetJobs jobs, String task, String training)
      throws IOException, InterruptedException {
    List<Job> all =
        DESIGNS.stream().map(one -> new Job(task, training + one, CHOOSING_SEED)).toList();
    run(jobs, all);
    Job best = all.get(0);
    for (Job job : all) {
      best = testLoss(jobs, job) < testLoss(jobs, best) ? job : best;
    }
    return best.method;
  }

  private static double testLoss(SupernetJobs jobs, Job job) throws IOException {
    return read(jobs, job.name()).required("test").asDouble();
  }

  private static void run(SupernetJobs jobs, List<Job> all)
      throws IOException, InterruptedException {
    for (int first = 0; first < all.size(); first += CORES) {
      runAtOnce(jobs, all.subList(first, Math.min(all.size(), first + CORES)));
    }
  }

  private static void runAtOnce(SupernetJobs jobs, List<Job> sideBySide)
      throws IOException, InterruptedException {
    Map<String, Process> running = new LinkedHashMap<>();
    for (Job job : sideBySide) {
      List<String> command =
          new ArrayList<>(List.of("taskset", "--cpu-list", Integer.toString(running.size())));
      command.addAll(
          SupernetJobs.python(
              "choice_suite.py",
              job.task,
              job.method,
              job.seed,
              (jobs.smoke() ? 10 : job.seed == CHOOSING_SEED ? CHOOSING_SECONDS : SECONDS)
                  * (job.method.equals("front") ? 2 : 1),
              jobs.folder()));
      running.put(job.name(), jobs.start(job.name(), command));
    }
    for (Map.Entry<String, Process> job : running.entrySet()) {
      jobs.await(job.getKey(), job.getValue());
    }
  }

  static JsonNode read(SupernetJobs jobs, String job) throws IOException {
    List<String> lines = Files.readAllLines(jobs.output(job));
    return new JsonMapper().readTree(lines.get(lines.size() - 1));
  }
}
