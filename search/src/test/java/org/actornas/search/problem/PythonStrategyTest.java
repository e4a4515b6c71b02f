package org.actornas.search.problem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.snapshots.SnapshotArchive;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.config.StrategyReference;
import org.actornas.strategies.Member;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what needs no Python. test_strategy.py runs whole searches. */
class PythonStrategyTest {
  @TempDir private Path folder;

  private SearchConfig config(String... assignments) throws Exception {
    ConfigSources sources =
        new ConfigSources()
            .text(
                """
    nas.run { strategy = python, strategy-class = "mine.py:propose" }
    nas.evaluation { kind = command, command = [echo] }
    nas.objectives = [{ name = loss, goal = min }, { name = speed, goal = max }]
    nas.constraints = [{ name = size, max = 10 }]
    nas.search-space.decisions = [
      { name = kind, choices = [a, b] }, { name = rate, min = 0.0, max = 1.0, when.kind = [b] }]
    """,
                "the test");
    sources
        .assignment("run.start-directory=" + folder)
        .assignment("run.directory=" + folder.resolve("runs"));
    List.of(assignments).forEach(sources::assignment);
    return sources.resolve().on(1).settings();
  }

  private static JsonNode json(String text) throws Exception {
    return new JsonMapper().readTree(text.replace('\'', '"'));
  }

  @ParameterizedTest
  @CsvSource({
    "a b/mine.py:Climb,mine.Climb",
    "mine.py,mine.propose",
    "optuna.samplers:TPESampler,TPESampler",
    "example.Climb,Climb",
    "enas,",
    "mine.py:,"
  })
  void a_strategy_is_named_after_its_code(String text, String name) {
    assertThat(StrategyReference.of(text).map(StrategyReference::name))
        .isEqualTo(Optional.ofNullable(name));
  }

  @Test
  void a_request_has_only_the_new_results_with_the_numbers_as_reported() throws Exception {
    Member old = new Member(Architecture.of(1, 0), -3, -1, List.of(-1f, 1f), 0, List.of());
    Member latest = new Member(Architecture.of(0, 0), -2, -1, List.of(-5f, 15f), 0, List.of());
    StrategyMessages messages = new StrategyMessages(config());

    assertThat(messages.setup().path("goals")).isEqualTo(json("{'speed':'max'}"));
    assertThat(
            json(
                messages
                    .request(List.of(old, latest), 1, List.of(), List.of(), 0)
                    .path("results")
                    .toString()))
        .isEqualTo(
            json(
                "[{'choices':{'kind':'a'},'reward':-2.0,'stopped':false,'violation':0.5,'numbers':{'speed':5.0,'size':15.0}}]"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "active|{'kind':'a'}|[true,false]",
        "active|{'kind':'b'}|[true,true]",
        "round|{'kind':'b','rate':0.123456789}|0.123457}",
        "mutate|{'kind':'a'}|\"kind\":\"b\"",
        "mutate|{'kind':'b'}|no choice for rate",
        "round|{'kind':'b','rate':2}|expected 0.0 to 1.0"
      })
  void questions_follow_the_rules_of_the_space(String type, String choices, String answer)
      throws Exception {
    JsonNode question = json("{'type':'%s','choices':%s}".formatted(type, choices));
    assertThat(new StrategyMessages(config()).answer(question).toString()).contains(answer);
  }

  @Test
  void a_core_node_neither_accepts_nor_starts_it_without_permission() throws Exception {
    SearchConfig onCore = config().onNode(config(), "run", 1);

    assertThatThrownBy(() -> OwnStrategy.require(onCore)).hasMessageContaining("allow-programs");
    assertThatThrownBy(new PythonStrategy(onCore, folder)::started)
        .hasMessageContaining("allow-programs");
    OwnStrategy.require(config().onNode(config("cluster.allow-programs=true"), "run", 1));
  }

  @Test
  void a_core_node_runs_the_submitted_code_unless_it_is_damaged() throws Exception {
    Path file = Files.writeString(folder.resolve("mine.py"), "submitted");
    Path run = folder.resolve("runs/run");
    CodeVersion sent =
        SavedSnapshot.in(RunFile.CODE.in(run), SnapshotArchive.of(folder, List.of(file)));
    Files.writeString(file, "edited");
    SearchConfig onCore = config("facts.code=" + sent.text()).onNode(config(), "run", 1);
    Path zip = sent.in(RunFile.CODE.in(run));
    StrategyFolder code = new StrategyFolder(onCore);

    Path copy = code.open(run).resolve(code.file(file.toString()));

    assertThat(copy).hasContent("submitted");
    code.close();
    assertThat(copy).doesNotExist();
    Files.writeString(zip, "other");
    assertThatThrownBy(() -> code.open(run)).hasMessageContaining("damaged");
  }

  @Test
  void a_fingerprint_changes_only_with_the_code() throws Exception {
    Files.writeString(folder.resolve("mine.py"), "one");
    Optional<String> first = OwnStrategy.fingerprint(config());
    Files.writeString(folder.resolve("mine.py"), "two");

    assertThat(OwnStrategy.fingerprint(config())).isPresent().isNotEqualTo(first);
    assertThat(hashOfJar(1, 1)).isEqualTo(hashOfJar(1, 2)).isNotEqualTo(hashOfJar(2, 1));
  }

  private String hashOfJar(int helper, int build) throws Exception {
    Path jar = folder.resolve("own.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      ZipEntry main = new ZipEntry("Own.class");
      main.setTime(build * 1_000_000_000_000L);
      zip.putNextEntry(main);
      zip.putNextEntry(new ZipEntry("Other.class"));
      zip.write(helper);
      zip.putNextEntry(new ZipEntry("META-INF/pom.properties"));
      zip.write(build);
    }
    return StrategyHash.ofClass(URI.create("jar:" + jar.toUri() + "!/Own.class").toURL());
  }
}
