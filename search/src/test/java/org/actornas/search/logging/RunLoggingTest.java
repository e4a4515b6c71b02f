package org.actornas.search.logging;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.actornas.protocol.log.LogEvent;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.text.Style;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.event.Level;

class RunLoggingTest {
  private static final Logger OWN = LoggerFactory.getLogger("org.actornas.test");
  private static final Logger OTHER = LoggerFactory.getLogger("akka.test");

  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir Path directory;
  private final List<String> console = Collections.synchronizedList(new ArrayList<>());

  private RunLogging open(Level consoleLevel, long maxFileSize) {
    return RunLogging.open(
        new SearchConfig.Log(consoleLevel, Level.DEBUG, maxFileSize, 20),
        directory,
        new LogOrigin("n1", "local", "run-a"),
        Style.PLAIN,
        Set.of("shown elsewhere"),
        console::add);
  }

  private List<JsonNode> written() throws IOException {
    List<JsonNode> lines = new ArrayList<>();
    for (String line : Files.readAllLines(directory.resolve("logs/n1.jsonl"))) {
      lines.add(JSON.readTree(line));
    }
    return lines;
  }

  @Test
  void an_event_of_the_catalogue_is_a_flat_json_object_with_its_context() throws Exception {
    try (RunLogging logging = open(Level.INFO, 1 << 20);
        MDC.MDCCloseable epoch = MDC.putCloseable("epoch", "3");
        MDC.MDCCloseable shadowed = MDC.putCloseable("seed", "from the context")) {
      LogEvent.SEARCH_STARTED.log(
          OWN, "enas", 15, 7L, "glosses", 2000, 1, "parts", Optional.empty());
    }

    JsonNode line = written().get(0);
    assertThat(line.get("event").asText()).isEqualTo("search-started");
    assertThat(line.get("level").asText()).isEqualTo("info");
    assertThat(Instant.parse(line.get("time").asText())).isBeforeOrEqualTo(Instant.now());
    assertThat(line.get("strategy").asText()).isEqualTo("enas");
    assertThat(line.get("epochs").isInt()).isTrue();
    assertThat(line.get("seed").asInt()).isEqualTo(7);
    assertThat(line.get("node").asText()).isEqualTo("n1");
    assertThat(line.get("role").asText()).isEqualTo("local");
    assertThat(line.get("run").asText()).isEqualTo("run-a");
    assertThat(line.get("epoch").isInt()).isTrue();
    assertThat(line.get("thread").asText()).isEqualTo(Thread.currentThread().getName());
    assertThat(line.get("logger").asText()).isEqualTo("org.actornas.test");
    assertThat(line.has("message")).isFalse();
  }

  @Test
  void only_the_path_of_the_actor_is_written_of_the_context_of_akka() throws Exception {
    try (RunLogging logging = open(Level.INFO, 1 << 20);
        MDC.MDCCloseable source = MDC.putCloseable("akkaSource", "akka://a/user/controller");
        MDC.MDCCloseable address = MDC.putCloseable("akkaAddress", "akka://a");
        MDC.MDCCloseable system = MDC.putCloseable("sourceActorSystem", "a")) {
      OWN.info("said");
    }

    assertThat(written().get(0).fieldNames())
        .toIterable()
        .containsExactly(
            "time", "level", "message", "node", "role", "run", "actor", "thread", "logger");
    assertThat(written().get(0).get("actor").asText()).isEqualTo("akka://a/user/controller");
  }

  @Test
  void other_events_have_a_message_and_exceptions_their_stack_trace() throws Exception {
    try (RunLogging logging = open(Level.INFO, 1 << 20)) {
      OWN.atDebug()
          .addKeyValue("loss", Double.NaN)
          .addKeyValue("none", (Object) null)
          .addKeyValue("ok", true)
          .setCause(new IllegalStateException("a \"quoted\"\nreason"))
          .log("details");
    }

    JsonNode line = written().get(0);
    assertThat(line.get("message").asText()).isEqualTo("details");
    assertThat(line.has("event")).isFalse();
    assertThat(line.get("loss").asText()).isEqualTo("NaN");
    assertThat(line.get("none").isNull()).isTrue();
    assertThat(line.get("ok").asBoolean()).isTrue();
    assertThat(line.get("error").asText())
        .contains("a \"quoted\"\nreason", "at " + RunLoggingTest.class.getName());
  }

