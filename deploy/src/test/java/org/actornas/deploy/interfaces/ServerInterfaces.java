package org.actornas.deploy.interfaces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.actornas.deploy.command.SmallSearch;
import org.actornas.search.StoredRuns;

/**
 * Starts {@code nas serve}, and finds what it prints and what its routes answer. OpenAI's client
 * checks the completions further.
 */
final class ServerInterfaces {
  private static final JsonMapper JSON = new JsonMapper();
  private static final String BODY =
      """
      {"prompt": "a", "input": "a", "max_output_tokens": 1, "prefix": "a", "text": "a", "per_line": true, "per_token": true}""";

  private ServerInterfaces() {}

  static void addTo(Inventory inventory, Path folder) throws Exception {
    Path output = folder.resolve("serving.json");
    Path model = StoredRuns.named("format-15-parts").folder().resolve("model").toAbsolutePath();
    Process server =
        SmallSearch.process(
            output, List.of("serve", model.toString(), "--port=0", "--json", "--until-input-ends"));
    try {
      await().atMost(Duration.ofMinutes(2)).until(() -> Files.readString(output).endsWith("}\n"));
      JsonNode serving = JSON.readTree(Files.readString(output).replaceFirst("^[^{]*", ""));
      inventory.addKeys("json nas serve serving", serving);
      for (String route :
          List.of(
              "GET /health",
              "GET /v1/models",
              "POST /v1/completions",
              "POST /v1/responses",
              "POST /v1/score",
              "POST /v1/words")) {
        String[] words = route.split(" ", 2);
        HttpRequest request =
            HttpRequest.newBuilder(URI.create(serving.get("url").asText() + words[1]))
                .method(words[0], HttpRequest.BodyPublishers.ofString(BODY))
                .build();
        inventory.addKeys(
            "serve " + route,
            JSON.readTree(
                HttpClient.newHttpClient()
                    .send(request, HttpResponse.BodyHandlers.ofString())
                    .body()));
      }
      server.getOutputStream().close();
      assertThat(server.onExit().get(1, TimeUnit.MINUTES).exitValue()).isZero();
    } finally {
      server.destroyForcibly();
    }
  }
}
