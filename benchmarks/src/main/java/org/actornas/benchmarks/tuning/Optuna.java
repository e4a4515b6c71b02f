package org.actornas.benchmarks.tuning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.actornas.benchmarks.harness.PyTorch;
import org.actornas.protocol.architecture.Levels;
import org.actornas.protocol.architecture.SearchSpace;

/** Runs {@code peer/tuning.py}, which answers each line of JSON with one. */
public final class Optuna implements AutoCloseable {

  private static final JsonMapper JSON = new JsonMapper();
  private static final String PYTHON = System.getenv().getOrDefault("NAS_OPTUNA", "python3");

  private final Process process;
  private final String version;
  private final Path saved;

  /**
   * @param directory keeps finished searches, because those of the GP sampler take an hour
   */
  Optuna(Path directory) throws IOException {
    Path script = Path.of(System.getProperty("benchmarks.peer")).resolveSibling("tuning.py");
    ProcessBuilder builder = new ProcessBuilder(PYTHON, script.toString());
    builder.environment().put("OMP_NUM_THREADS", "1");
    this.process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    this.version = call("version").asText();
    this.saved = Files.createDirectories(directory.resolve("optuna-" + version));
  }

  public static boolean isInstalled() throws InterruptedException {
    return PyTorch.imports(PYTHON, "optuna, scipy, torch");
  }

  String version() {
    return version;
  }

  JsonNode call(Object... request) throws IOException {
    process
        .outputWriter(StandardCharsets.UTF_8)
        .append(JSON.writeValueAsString(request))
        .append('\n')
        .flush();
    String line = process.inputReader(StandardCharsets.UTF_8).readLine();
    if (line == null) {
      throw new IOException("The Optuna script has ended unexpectedly.");
    }
    return JSON.readTree(line);
  }

  /** Returns the costs of a search's trials. */
  List<double[]> search(TuningTask task, String sampler, int workers, int seed) throws IOException {
    Path file =
        saved.resolve(
            "%s-%x-%s-%d-%d.json"
                .formatted(
                    task.name(),
                    Arrays.deepHashCode(task.rows().toArray()),
                    sampler,
                    workers,
                    seed));
    if (Files.notExists(file)) {
      Path part = saved.resolve(process.pid() + ".part");
      JSON.writeValue(part.toFile(), study(task, sampler, seed).run(task, workers, seed));
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
    }
    return Arrays.asList(JSON.readValue(file.toFile(), double[][].class));
  }

  Tuner study(TuningTask task, String sampler, int seed) throws IOException {
    List<SearchSpace.Decision> decisions = task.space().decisions();
    call(
        "create",
        sampler,
        seed,
        task.objectives(),
        decisions.stream().map(Optuna::declared).toList());
    return new Tuner() {
      @Override
      public Map<String, Object> ask() throws IOException {
        Map<String, Object> values = new HashMap<>();
        for (Map.Entry<String, JsonNode> one : call("ask").properties()) {
          SearchSpace.Decision decision = decisions.get(Integer.parseInt(one.getKey()));
          values.put(
              decision.name(),
              decision.range().isPresent()
                  ? one.getValue().numberValue()
                  : decision.value(one.getValue().asInt()));
        }
        return values;
      }

      @Override
      public void tell(int trial, double[] costs) throws IOException {
        call("tell", trial, costs);
      }

      @Override
      public boolean stops(int trial, int epoch, double loss) throws IOException {
        return call("stops", epoch, loss).asBoolean();
      }
    };
  }

  private static Map<String, Object> declared(SearchSpace.Decision decision) {
    Levels levels = decision.levels();
    return decision.range().isPresent()
        ? Map.of("when", decision.conditions(), "range", decision.range().get().bounds())
        : Map.of(
            "when",
            decision.conditions(),
            levels.isOrdered() ? "ordered" : "unordered",
            IntStream.range(0, levels.count())
                .map(rank -> levels.level((rank + 0.5) / levels.count()))
                .toArray());
  }

  @Override
  public void close() {
    process.destroy();
  }
}
