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
import org.actornas.benchmarks.harness.NasCommand;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.SupernetJobs;
import org.actornas.runs.FinalsResult;

/**
 * Compares {@code actornas.search_model} with Optuna and with four designs by hand. Two jobs run
 * side by side, each with all its processes on one core.
 */
public final class LayerChoices {
  private static final List<String> TASKS =
      List.of("signals", "letters", "bounded", "table", "holes", "strips");
  private static final List<String> FUNCTIONS = List.of("widths", "transformer");
  private static final int BOUNDS = 3;
  private static final List<String> DESIGNS = List.of("0", "1", "2", "3");
  private static final int CORES = 2;
  private static final int SEED_OF_CHOICES = 7;
  private static final int SEED_OF_FUNCTIONS = 10;

  /** The seed that tunes the rates of the designs, and chooses the best design. */
  private static final int CHOOSING_SEED = 1;

  private record Job(String task, String method, int seed) {
    String name() {
      return "%s-%s-%d".formatted(task, method, seed);
    }
  }

  private LayerChoices() {}

  public static void measure(SupernetJobs jobs, Consumer<Result> results)
      throws IOException, InterruptedException {
    compare(
        jobs,
        "Choices in a model",
        jobs.smoke() ? TASKS.subList(0, CORES) : TASKS,
        seeds(jobs, SEED_OF_CHOICES),
        results);
  }

  public static void measureFunctions(SupernetJobs jobs, Consumer<Result> results)
      throws IOException, InterruptedException {
    compare(jobs, "A model from a function", FUNCTIONS, seeds(jobs, SEED_OF_FUNCTIONS), results);
  }

  /** Compares one search for three bounds, which has twice the time, with a search for each. */
  public static void measureBounds(SupernetJobs jobs, Consumer<Result> results)
      throws IOException, InterruptedException {
    String task = FUNCTIONS.get(0);
    List<Integer> seeds = seeds(jobs, SEED_OF_FUNCTIONS);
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

  private static List<Integer> seeds(SupernetJobs jobs, int first) {
    return jobs.smoke() ? List.of(first) : List.of(first, first + 1, first + 2);
  }

  private static void compare(
      SupernetJobs jobs,
      String title,
      List<String> tasks,
      List<Integer> seeds,
      Consumer<Result> results)
      throws IOException, InterruptedException {
    jobs.await(
        "corpus",
        jobs.start(
            "corpus",
            List.of(NasCommand.OWN, "corpus", "--out=" + jobs.folder().resolve("glosses"))));
    for (String task : tasks) {
      String design = bestDesign(jobs, task);
      List<Job> all = new ArrayList<>();
      for (int seed : seeds) {
        List.of("search", "optuna", design, "alone" + design)
            .forEach(method -> all.add(new Job(task, method, seed)));
      }
      run(jobs, all);
      Map<String, Double> loss = new HashMap<>();
      int proposed = 0;
      double longest = 0;
      for (Job job : all) {
        JsonNode measured = read(jobs, job.name());
        loss.merge(job.method, measured.required("test").asDouble() / seeds.size(), Double::sum);
        longest = Math.max(longest, measured.required("seconds").asDouble());
        proposed += measured.required("origin").asText().equals(FinalsResult.SAMPLE) ? 1 : 0;
      }
      double search = loss.getOrDefault("search", Double.NaN);
      results.accept(
          Result.of(title, task)
              .with("test loss", search)
              .with("search / best design", search / loss.getOrDefault(design, Double.NaN))
              .with("search / Optuna", search / loss.getOrDefault("optuna", Double.NaN))
              .with(
                  "search / design in search_model",
                  search / loss.getOrDefault("alone" + design, Double.NaN))
              .with("models from the controller", proposed)
              .with("most seconds", longest));
    }
  }

  private static String bestDesign(SupernetJobs jobs, String task)
      throws IOException, InterruptedException {
    List<Job> all = DESIGNS.stream().map(one -> new Job(task, one, CHOOSING_SEED)).toList();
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
              (jobs.smoke() ? 10 : 180) * (job.method.equals("front") ? 2 : 1),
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
