package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.http.javadsl.server.Directives;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.actornas.api.Evaluation;
import org.actornas.api.Search;
import org.actornas.api.SearchBuilder;
import org.actornas.api.SearchException;
import org.actornas.checkpoint.RunFile;
import org.actornas.cluster.ClusterNode;
import org.actornas.cluster.NodeParts;
import org.actornas.cluster.log.LogOutbox;
import org.actornas.cluster.metrics.NodeMetrics;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.runs.SearchBook;
import org.actornas.search.SmallRuns;
import org.actornas.search.TestMachine;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.kept.KeptTrials;
import org.actornas.search.lifecycle.RunDirectory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command line, the Java API and a cluster continue a search alike, or reject it alike. */
@Timeout(180)
@Tag("integration")
class LifeCycleContractTest {
  private static final String TOKEN = "0123456789abcdef";
  private static final String DECISIONS = "search-space.decisions";

  @TempDir private static Path folder;
  private static ClusterNode node;
  private static int http;

  private enum Door {
    COMMAND_LINE,
    JAVA,
    CLUSTER,
    /** The search begins on the cluster, and a copy of its folder continues on one machine. */
    COPY
  }

  /** A finished trial, by its value of x. */
  private record Tried(int x, boolean failed) {}

  private record Outcome(List<Tried> trials, String refusal) {}

