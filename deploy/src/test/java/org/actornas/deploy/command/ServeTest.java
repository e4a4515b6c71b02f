package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.api.TextModel;
import org.actornas.api.WritingOptions;
import org.actornas.deploy.serve.ModelServer;
import org.actornas.deploy.serve.ServerOptions;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.search.StoredRuns;
import org.actornas.search.lifecycle.ModelFolder;
import org.actornas.web.Browser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses one model of conversations through the server, its page, the Java API and the commands. */
class ServeTest {
  private static final JsonMapper JSON = new JsonMapper();
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final String KEY = "secret";
  private static final String ORIGIN = "http://localhost:5173";
  private static final String QUESTION =
      "'messages': [{'role': 'user', 'content': 'Who is the king?'}]";
  private static final String ANSWER = "A king, <b>I say</b>.\nMore?";

  @TempDir private static Path home;
  private static Path chat;
  private static ExportedModel model;
  private static ModelServer server;
  private static int port;

  @BeforeAll
  static void serve() throws Exception {
    String record =
        """
        {"prompt": "Who is the %s?", "completion": "A king, <b>I say</b>.\\nMore?"}
        """;
    Path text =
        Files.writeString(
            home.resolve("chat.jsonl"),
            new SplittableRandom(1)
                .ints(800, 0, 3)
                .mapToObj(List.of("king", "queen", "miller")::get)
                .map(record::formatted)
                .collect(Collectors.joining()));
    nas(
        "train",
        "--architecture=lstm",
        "--text=" + text,
        "--out=" + home,
        "--run-id=chat",
        "--seed=1",
        "--recipe=parts",
        "--workers=1",
        "--parameters=15k",
        "--epochs=5",
        "--set=corpus.documents=true",
        "--set=from-scratch.batch-size=8",
        "--set=from-scratch.adamw.learning-rate=0.02");
    chat = home.resolve("chat");
    model = ModelFolder.open(chat.resolve("best"));
    server = server(model, new ServerOptions.Limits(4, 16, 1000, 2000));
    port = server.listen();
  }

  private static ModelServer server(ExportedModel served, ServerOptions.Limits limits) {
    return new ModelServer(
        served,
        "chat",
        new ServerOptions(
            InetAddress.getLoopbackAddress(),
            0,
            List.of(),
            List.of(ORIGIN),
            Optional.of(KEY),
            limits));
  }

  @AfterAll
  static void close() {
    server.close();
    model.close();
  }

