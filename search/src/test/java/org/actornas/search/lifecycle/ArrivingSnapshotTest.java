package org.actornas.search.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.weights.WeightsAddress;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.snapshots.SnapshotArchive;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SavedSnapshot;
import org.actornas.search.problem.SentData;
import org.actornas.search.problem.SnapshotKind;
import org.actornas.transfer.FolderArchive;
import org.actornas.transfer.FolderCopier;
import org.actornas.transfer.LeaderFolder;
import org.actornas.transfer.TransferSettings;
import org.actornas.transfer.WeightsServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker node prepares a search whose data it gets from a real server. */
class ArrivingSnapshotTest {
  private static ActorTestKit kit;
  @TempDir private Path dir;
  private final AtomicInteger downloads = new AtomicInteger();
  private long announced = 1 << 20;
  private Path zip;
  private SearchConfig search;
  private WeightsServer server;
  private FolderCopier leader;
  private WorkFolders node;

  @BeforeAll
  static void startActors() {
    kit = ActorTestKit.create(ConfigFactory.load("local-akka"));
  }

  @AfterAll
  static void stopActors() {
    kit.shutdownTestKit();
  }

  private ConfigSources sources(String data) {
    return new ConfigSources()
        .assignment("evaluation.kind=command")
        .assignment("evaluation.command=[cat, \"/laptop/data/rows.csv\"]")
        .assignment("evaluation.data=" + data)
        .option("a test", "run.start-directory", "/laptop");
  }

  @BeforeEach
  void lead() throws Exception {
    Files.writeString(Files.createDirectories(dir.resolve("user/data")).resolve("rows.csv"), "1,2");
    ConfigSources sources = sources("[./data/, data/rows.csv]");
    SentData data = new SentData(sources.resolve().settings(), dir.resolve("user"));
    CodeVersion sent =
        SavedSnapshot.in(
            dir.resolve("core/data"), SnapshotArchive.of(data.project(), data.files()));
    zip = sent.in(dir.resolve("core/data"));
    search = sources.option("a test", "facts.data", sent.text()).resolve().on(1).settings();
    Duration patience = Duration.ofSeconds(20);
    TransferSettings settings =
        new TransferSettings(1 << 20, 1 << 20, patience, patience, patience, Optional.empty());
    LeaderFolder run =
        new LeaderFolder() {
          @Override
          public Path copies() {
            return dir;
          }

          @Override
          public void send(String kind, String name, Download download) throws IOException {
            downloads.incrementAndGet();
            Files.copy(zip, download.begin(announced));
          }
        };
    server =
        WeightsServer.listen(
            kit.system(),
            kit.<WeightsProtocol>createTestProbe().ref(),
            new WeightsAddress("localhost", 0, "key"),
            settings,
            run);
    leader = new FolderCopier(server.address(), settings, "a");
    node = new WorkFolders(dir.resolve("node"), "lab");
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
  }

  /** Returns the file that the program's argument names on the node. */
  private Path prepare(Path run) throws Exception {
    String settings = node.prepare(search, "r", run, leader);
    return Path.of(
        ConfigFactory.parseString(settings).getStringList("nas.evaluation.command").get(1));
  }

  @Test
  void a_node_downloads_data_once_and_deletes_it_when_the_search_ends() throws Exception {
    assertThat(prepare(node.of("r"))).hasContent("1,2");
    node = new WorkFolders(dir.resolve("node"), "lab"); // a restart
    assertThat(prepare(node.of("r"))).hasContent("1,2");
    assertThat(downloads).hasValue(1);

    assertThat(node.review()).containsExactly("r");
    node.tidy("r", SearchStage.STOPPED);

    assertThat(node.of("r")).doesNotExist();
  }

  @Test
  void a_node_that_sees_the_run_downloads_nothing() throws Exception {
    assertThat(prepare(dir.resolve("core"))).hasContent("1,2");
    assertThat(downloads).hasValue(0);
  }

  @Test
  void damaged_data_is_rejected_and_leaves_no_file() throws Exception {
    Files.writeString(zip, "more", StandardOpenOption.APPEND);

    assertThatThrownBy(() -> prepare(node.of("r")))
        .hasMessageContainingAll("data/" + zip.getFileName(), "--code");

    assertThat(FolderArchive.files(dir.resolve("node"))).isEmpty();
  }

  @Test
  void a_node_without_room_says_what_it_needs() throws Exception {
    announced = 1_000_000_000_000_000_000L;

    assertThatThrownBy(() -> prepare(node.of("r")))
        .hasMessageContaining("2,000,000,000,000,000,000 bytes");

    assertThat(FolderArchive.files(dir.resolve("node"))).isEmpty();
  }

  @Test
  void a_node_deletes_what_its_killed_process_has_left() throws Exception {
    Path left;
    try (ArrivingSnapshot running =
        new ArrivingSnapshot(SnapshotKind.DATA, search, leader, node.of("r"))) {
      left =
          Files.createDirectory(
              running.scratch().resolveSibling("").resolveSibling("an earlier process"));
      Files.createDirectory(running.scratch());

      assertThat(prepare(node.of("r"))).hasContent("1,2");

      assertThat(running.scratch()).exists();
    }
    assertThat(left).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/data", "..", "../data", "data/../..", ".", "./"})
  void data_must_lie_inside_the_start_folder(String path) {
    assertThatThrownBy(() -> sources("[\"" + path + "\"]").resolve())
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining("evaluation.data");
  }
}
