package org.actornas.deploy.interfaces;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.cluster.ClusterNode;
import org.actornas.cluster.ExampleNode;
import org.actornas.cluster.NodeParts;
import org.actornas.cluster.client.CommandBody;
import org.actornas.cluster.log.LogOutbox;
import org.actornas.cluster.metrics.NodeMetrics;
import org.actornas.deploy.command.SmallSearch;
import org.actornas.runs.json.JsonText;
import org.actornas.search.TestMachine;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.kept.KeptTrials;
import org.actornas.search.lifecycle.LatestModel;
import org.actornas.web.RunPages;

/**
 * Finds routes, their parameters and the fields of their answers by sending requests. A real core
 * node shows which routes exist, and serves the page. It has no cluster, so an {@link ExampleNode}
 * gives the answers about one.
 */
final class HttpInterfaces {
  private static final String TOKEN = "0123456789abcdef";
  private static final JsonMapper JSON = new JsonMapper();
  private static final Pattern WORD = Pattern.compile("\"([a-z][a-z0-9.-]*)\"");

  /** The body of each command. Its values occur nowhere else in an answer. */
  private static final String BODY =
      JsonText.write(
          new CommandBody(
              "given-run", "given-config", "given-overrides", 987_654_321, 876_543_219));

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Inventory inventory;
  private final JsonNode description;
  private final URI node;
  private final URI example;

  private record Answer(int status, String type, String body) {
    boolean isJson() {
      return type.startsWith("application/json");
    }
  }

  private HttpInterfaces(Inventory inventory, URI node, URI example) throws IOException {
    this.inventory = inventory;
    this.description = new YAMLMapper().readTree(Path.of("..", "docs", "openapi.yaml").toFile());
    this.node = node;
    this.example = example;
  }

  /**
   * @param runs the folder with the runs of {@link RunInterfaces}
   * @param folder a folder for the files of the node
   */
  static void addTo(Inventory inventory, Path runs, Path folder) throws Exception {
    // The only seed never answers, so the node neither joins a cluster nor executes a command.
    try (ServerSocket seed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int port = TestMachine.freePort();
      ConfigSources sources = new ConfigSources();
      Stream.of(
              "cluster.roles=[core]",
              "cluster.port=0",
              "cluster.seeds=127.0.0.1:" + seed.getLocalPort(),
              "cluster.http.port=" + port,
              "cluster.http.token=" + TOKEN,
              "cluster.directory=" + folder,
              "run.directory=" + folder)
          .forEach(sources::assignment);
      AtomicReference<ActorSystem<?>> actors = new AtomicReference<>();
      ClusterNode node =
          ClusterNode.start(
              sources.resolve().settings(),
              "core",
              ConfigFactory.parseString(
                  "akka.remote.artery.advanced.shutdown-flush-timeout = 1 ms"),
              "1",
              new NodeParts(new NodeMetrics(), new LogOutbox(), new KeptTrials()),
              system -> {
                actors.set(system);
                RunPages.Place place = new RunPages.Place(runs.toString(), "1", true);
                return new RunPages(system, runs, folder, place, LatestModel::of).route();
              });
      try {
        URI example = ExampleNode.serve(actors.get(), TOKEN);
        HttpInterfaces http =
            new HttpInterfaces(inventory, URI.create("http://127.0.0.1:" + port), example);
        http.addRoutes();
        http.addCommandsWithJson();
      } finally {
        node.end();
        node.await();
      }
    }
  }

  private void addRoutes() throws Exception {
    for (String path : possiblePaths()) {
      for (String method : List.of("GET", "POST")) {
        Answer answer = send(method, node, path);
        if (answer.status() != 404 && answer.status() != 405) {
          addRoute(method, path, answer);
        }
      }
    }
  }