  private static String nas(Object... arguments) {
    SmallSearch.Ended ended =
        SmallSearch.plain(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
    assertThat(ended.code()).as(ended.err()).isZero();
    return ended.out();
  }

  /** A request with the key. An empty body makes it a GET. */
  private static HttpRequest.Builder request(int to, String route, String body) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + to + route))
        .header("Authorization", "Bearer " + KEY)
        .method(
            body.isEmpty() ? "GET" : "POST",
            HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private static JsonNode ask(String route, String body) throws Exception {
    HttpResponse<String> response = send(request(port, "/v1/" + route, body));
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return JSON.readTree(response.body());
  }

  private static void assertRejected(HttpRequest.Builder request, int status, String words)
      throws Exception {
    HttpResponse<String> response = send(request);
    assertThat(JSON.readTree(response.body()).at("/error/message").asText()).contains(words);
    assertThat(response.statusCode()).isEqualTo(status);
  }

  private static String joined(Stream<TextModel.Token> tokens) {
    return tokens.map(TextModel.Token::text).collect(Collectors.joining());
  }

  @Test
  void sixteen_clients_at_once_get_the_texts_that_java_gets_alone() throws Exception {
    var responses =
        IntStream.range(0, 16)
            .mapToObj(
                seed ->
                    CLIENT.sendAsync(
                        request(
                                port,
                                "/v1/completions",
                                "{'prompt': 'User: Wh', 'temperature': 3, 'top_p': 0.9, 'max_tokens': 60, 'stop': '?', 'seed': %d}"
                                    .formatted(seed))
                            .build(),
                        HttpResponse.BodyHandlers.ofString()))
            .toList();
    Set<String> texts = new HashSet<>();
    try (TextModel java = TextModel.load(chat)) {
      for (int seed = 0; seed < 16; seed++) {
        String text =
            JSON.readTree(responses.get(seed).get().body()).requiredAt("/choices/0/text").asText();
        assertThat(text)
            .isEqualTo(
                joined(
                    java.write(
                        "User: Wh",
                        WritingOptions.maxTokens(60)
                            .temperature(3)
                            .topP(0.9)
                            .stop("?")
                            .seed(seed))));
        texts.add(text);
      }
    }
    assertThat(texts).hasSizeGreaterThan(2);
  }

  @Test
  void a_streamed_answer_is_the_whole_one() throws Exception {
    String body =
        "{" + QUESTION + ", 'temperature': 0, 'logprobs': true, 'top_logprobs': 2, 'stream': %s}";
    JsonNode whole = ask("chat/completions", body.formatted(false)).at("/choices/0");
    assertThat(whole.at("/logprobs/refusal").isNull()).isTrue();
    String events = send(request(port, "/v1/chat/completions", body.formatted(true))).body();
    JsonNode chunks =
        JSON.readTree(
            "["
                + events
                    .replace("\n\ndata: [DONE]\n\n", "]")
                    .replace("\n\n", ",")
                    .replace("data: ", ""));
    assertThat(whole.at("/message/content").asText())
        .isEqualTo(ANSWER)
        .isEqualTo(
            chunks
                .valueStream()
                .map(one -> one.at("/choices/0/delta/content").asText())
                .collect(Collectors.joining()));
    assertThat(whole.get("finish_reason").asText()).isEqualTo("stop");
    assertThat(whole.findValues("logprob")).isNotEmpty().isEqualTo(chunks.findValues("logprob"));
  }

  @Test
  void all_messages_reach_the_model() throws Exception {
    JsonNode reply =
        ask(
            "chat/completions",
            "{"
                + QUESTION.replace("[", "[{'role': 'system', 'content': 'Be brief.'}, ")
                + ", 'temperature': 0, 'logprobs': true}");
    try (TextModel java = TextModel.load(chat)) {
      Function<String, List<Double>> after =
          earlier ->
              java.answer(earlier, "Who is the king?", WritingOptions.maxTokens(99).temperature(0))
                  .map(TextModel.Token::logProbability)
                  .toList();
      assertThat(reply.findValues("logprob").stream().map(JsonNode::asDouble).toList())
          .isEqualTo(after.apply("System: Be brief."))
          .isNotEqualTo(after.apply(""));
    }
  }

  @Test
  void all_ways_to_score_a_text_agree() throws Exception {
    String text = "User: Who is the Bär?\nMore?\n";
    String quoted = JSON.writeValueAsString(text);
    Path file = Files.writeString(home.resolve("scored.txt"), text);
    JsonNode command = JSON.readTree(nas("score", chat, file, "--json", "--per-token"));
    JsonNode echo =
        ask(
                "completions",
                "{'prompt': %s, 'echo': true, 'logprobs': 1, 'max_tokens': 0}".formatted(quoted))
            .at("/choices/0");
    JsonNode line = JSON.readTree(nas("score", chat, file, "--json", "--per-line"));
    assertThat(ask("score", "{'text': %s, 'per_token': true}".formatted(quoted)))
        .isEqualTo(command);
    assertThat(ask("score", "{'text': %s, 'per_line': true}".formatted(quoted)).at("/lines/0"))
        .isEqualTo(line);
    assertThat(echo.get("text").asText()).isEqualTo(text);
    try (TextModel java = TextModel.load(chat.resolve("best"))) {
      assertThat(java.score(text.replace("\n", "\r\n")).logProbability())
          .isCloseTo(command.get("log_probability").asDouble(), within(1e-6))
          .isCloseTo(
              echo.at("/logprobs/token_logprobs")
                  .valueStream()
                  .mapToDouble(JsonNode::asDouble)
                  .sum(),
              within(1e-3));
      assertThat(java.scoreLines(text.lines().toList()).get(0).perplexity())
          .isCloseTo(line.get("perplexity").asDouble(), within(1e-6));
    }
    assertThat(nas("score", chat, file, "--per-token"))
        .startsWith("log_probability\ttoken\n")
        .endsWith("\t\"\\n\"\n");
    assertThat(nas("score", chat, file, "--per-token", "--per-line"))
        .containsPattern("\n2\t-[0-9.]+\t\"More\"\n");
  }

  @Test
  void scores_keep_the_numbers_of_their_records() throws IOException {
    Path file = Files.writeString(home.resolve("posts.jsonl"), "\"a\\nb\"\n\"\"\n\"c\"\n");
    assertThat(nas("score", chat, file, "--per-line", "--json"))
        .contains("\"line\":4,\"text\":\"c\",\"record\":3}");
    assertThat(SmallSearch.plain("score", chat.toString(), file.toString(), "--per-line").err())
        .contains("record 1 has several lines");
  }

  @Test
  void a_model_of_an_earlier_release_scores_a_column_only_on_request() throws IOException {
    Path table = Files.writeString(home.resolve("table.csv"), "id,text\n7,a\n");
    Path earlier = StoredRuns.named("format-15-parts").folder().resolve("model");
    assertThat(nas("score", chat, table, "--per-line")).endsWith("\ta\n");
    assertThat(nas("score", earlier, table, "--per-line")).endsWith("\t7,a\n");
    assertThat(nas("score", earlier, table, "--per-line", "--text-field=text")).endsWith("\ta\n");
  }

  @Test
  void a_stop_text_may_be_an_escape_or_two_hyphens() {
    assertThat(
            nas(
                "generate",
                chat,
                "--message=Who is the king?",
                "--stop",
                "--",
                "--stop",
                "\\n",
                "--temperature=0"))
        .isEqualTo("A king, <b>I say</b>.\n");
    assertThat(SmallSearch.plain("generate", "run", "--stop", "--json").err())
        .contains("--stop needs");
  }

  @Test
  void java_answers_and_completes_until_the_model_is_closed() throws Exception {
    TextModel java = TextModel.load(chat);
    try (java) {
      assertThat(joined(java.write("", WritingOptions.maxTokens(9).temperature(0))))
          .startsWith("User: Who");
      assertThat(
              joined(java.answer("Who is the king?", WritingOptions.maxTokens(50).temperature(0))))
          .isEqualTo(ANSWER);
      assertThat(java.complete("User: Who is the q", 1).get(0).word())
          .isEqualTo("queen")
          .isEqualTo(ask("words", "{'prefix': 'User: Who is the q'}").at("/words/0/word").asText());
    }
    assertThatThrownBy(() -> java.score("a")).hasMessage("the model is closed");
    assertThatThrownBy(() -> TextModel.load(home)).hasMessageContaining("result.json is missing");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          completions      | {                                            | 400 | not valid JSON
          completions      | {}                                           | 400 | 'prompt' is missing
          completions      | {'prompt': [99999]}                          | 400 | token ids below
          completions      | {'prompt': '', 'n': 1.5}                     | 400 | 'n' is 1.5
          completions      | {'prompt': '', 'stop': [1]}                  | 400 | 'stop' is [1]
          completions      | {'prompt': '', 'presence_penalty': 3}        | 400 | from -2 to 2
          completions      | {'prompt': '', 'suffix': 'a'}                | 400 | does not support
          chat/completions | {'tools': [{}], 'tool_choice': 'required'}   | 400 | 'tool_choice'
          responses        | {}                                           | 400 | 'input' is missing
          responses        | {'input': [{'content': 'a'}]}                | 400 | 'input', message 1
          responses        | {'input': 'a', 'previous_response_id': 'b'}  | 400 | names 'b'
          responses        | {'text': {'format': {'type': 'json_object'}}}| 400 | does not support
          completions      | {'prompt': '~~~~~~~', 'n': 128, 'echo': true}| 400 | 1,024 tokens
          chat/completions | {'messages': [{'content': 'a'}]}             | 400 | message 1 has no role
          completions      | ``                                           | 405 | POST
          embeddings       | {}                                           | 404 | The routes are
          models/other     | ``                                           | 404 | only 'chat'
          """)
  void a_wrong_request_gets_an_error_in_the_form_of_the_api(
      String route, String body, int status, String words) throws Exception {
    assertRejected(request(port, "/v1/" + route, body), status, words);
  }

  @Test
  void a_wrong_key_a_form_of_another_site_and_a_large_body_are_rejected() throws Exception {
    assertRejected(
        request(port, "/v1/models", "").setHeader("Authorization", "Bearer other"), 401, "API key");
    assertRejected(
        request(port, "/v1/score", "{'text': 'a'}").header("Origin", "null"),
        415,
        "application/json");
    assertRejected(
        request(port, "/v1/score", "{'text': '" + "a".repeat(2000) + "'}"), 413, "2,000 bytes");
    assertRejected(
        request(port, "/v1/score", "{'per_token': true, 'text': '" + "~".repeat(1001) + "'}"),
        400,
        "1,001 lines and tokens");
  }

  @Test
  void the_command_needs_a_key_beyond_loopback_and_a_free_port() {
    assertThat(SmallSearch.plain("serve", "no-such-run", "--host=0.0.0.0").err())
        .contains("needs a token");
    assertThat(SmallSearch.plain("serve", chat.toString(), "--port=" + port).err())
        .contains("can't listen");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_full_queue_rejects_at_once_and_a_client_that_leaves_frees_its_place(boolean streams)
      throws Exception {
    // this model knows no documents, so it never ends a text
    try (ExportedModel endless =
            ModelFolder.open(StoredRuns.named("format-15-parts").folder().resolve("model"));
        ModelServer small =
            server(endless, new ServerOptions.Limits(1, 1, Integer.MAX_VALUE, 2000))) {
      int to = small.listen();
      try (Socket running = new Socket(InetAddress.getLoopbackAddress(), to)) {
        askForEver(running, streams);
        awaitLoad(to, 1, 0);
        try (Socket waiting = new Socket(InetAddress.getLoopbackAddress(), to)) {
          askForEver(waiting, streams);
          awaitLoad(to, 1, 1);
          assertRejected(
              request(to, "/v1/completions", "{'prompt': '', 'stream': " + streams + "}"),
              429,
              "--max-waiting");
          assertRejected(request(to, "/v1/chat/completions", "{}"), 400, "'messages' is missing");
        }
        awaitLoad(to, 1, 0);
      }
      awaitLoad(to, 0, 0);
      assertThat(send(request(to, "/v1/completions", "{'prompt': ''}")).body())
          .contains("\"completion_tokens\":16");
    }
  }

  private static List<String> texts(String parameters) throws Exception {
    return ask("completions", "{" + parameters + "}").findValuesAsText("text");
  }

  @Test
  void a_model_of_plain_text_continues_the_last_message_and_ends_at_the_limit() throws Exception {
    try (ExportedModel plain =
            ModelFolder.open(StoredRuns.named("format-15-parts").folder().resolve("model"));
        ModelServer own = server(plain, new ServerOptions.Limits(1, 1, 600, 2000))) {
      int to = own.listen();
      String body =
          "{%s, 'prompt': 'Who is the king?', 'seed': 1, 'max_tokens': 9999, 'tools': [{}]}"
              .formatted(QUESTION.replace("[", "[{'role': 'system', 'content': 'No.'}, "));
      JsonNode reply = JSON.readTree(send(request(to, "/v1/chat/completions", body)).body());
      JsonNode completion = JSON.readTree(send(request(to, "/v1/completions", body)).body());

      assertThat(completion.at("/usage/completion_tokens").asInt()).isEqualTo(600);
      assertThat(reply.at("/usage/completion_tokens").asInt()).isBetween(50, 599);
      assertThat(reply.at("/choices/0/message/refusal").isNull()).isTrue();
      assertThat(completion.at("/choices/0/text").asText())
          .startsWith(reply.requiredAt("/choices/0/message/content").asText());
    }
  }

  @Test
  void each_prompt_of_a_list_has_its_own_random_numbers() throws Exception {
    String hot = "'temperature': 9, 'prompt': ";
    assertThat(texts(hot + "['U', 'U', 'U']")).hasSize(3).doesNotHaveDuplicates();
    assertThat(texts(hot + "['A', 'U', 'U'], 'seed': 1").subList(1, 3))
        .doesNotHaveDuplicates()
        .isEqualTo(texts(hot + "'U', 'n': 2, 'seed': 1"));
  }

  @Test
  void top_k_and_the_penalties_change_the_text() throws Exception {
    assertThat(texts("'prompt': 'U', 'temperature': 9, 'top_k': 1"))
        .isEqualTo(texts("'prompt': 'U', 'temperature': 0"));
    for (String penalty : List.of("presence_penalty", "frequency_penalty")) {
      String body =
          "{'prompt': 'U', 'temperature': 3, 'seed': 1, 'n': 20, 'max_tokens': 50, 'logprobs': 0, '"
              + penalty
              + "': %d}";
      assertThat(repeats(ask("completions", body.formatted(2))))
          .isLessThan(repeats(ask("completions", body.formatted(-2))));
    }
  }

  private static long repeats(JsonNode reply) {
    return reply.findValues("tokens").stream()
        .mapToLong(one -> one.size() - one.valueStream().distinct().count())
        .sum();
  }

  @ParameterizedTest
  @ValueSource(strings = {"User: Who is", "User: Who is the king?\nAssistant: " + ANSWER + "\n"})
  void an_echo_lists_a_token_that_ends_the_text(String prompt) throws Exception {
    JsonNode reply =
        ask(
            "completions",
            "{'prompt': %s, 'echo': true, 'logprobs': 1, 'max_tokens': 1, 'temperature': 0, 'stop': ' '}"
                .formatted(JSON.writeValueAsString(prompt)));
    assertThat(reply.at("/choices/0/text").asText()).isEqualTo(prompt);
    assertThat(reply.at("/choices/0/logprobs/token_logprobs"))
        .hasSize(reply.at("/usage/prompt_tokens").asInt() + 1);
  }

  @Test
  void the_id_of_a_response_or_its_message_stands_for_the_earlier_text() throws Exception {
    JsonNode first = ask("responses", "{'input': 'Who is the king?', 'temperature': 0}");
    String later =
        "{'temperature': 3, 'seed': 1, 'max_output_tokens': 9, 'instructions': 'S', 'input': %s}";
    String around = "['Who is the king?', %s, 'Who?']";
    JsonNode spelled = ask("responses", later.formatted(around.formatted(first.at("/output/0"))));

    assertThat(first.at("/output/0/content/0/text").asText()).isEqualTo(ANSWER);
    for (String input :
        List.of(
            "'Who?', 'previous_response_id': " + first.get("id"),
            around.formatted(
                "{'type': 'item_reference', 'id': " + first.at("/output/0/id") + "}"))) {
      JsonNode reply = ask("responses", later.formatted(input));
      assertThat(reply.get("usage")).isEqualTo(spelled.get("usage"));
      assertThat(reply.at("/output/0/content")).isEqualTo(spelled.at("/output/0/content"));
    }
    JsonNode unstored = ask("responses", "{'input': 'a', 'store': false}").get("id");
    assertRejected(
        request(port, "/v1/responses", later.formatted("'a', 'previous_response_id': " + unstored)),
        400,
        unstored.asText());
  }

  @ParameterizedTest
  @CsvSource({"OPTIONS, 204", "GET, 401"})
  void only_an_allowed_origin_may_read_a_response(String method, int status) throws Exception {
    String header = "Access-Control-Allow-Origin";
    HttpRequest.Builder asked =
        request(port, "/v1/models", "")
            .setHeader("Authorization", "")
            .method(method, HttpRequest.BodyPublishers.noBody());
    HttpResponse<String> allowed = send(asked.setHeader("Origin", ORIGIN));

    assertThat(allowed.statusCode()).isEqualTo(status);
    assertThat(allowed.headers().allValues(header)).containsExactly(ORIGIN);
    assertThat(send(asked.setHeader("Origin", ORIGIN + "1")).headers().allValues(header)).isEmpty();
    assertThat(SmallSearch.plain("serve", "run", "--allowed-origin=*").err())
        .contains("--allowed-origin is '*'");
  }

  @Tag("integration")
  @Test
  void a_connection_beyond_the_limit_waits_until_another_one_closes() throws Exception {
    ServerOptions.Limits limits = new ServerOptions.Limits(1, 0, 9, 99);
    List<Socket> open = new ArrayList<>();
    try (ModelServer small = server(model, limits)) {
      int to = small.listen();
      while (open.size() < limits.connections()) {
        open.add(new Socket(InetAddress.getLoopbackAddress(), to));
        askForEver(open.get(open.size() - 1), false);
        assertThat(open.get(open.size() - 1).getInputStream().read()).isEqualTo('H');
      }
      var late =
          CLIENT.sendAsync(
              request(to, "/health", "").build(), HttpResponse.BodyHandlers.ofString());
      assertThatThrownBy(() -> late.get(1, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
      open.get(0).close();
      assertThat(late.get(1, TimeUnit.MINUTES).statusCode()).isEqualTo(200);
    } finally {
      for (Socket one : open) {
        one.close();
      }
    }
  }

  private static void askForEver(Socket socket, boolean streams) throws IOException {
    String body = "{\"prompt\": \"\", \"max_tokens\": 1000000000, \"stream\": " + streams + "}";
    socket
        .getOutputStream()
        .write(
            "POST /v1/completions HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(KEY, body.length(), body)
                .getBytes(StandardCharsets.UTF_8));
  }

  private static void awaitLoad(int to, int running, int waiting) {
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () ->
                assertThat(send(request(to, "/health", "")).body())
                    .contains("\"running\":%d,\"waiting\":%d".formatted(running, waiting)));
  }

  @Tag("integration")
  @Test
  void the_page_chats_continues_and_colours_and_keeps_markup_as_text() {
    assumeTrue(Browser.isInstalled(), Browser.MISSING);
    try (Browser browser = Browser.open()) {
      browser.show("http://127.0.0.1:" + port);
      browser.awaitRows("[name=key]", 1);
      browser.find("[name=key]").sendKeys(KEY + "\n");
      browser.awaitTexts("h1", "chat");

      fill(browser, "chat", "Who is the king?");
      browser.press("Send");
      browser.awaitTexts(".chat .written", "Who is the king?", ANSWER);

      fill(browser, "continue", "User: Who is the ki");
      browser.press("Continue");
      browser.awaitTexts(".added", "ng?\nAssistant: " + ANSWER);

      String marked = "User: Who is the <img src=x>";
      fill(browser, "surprise", marked);
      browser.press("Score");
      browser.awaitTexts(".surprise .written", marked);
      assertThat(surprise(browser, ":nth-child(4)")).isLessThan(0.1);
      assertThat(surprise(browser, ":nth-last-child(2)")).isGreaterThan(0.5);
      browser.awaitRows("img, b, .problem", 0);
    }
  }

  private static void fill(Browser browser, String view, String text) {
    browser.find("[href='#" + view + "']").click();
    browser.awaitRows("." + view + ":not([hidden])", 1);
    browser.find("." + view + " [name=text]").sendKeys(text);
    if (!view.equals("surprise")) {
      browser.find("." + view + " [name=temperature]").clear();
      browser.find("." + view + " [name=temperature]").sendKeys("0");
    }
  }

  private static double surprise(Browser browser, String token) {
    return Double.parseDouble(
        Objects.requireNonNull(browser.find(".written .token" + token).getDomAttribute("style"))
            .replaceAll(".*: |;", ""));
  }
}
