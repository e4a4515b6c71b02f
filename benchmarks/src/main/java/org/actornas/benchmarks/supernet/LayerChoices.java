package org.actornas.benchmarks.supernet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.actornas.benchmarks.harness.NasCommand;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.SupernetJobs;
import org.actornas.runs.FinalsResult;

/**
 * Compares {@code actornas.search_model} with Optuna and with four designs by hand, on five tasks.
 * Two jobs run side by side, each with all its processes on one core.
 */
public final class LayerChoices {
  private static final List<String> TASKS =
      List.of("signals", "letters", "bounded", "table", "holes");
  private static final List<String> DESIGNS = List.of("0", "1", "2", "3");
  private static final int CORES = 2;

  /** A design with this many times the loss of another gets no further seeds. */
  private static final double BEATEN = 1.1;

  private record Job(String task, String method, int seed) {
    String name() {
      return "%s-%s-%d".formatted(task, method, seed);
    }
  }

  private LayerChoices() {}

  public static void measure(SupernetJobs jobs, Consumer<Result> results)
      throws IOException, InterruptedException {
    List<Integer> seeds = jobs.smoke() ? List.of(1) : List.of(1, 2, 3);
    List<String> tasks = jobs.smoke() ? TASKS.subList(0, CORES) : TASKS;
    jobs.await(
        "corpus",
        jobs.start(
            "corpus",
            List.of(NasCommand.OWN, "corpus", "--out=" + jobs.folder().resolve("glosses"))));
    for (String task : tasks) {
      List<Job> first = DESIGNS.stream().map(one -> new Job(task, one, seeds.get(0))).toList();
      run(jobs, first);
      List<Job> all = new ArrayList<>();
      List<String> methods = new ArrayList<>(List.of("search", "optuna"));
      methods.addAll(contenders(jobs, task, seeds.get(0)));
      seeds.forEach(seed -> methods.forEach(method -> all.add(new Job(task, method, seed))));
      run(jobs, all.stream().filter(one -> !first.contains(one)).toList());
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
      double byHand =
          DESIGNS.stream()
              .mapToDouble(one -> loss.getOrDefault(one, Double.POSITIVE_INFINITY))
              .min()
              .orElseThrow();
      results.accept(
          Result.of("Choices in a model", task)
              .with("test loss", search)
              .with("search / best design", search / byHand)
              .with("search / Optuna", search / loss.getOrDefault("optuna", Double.NaN))
              .with("models from the controller", proposed)
              .with("most seconds", longest));
    }
  }

  /** The designs that may be the best, by their results with one seed. */
  private static List<String> contenders(SupernetJobs jobs, String task, int seed)
      throws IOException {
    Map<String, Double> loss = new TreeMap<>();
    for (String one : DESIGNS) {
      loss.put(one, read(jobs, new Job(task, one, seed).name()).required("test").asDouble());
    }
    double best = Collections.min(loss.values());
    loss.values().removeIf(own -> own > BEATEN * best);
    return List.copyOf(loss.keySet());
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
              jobs.smoke() ? 10 : 180,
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