  /**
   * Returns the paths to try, because Akka cannot list its routes. They are the described and the
   * listed paths, and their siblings that end in a word from the source of a route.
   */
  private Set<String> possiblePaths() throws IOException {
    Set<String> paths = new TreeSet<>();
    description.path("paths").fieldNames().forEachRemaining(paths::add);
    inventory.listed("http").forEach(line -> paths.add(line.split(" ")[1]));
    Set<String> words = new TreeSet<>(Set.of(""));
    for (String module : List.of("web", "cluster-node")) {
      try (Stream<Path> files = Files.walk(Path.of("..", module, "src", "main", "java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          String source = Files.readString(file);
          if (source.contains("Route route()")) {
            WORD.matcher(source).results().forEach(word -> words.add(word.group(1)));
          }
        }
      }
    }
    if (!words.containsAll(List.of("status", "runs"))) {
      throw new IllegalStateException("the sources of the routes were not found: " + words);
    }
    for (String parent : paths.stream().map(path -> path.replaceFirst("[^/]*$", "")).toList()) {
      words.forEach(word -> paths.add(parent + word));
    }
    return paths;
  }

  private void addRoute(String method, String path, Answer bare) throws Exception {
    String route = "http " + method + " " + path;
    inventory.add(route);
    if (bare.isJson() && bare.status() != 200) {
      inventory.addKeys(route + " error", JSON.readTree(bare.body()));
    }
    if (method.equals("POST")) {
      addCommand(route, send(method, example, path));
      return;
    }
    // only a node that is not a member of a cluster answers 503
    URI server = bare.status() == 503 ? example : node;
    JsonNode operation = description.path("paths").path(path).path("get");
    for (JsonNode parameter : operation.path("parameters")) {
      addParameter(
          route,
          server,
          path,
          parameter.has("$ref")
              ? description.at(parameter.path("$ref").asText().substring(1))
              : parameter);
    }
    if (bare.isJson() && !path.equals("/api/report")) { // a report takes seconds, and is not JSON
      for (String run : RunInterfaces.RUNS) {
        addFields(route, send(method, server, path + query(usualParameters(run))));
      }
    }
  }

  private void addCommand(String route, Answer answer) throws IOException {
    addFields(route, answer);
    for (Map.Entry<String, JsonNode> field : JSON.readTree(BODY).properties()) {
      if (answer.body().contains("=" + field.getValue().asText())) {
        inventory.add(route, "body", field.getKey());
      }
    }
  }

  /** Adds a described parameter if one of its values changes the answer. */
  private void addParameter(String route, URI server, String path, JsonNode parameter)
      throws Exception {
    String name = parameter.path("name").asText();
    List<String> values = new ArrayList<>(List.of("nonsense"));
    parameter.at("/schema/enum").forEach(value -> values.add(value.asText()));
    Map<String, String> parameters = usualParameters(RunInterfaces.CELLS);
    parameters.remove(name);
    Answer without = send("GET", server, path + query(parameters));
    for (String value : values) {
      parameters.put(name, value);
      if (!send("GET", server, path + query(parameters)).equals(without)) {
        inventory.add(route, "parameter", name);
        return;
      }
    }
  }

  /** Returns the parameters that some routes require, for the best architecture of a run. */
  private Map<String, String> usualParameters(String run) throws Exception {
    String best =
        JSON.readTree(send("GET", node, "/api/run?run=" + run).body()).at("/best/text").asText();
    return new HashMap<>(
        Map.of("run", run, "decisions", best.replace(' ', ','), "form", "json", "trial", "0"));
  }

  private static String query(Map<String, String> parameters) {
    return parameters.entrySet().stream()
        .map(parameter -> parameter.getKey() + "=" + parameter.getValue())
        .collect(Collectors.joining("&", "?", ""));
  }

  private void addFields(String route, Answer answer) throws IOException {
    if (answer.status() == 200 && answer.isJson()) {
      JsonNode fields = JSON.readTree(answer.body());
      // the keys of log lines are listed with their events
      fields.path("lines").forEach(line -> ((ObjectNode) line).removeAll());
      inventory.addKeys(route + " answer", fields);
    }
  }

  private void addCommandsWithJson() throws IOException {
    for (String command : List.of("status", "top")) {
      for (String run : RunInterfaces.RUNS) { // nas top ends, because the search is over
        RunInterfaces.addLines(
            inventory,
            "json nas " + command,
            SmallSearch.plain(command, "--json", "--core", example.toString(), run));
      }
    }
  }

  private Answer send(String method, URI server, String path) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(server + path.replaceAll("[{}]", "")))
            .header("Authorization", "Bearer " + TOKEN)
            .method(
                method,
                method.equals("POST")
                    ? HttpRequest.BodyPublishers.ofString(BODY)
                    : HttpRequest.BodyPublishers.noBody())
            .build();
    HttpResponse<InputStream> response =
        client.send(request, HttpResponse.BodyHandlers.ofInputStream());
    String type = response.headers().firstValue("Content-Type").orElse("");
    try (InputStream stream = response.body()) {
      // a stream of events never ends
      byte[] body = type.startsWith("text/event-stream") ? new byte[0] : stream.readAllBytes();
      Answer answer =
          new Answer(response.statusCode(), type, new String(body, StandardCharsets.UTF_8));
      assertThat(answer.status()).as("%s %s: %s", method, path, answer.body()).isNotEqualTo(500);
      return answer;
    }
  }
}