  @Test
  void the_file_has_own_events_from_debug_and_events_of_libraries_from_info() throws Exception {
    try (RunLogging logging = open(Level.INFO, 1 << 20)) {
      OWN.trace("own trace");
      OWN.debug("own debug");
      OTHER.debug("other debug");
      OTHER.info("other info");
    }

    assertThat(written())
        .extracting(line -> line.get("message").asText())
        .containsExactly("own debug", "other info");
  }

  @Test
  void the_console_has_own_events_from_info_and_errors_of_libraries_in_one_line_each() {
    try (RunLogging logging = open(Level.INFO, 1 << 20)) {
      OWN.debug("own debug");
      OWN.atInfo()
          .addKeyValue("worker", 1)
          .addKeyValue("ppl", 61.324999)
          .addKeyValue("unigram", 102.0)
          .addKeyValue("text", "two words")
          .log("own info");
      OWN.info("shown elsewhere");
      OTHER.warn("other warning");
      OTHER.error("other\n  error", new IOException("no\nroom"));
    }

    assertThat(console).allMatch(line -> line.matches("\\d\\d:\\d\\d:\\d\\d .*"));
    assertThat(console)
        .extracting(line -> line.substring(9))
        .containsExactly(
            "own info worker=1 ppl=61.325 unigram=102 text=\"two words\"",
            "error other error error=\"no room\"");
  }

  @Test
  void each_line_has_the_search_that_the_process_worked_on_at_that_moment() throws Exception {
    try (RunLogging logging = open(Level.ERROR, 1 << 20)) {
      OWN.info("before");
      RunLogging.workOn("run-b");
      OWN.info("after");
    }

    assertThat(written())
        .extracting(line -> line.get("run").asText())
        .containsExactly("run-a", "run-b");
  }

  @Test
  void the_console_leaves_out_failures_that_an_event_explains() throws Exception {
    IOException failure = new IOException("no room");
    try (RunLogging logging = open(Level.INFO, 1 << 20)) {
      OWN.error("no room", failure); // this is how Akka logs an actor's failure
      LogEvent.SEARCH_BROKEN.log(OWN, failure, "run-a", "no room", 2);
    }

    assertThat(console).singleElement().asString().contains("search-broken");
    assertThat(written()).hasSize(2);
  }

  @Test
  void the_level_of_the_console_does_not_affect_the_file() throws Exception {
    try (RunLogging logging = open(Level.ERROR, 1 << 20)) {
      OWN.info("own info");
    }

    assertThat(console).isEmpty();
    assertThat(written()).hasSize(1);
  }

  @Test
  void no_event_is_lost_when_the_file_is_rolled_in_a_folder_of_any_name() throws Exception {
    directory = Files.createDirectory(directory.resolve("back\\slash 100%d %i%%"));
    int events = 20_000;
    try (RunLogging logging = open(Level.ERROR, 256 * 1024)) {
      for (int i = 0; i < events; i++) {
        OWN.atDebug().addKeyValue("number", i).log("counted");
      }
    }

    List<Integer> numbers = new ArrayList<>();
    int files = 0;
    try (Stream<Path> logs = Files.list(directory.resolve("logs"))) {
      for (Path log : logs.toList()) {
        files++;
        for (String line : Files.readAllLines(log)) {
          numbers.add(JSON.readTree(line).get("number").asInt());
        }
      }
    }
    assertThat(files).isGreaterThan(1);
    assertThat(Set.copyOf(numbers).size()).isEqualTo(numbers.size()).isEqualTo(events);
  }

  @Test
  void the_console_shows_a_repeated_failure_once_and_the_file_each_time() throws Exception {
    try (RunLogging logging = open(Level.INFO, 1 << 20)) {
      for (String reason : List.of("broken", "broken", "otherwise")) {
        LogEvent.WORKER_FAILED.log(OWN, "w", 7L, reason);
        LogEvent.LEASE_LOST.log(OWN, 7L, 1, "w", reason);
      }
      LogEvent.LEASE_LOST.log(OWN, 7L, 1, "w", "gone");
    }

    assertThat(console)
        .extracting(line -> line.replaceFirst(".*reason=", ""))
        .containsExactly("broken", "otherwise", "gone");
    assertThat(written()).hasSize(7);
  }

  @Test
  void a_local_run_logs_the_shutdown_of_akka_only_if_it_goes_wrong() throws Exception {
    Logger shutdown = LoggerFactory.getLogger("akka.actor.CoordinatedShutdown");
    try (RunLogging logging = open(Level.INFO, 1 << 20)) {
      shutdown.info("running");
      shutdown.warn("timed out");
    }

    assertThat(written()).map(line -> line.get("message").asText()).containsExactly("timed out");
  }
}
