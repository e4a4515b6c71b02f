package org.actornas.benchmarks.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.actornas.benchmarks.harness.NasCommand;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.Rounds;
import org.actornas.benchmarks.harness.Rounds.Timed;
import org.actornas.benchmarks.harness.SupernetJobs;
import org.actornas.checkpoint.RunFile;

/** Times the commands and the server with the demo's model, each in a process on one core. */
public final class InferenceProcess {
  private static final int WRITTEN = 10_000;
  private static final int CLIENTS = 16;
  private static final int OF_CLIENT = 500;
  private static final JsonMapper JSON = new JsonMapper();

  private InferenceProcess() {}

  public static List<Result> measure(String seed, int rounds, Path directory) throws Exception {
    Path runs = Files.createTempDirectory(directory, "inference-");
    JsonNode summary = WorthProcess.run(runs, "demo", "--seed=" + seed);
    Path run = runs.resolve("demo");
    var _ =
        NasCommand.run(
            NasCommand.OWN,
            "corpus",
            "--config=" + RunFile.CONFIG.in(run),
            "--out=" + runs.resolve("splits"));
    List<Result> results =
        commands(run, summary.requiredAt("/finals/winner/scoring_microseconds").asDouble(), rounds);
    results.add(server(run, rounds));
    return results;
  }

  /** A command's time is that beyond the same command with a single word, which is its start. */
  private static List<Result> commands(Path run, double promised, int rounds) throws Exception {
    Path text = run.resolveSibling("splits/test.txt");
    Path word = Files.writeString(run.resolveSibling("word.txt"), "a\n");
    long tokens =
        JSON.readTree(NasCommand.run(pinned(NasCommand.OWN, "score", "--json", run, text)).get(0))
            .required("tokens_scored")
            .asLong();
    Path peer =
        Path.of(Objects.requireNonNull(System.getProperty("benchmarks.peer")))
            .resolveSibling("writing.py");
    List<Timed> tasks =
        List.of(
            new Timed(
                "nas score",
                () -> (seconds("score", run, text) - seconds("score", run, word)) / tokens),
            new Timed(
                "nas score --per-line",
                () ->
                    (seconds("score", "--per-line", run, text)
                            - seconds("score", "--per-line", run, word))
                        / tokens),
            new Timed(
                "nas generate",
                () ->
                    (seconds("generate", run, "--tokens=" + WRITTEN)
                            - seconds("generate", run, "--tokens=1"))
                        / WRITTEN),
            new Timed(
                "generate of model.py",
                () ->
                    Double.valueOf(
                        NasCommand.run(pinned(SupernetJobs.PYTHON, peer, RunFile.BEST.in(run)))
                            .get(0))));
    Rounds times = Rounds.time(rounds, tasks);
    List<Result> results = new ArrayList<>();
    for (int task = 0; task < tasks.size(); task++) {
      double[] microseconds =
          Arrays.stream(times.seconds()[task]).map(time -> 1e6 * time).toArray();
      results.add(
          Result.of("Using a model", tasks.get(task).name())
              .with("microseconds per token", microseconds)
              .with("in the summary", promised)
              .with("ratio", Arrays.stream(microseconds).map(time -> time / promised).toArray()));
    }
    return results;
  }

  private static String[] pinned(Object... command) {
    return Stream.concat(Stream.of("taskset", "--cpu-list", "0"), Stream.of(command))
        .map(String::valueOf)
        .toArray(String[]::new);
  }

  private static double seconds(Object... arguments) throws Exception {
    return Rounds.seconds(
        () ->
            NasCommand.run(
                pinned(Stream.concat(Stream.of(NasCommand.OWN), Stream.of(arguments)).toArray())));
  }

  private static Result server(Path run, int rounds) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(
            pinned(NasCommand.OWN, "serve", run, "--port=0", "--json", "--until-input-ends"));
    builder.environment().remove("NAS_API_KEY");
    Process server = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try (BufferedReader output = server.inputReader(StandardCharsets.UTF_8)) {
      URI url =
          URI.create(JSON.readTree(output.readLine()).required("url").asText() + "/v1/completions");
      HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
      Set<List<String>> different = new HashSet<>(Set.of(texts(client, url, false)));
      Rounds times =
          Rounds.time(
              rounds,
              Stream.of(false, true)
                  .map(
                      together ->
                          new Timed(
                              "",
                              () ->
                                  Rounds.seconds(() -> different.add(texts(client, url, together)))
                                      / (CLIENTS * OF_CLIENT)))
                  .toList());
      if (different.size() > 1) {
        throw new IllegalStateException("a client's text depends on the other clients");
      }
      return Result.of("Serving a model, tokens per second", "nas serve")
          .with("one client", times.inverse(0))
          .with(CLIENTS + " clients", times.inverse(1))
          .with("ratio", times.ratio(0, 1));
    } finally {
      server.destroy();
    }
  }

  /** Asks for one text with each seed, all at once or one after another. */
  private static List<String> texts(HttpClient client, URI url, boolean together)
      throws IOException {
    List<CompletableFuture<HttpResponse<String>>> responses = new ArrayList<>();
    for (int seed = 0; seed < CLIENTS; seed++) {
      String body =
          JSON.writeValueAsString(
              Map.of("prompt", "a small", "max_tokens", OF_CLIENT, "seed", seed));
      responses.add(
          client.sendAsync(
              HttpRequest.newBuilder(url).POST(HttpRequest.BodyPublishers.ofString(body)).build(),
              HttpResponse.BodyHandlers.ofString()));
      if (!together) {
        responses.get(seed).join();
      }
    }
    List<String> texts = new ArrayList<>();
    for (CompletableFuture<HttpResponse<String>> response : responses) {
      JsonNode json = JSON.readTree(response.join().body());
      if (json.at("/usage/completion_tokens").asInt() != OF_CLIENT) {
        throw new IllegalStateException("a text is too short: " + json);
      }
      texts.add(json.requiredAt("/choices/0/text").asText());
    }
    return texts;
  }
}
