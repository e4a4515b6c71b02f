package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.actornas.cluster.ExampleNode;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.search.SmallRuns;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Names depend on the working directory, so their tests start processes. */
@Tag("integration")
class GivenRunTest {
  private static final String TOKEN = "the-token-of-the-example-node";
  private static final ActorTestKit KIT = ActorTestKit.create();

  @TempDir private static Path folder;
  private static Path run;
  private static Path submitted;
  private static String core;

  @BeforeAll
  static void prepare() throws IOException {
    run = SmallSearch.run(folder.resolve("runs"), "enas");
    Files.createDirectory(folder.resolve("run-enas")); // must not hide the run
    submitted = Files.createDirectories(folder.resolve("shared/cells"));
    Files.createFile(submitted.resolve("config.conf"));
    Files.createFile(submitted.resolve("search.json"));
    Files.writeString(folder.resolve("token"), TOKEN);
    core = ExampleNode.serve(KIT.system(), TOKEN).toString();
  }

  @AfterAll
  static void end() {
    KIT.shutdownTestKit();
  }

  @Test
  void a_local_search_is_resumed_by_its_name() throws Exception {
    Path copy = SmallRuns.copy(run, run.resolveSibling("longer"));

    nas(0, "resume longer --epochs=3");

    assertThat(Files.readAllLines(copy.resolve("epochs.csv"))).hasSize(4);
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({
    "show run-enas, 0, best cell",
    "ls run-enas, 0, finished",
    "logs run-enas, 0, search-finished",
    "export run-enas --format=dot, 0, digraph",
    "report run-enas --permutations=1, 0, runs/run-enas/report.html",
    "generate run-enas, 7, nas train runs/run-enas",
    "resume run-enas, 3, is complete",
    "run --resume run-enas, 3, is complete",
    "validate --config=runs/run-enas/config.conf --warm-start=run-enas, 0, runs/run-enas",
    "show ./run-enas, 7, not the folder of a run"
  })
  void a_command_finds_a_run_by_its_name(String command, int code, String output) throws Exception {
    assertThat(nas(code, command)).contains(output);
  }

  @Tag("slow")
  @Test
  void a_run_hides_neither_a_folder_nor_a_cell_of_the_same_name() throws Exception {
    Path named = SmallRuns.copy(run, run.resolveSibling("1"));
    assertThat(nas(0, "export 1 --format=ints").lines()).contains("1");

    Path here = SmallRuns.copy(run, folder.resolve("1"));
    nas(0, "rm --yes 1");
    assertThat(here).doesNotExist();
    assertThat(named).exists();
    nas(0, "rm --yes 1 runs/1");
    assertThat(named).doesNotExist();
  }

  @Tag("slow")
  @Test
  void a_named_cluster_gets_the_name_of_a_local_run_but_not_its_folder() throws Exception {
    Map<String, String> cluster = Map.of("NAS_CORE", core, "NAS_TOKEN", TOKEN);

    assertThat(nas(0, "resume run-enas", cluster)).contains("Continue[run=run-enas,");
    assertThat(nas(3, "resume runs/run-enas", cluster)).contains("is complete");
  }

  @Tag("slow")
  @Test
  void a_submitted_run_shows_its_own_log_if_the_core_node_refuses() throws Exception {
    Path copy = SmallRuns.copy(run, folder.resolve("fetched"));
    Files.createFile(copy.resolve("search.json"));

    assertThat(nas(0, "logs ./fetched", Map.of("NAS_CORE", core + "/none", "NAS_TOKEN", "wrong")))
        .contains("Only the run's own log", "search-finished");
  }

  @Test
  void a_training_run_is_an_argument_of_resume_and_train() throws IOException {
    assertThat(SmallSearch.nas(folder, "train", "--architecture=1", "--run-id=t").code()).isZero();
    String training = folder.resolve("t").toString();

    assertThat(SmallSearch.plain("resume", training, "--epochs=3", "--json").out())
        .contains("\"epochs\":1");
    assertThat(SmallSearch.plain("resume", training).err()).contains("already trained");
    assertThat(SmallSearch.plain("train", training, "--run=other").err()).contains("takes one run");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pause", "resume", "stop", "queue --weight=2", "status", "top"})
  void a_command_for_a_cluster_takes_the_folder_of_a_search(String command) {
    for (String given : List.of("cells", "runs/cells/", submitted.toString())) {
      assertThat(onCluster(command + " " + given).out()).containsPattern("(run=|search )cells\\b");
    }
    assertThat(onCluster(command + " " + run).err()).contains("is a local run");
  }

  @Test
  void a_search_on_a_cluster_takes_no_options_of_a_local_run() {
    Ended ended = onCluster("resume cells --workers=9");

    assertThat(ended.code()).isEqualTo(ExitCode.USAGE.code());
    assertThat(ended.err()).contains("--workers=9 needs the name or folder of a local run");
  }

  private static Ended onCluster(String command) {
    String line = "%s --core=%s --token-file=%s".formatted(command, core, folder.resolve("token"));
    return SmallSearch.plain(line.split(" ", -1));
  }

  private static String nas(int code, String command) throws Exception {
    return nas(code, command, Map.of());
  }

  private static String nas(int code, String command, Map<String, String> environment)
      throws Exception {
    Path output = Files.createTempFile(folder, "output", ".txt");
    List<String> arguments = List.of(command.split(" ", -1));
    int ended = SmallSearch.process(output, List.of(), arguments, folder, environment).waitFor();
    String text = Files.readString(output);
    assertThat(ended).as(text).isEqualTo(code);
    return text;
  }

  @Tag("integration")
  @Test
  void a_malformed_address_fails_only_a_command_that_needs_it() throws Exception {
    Map<String, String> wrong = Map.of("NAS_CORE", "127.0.0.1:1");

    assertThat(nas(0, "show " + run, wrong)).doesNotContain("NAS_CORE");
    assertThat(nas(2, "status", wrong)).contains("NAS_CORE", "'127.0.0.1:1'");
  }
}