  @BeforeAll
  static void startNode() throws Exception {
    Files.writeString(folder.resolve("token"), TOKEN);
    Files.writeString(
        folder.resolve("p.sh"),
        "case $(cat \"$2\") in broken) exit 1;; slow) sleep 3;; esac; echo \"{\\\"loss\\\": $1}\"");
    http = TestMachine.freePort();
    int port = TestMachine.freePort();
    ConfigSources sources = new ConfigSources();
    List.of(
            "run.directory=" + runs(Door.CLUSTER),
            "workers.count=1",
            "cluster.roles=core,worker",
            "cluster.directory=" + folder.resolve("node"),
            "cluster.port=" + port,
            "cluster.seeds=127.0.0.1:" + port,
            "cluster.weights-port=0",
            "cluster.http.port=" + http,
            "cluster.http.token=" + TOKEN,
            "cluster.allow-programs=true")
        .forEach(sources::assignment);
    node =
        ClusterNode.start(
            sources.resolve().settings(),
            "node",
            ConfigFactory.empty(),
            "code",
            new NodeParts(new NodeMetrics(), new LogOutbox(), new KeptTrials()),
            system -> Directives.reject());
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> nas(Door.CLUSTER, Map.of(), "status").isEmpty());
  }

  @AfterAll
  static void endNode() throws Exception {
    node.end();
    var _ = node.await();
  }

  @Test
  void more_budget_adds_trials() throws Exception {
    assertThat(everywhere("budget", "good", Map.of(), Map.of("budget.evaluations", "4")).trials())
        .hasSize(4)
        .doesNotHaveDuplicates()
        .noneMatch(Tried::failed);
  }

  @Test
  void a_wider_space_adds_only_its_new_architectures() throws Exception {
    Outcome outcome =
        everywhere(
            "wider",
            "good",
            Map.of(DECISIONS, range(3, 4)),
            Map.of(DECISIONS, range(2, 5), "budget.evaluations", "4"));

    assertThat(outcome.trials()).map(Tried::x).containsExactlyInAnyOrder(2, 3, 4, 5);
  }

  @Test
  void a_longer_timeout_reaches_the_workers() throws Exception {
    Outcome outcome =
        everywhere(
            "timeout",
            "slow",
            Map.of("evaluation.timeout", "1s", "budget.evaluations", "1"),
            Map.of("evaluation.timeout", "1m", "budget.evaluations", "2"));

    assertThat(outcome.trials()).hasSize(2).last().matches(trial -> !trial.failed());
  }

  @Test
  void a_search_whose_failures_have_spent_its_budget_is_rejected() throws Exception {
    Outcome outcome = everywhere("spent", "broken", Map.of("budget.evaluations", "1"), Map.of());

    assertThat(outcome.refusal()).contains("budget.evaluations = 1", "add --evaluations");
    assertThat(outcome.trials()).hasSize(1);
  }

  @Test
  void three_trials_without_the_number_end_a_search_and_a_resume_corrects_its_name()
      throws Exception {
    Outcome outcome =
        everywhere(
            "misnamed",
            "misnamed",
            Map.of("objectives", "[{name=error,goal=min}]", "budget.evaluations", "5"),
            Map.of("objectives", "[{name=loss,goal=min}]"));

    assertThat(outcome.trials()).hasSize(5).noneMatch(Tried::failed);
  }

  /** The search gives up after ten trials, and its checkpoint lacks the last of them. */
  @ParameterizedTest
  @ValueSource(ints = {10, 12})
  void a_failed_search_goes_on_after_its_program_is_corrected(int budget) throws Exception {
    Outcome outcome =
        everywhere(
            "failed" + budget, "broken", Map.of("budget.evaluations", "" + budget), Map.of());

    assertThat(outcome.trials()).hasSize(budget).last().matches(trial -> !trial.failed());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          seed     | 4 | run.seed               | 8                        | nas.run.seed cannot change
          goal     | 4 | objectives             | [{name=loss,goal=max}]   | nas.objectives cannot change
          narrower | 4 | search-space.decisions | [{name=x,min=1,max=3}]   | lacks values that x had
          complete | 2 | evaluation.timeout     | 2h                       | the run in RUN is complete:
          """)
  void a_forbidden_change_is_rejected(
      String name, String budget, String key, String value, String refusal) throws Exception {
    Outcome outcome =
        everywhere(name, "good", Map.of(), Map.of("budget.evaluations", budget, key, value));

    assertThat(outcome.refusal()).contains(refusal);
    assertThat(outcome.trials()).hasSize(2);
  }

  /** Runs and resumes a search through each door, and returns the outcome on which all agree. */
  private static Outcome everywhere(
      String name, String program, Map<String, String> given, Map<String, String> changes)
      throws Exception {
    Map<String, String> first =
        new HashMap<>(
            Map.of(
                DECISIONS,
                range(1, 50),
                "objectives",
                "[{name=loss,goal=min}]",
                "run.strategy",
                "random",
                "run.id",
                name,
                "evaluation.attempts",
                "1",
                "budget.evaluations",
                "2"));
    first.putAll(given);
    Path mode = Files.writeString(folder.resolve("mode"), program);
    java(first);
    String kind = "--set=evaluation.kind=command";
    String command =
        "--set=evaluation.command=sh %s {x} %s".formatted(folder.resolve("p.sh"), mode);
    nas(
        Door.COMMAND_LINE,
        first,
        "run",
        kind,
        command,
        "--workers=1",
        "--out=" + runs(Door.COMMAND_LINE));
    assertThat(nas(Door.CLUSTER, first, "submit", kind, command)).isEmpty();
    awaitEnd(runs(Door.CLUSTER).resolve(name));
    assertThat(SearchBook.stage(runs(Door.CLUSTER).resolve(name)))
        .contains(program.equals("good") ? SearchStage.FINISHED : SearchStage.FAILED);
    SmallRuns.copy(runs(Door.CLUSTER).resolve(name), runs(Door.COPY).resolve(name));

    Files.writeString(mode, program.replace("broken", "good"));
    first.putAll(changes);
    Map<Door, Outcome> outcomes = new EnumMap<>(Door.class);
    for (Door door : Door.values()) {
      Path run = runs(door).resolve(name);
      String before = Files.readString(RunFile.CONFIG.in(run));
      String refusal =
          door == Door.JAVA ? java(first) : nas(door, changes, "resume", run.toString());
      awaitEnd(run);
      if (!refusal.isEmpty()) {
        assertThat(RunFile.CONFIG.in(run)).hasContent(before);
      }
      assertThat(RunDirectory.isComplete(run))
          .as("%s: %s", door, refusal)
          .isEqualTo(refusal.isEmpty() || program.equals("good"));
      outcomes.put(door, new Outcome(trials(run), refusal.replace(run.toString(), "RUN")));
    }
    assertThat(Set.copyOf(outcomes.values())).as("%s", outcomes).hasSize(1);
    return outcomes.values().iterator().next();
  }

  /** Returns the error; empty after a success. */
  private static String nas(Door door, Map<String, String> keys, String... words) {
    List<String> arguments = new ArrayList<>(List.of(words));
    keys.forEach((key, value) -> arguments.add("--set=" + key + "=" + value));
    if (door == Door.CLUSTER) {
      arguments.addAll(
          List.of("--core=http://127.0.0.1:" + http, "--token-file=" + folder.resolve("token")));
    }
    SmallSearch.Ended ended = SmallSearch.plain(arguments.toArray(String[]::new));
    return ended.code() == 0
        ? ""
        : ended.err().replaceFirst("(?s).*nas: (search \\w+ cannot be resumed: )?", "").strip();
  }

  /** Returns the error; empty after a success. */
  private static String java(Map<String, String> keys) throws Exception {
    String mode = Files.readString(folder.resolve("mode"));
    SearchBuilder builder =
        new SearchBuilder(
            (choices, steps) -> {
              if (mode.equals("broken")) {
                throw new IOException(mode);
              }
              Thread.sleep(mode.equals("slow") ? 3000 : 0);
              return Evaluation.of(Map.of("loss", choices.number("x")));
            });
    builder.workers(1).set("run.directory", runs(Door.JAVA).toString());
    keys.forEach(
        (key, value) -> builder.set(key, ConfigFactory.parseString("v=" + value).getAnyRef("v")));
    try (Search search = builder.start()) {
      search.await();
      return "";
    } catch (SearchException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private static void awaitEnd(Path run) {
    await()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofMinutes(1))
        .until(
            () ->
                SearchBook.stage(run).filter(SearchStage::isOpen).isEmpty()
                    // The recorder of a failed search stops a moment later.
                    && Files.notExists(RunFile.PROGRESS.in(run)));
  }

  private static List<Tried> trials(Path run) throws IOException {
    List<Tried> trials = new ArrayList<>();
    for (String line : Files.readAllLines(RunFile.HISTORY.in(run))) {
      JsonNode trial = new JsonMapper().readTree(line);
      trials.add(new Tried(trial.requiredAt("/choices/x").asInt(), trial.has("failure")));
    }
    return trials;
  }

  private static String range(int min, int max) {
    return "[{name=x,min=%d,max=%d}]".formatted(min, max);
  }

  private static Path runs(Door door) throws IOException {
    return Files.createDirectories(folder.resolve(door.name()));
  }
}
