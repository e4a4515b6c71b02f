package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.http.javadsl.Http;
import akka.http.javadsl.server.Directives;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.ClusterException;
import org.actornas.cluster.client.Token;
import org.actornas.cluster.disk.RunsDisk;
import org.actornas.cluster.hosting.Uploads;
import org.actornas.cluster.metrics.NodeMetrics;
import org.actornas.runs.snapshots.SnapshotArchive;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SnapshotKind;
import org.actornas.web.AccessToken;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real client sends snapshots to the real route. */
class UploadTest {
  private static final String TOKEN = "0123456789abcdef";
  private static ActorTestKit kit;
  @TempDir private Path dir;
  private Uploads uploads;
  private URI node;

  @BeforeAll
  static void startActors() {
    kit = ActorTestKit.create(ConfigFactory.load("local-akka"));
  }

  @AfterAll
  static void stopActors() {
    kit.shutdownTestKit();
  }

  @BeforeEach
  void listen() {
    uploads = new Uploads(dir.resolve("runs"), Clock.systemUTC());
    HttpApi api =
        new HttpApi(
            kit.system(),
            kit.system().ignoreRef(),
            Optional.of(new AccessToken(TOKEN)),
            Optional::empty,
            new NodeMetrics(),
            new RunsDisk(dir, System::nanoTime));
    int port =
        Http.get(kit.system())
            .newServerAt("127.0.0.1", 0)
            .bind(api.route(Directives.reject(), api.upload(uploads)))
            .toCompletableFuture()
            .join()
            .localAddress()
            .getPort();
    node = URI.create("http://127.0.0.1:" + port);
  }

  private ClusterClient client(String token) {
    return new ClusterClient(node, new Token(Optional.of(token), "the test"), reason -> {});
  }

  private SnapshotArchive job(long bytes, String... further) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(dir.resolve("job").toFile(), "rw")) {
      file.setLength(bytes);
    }
    return SnapshotArchive.of(
        dir, Stream.concat(Stream.of("job"), Stream.of(further)).map(dir::resolve).toList());
  }

  private String[] waiting() {
    return dir.resolve("runs/.uploads").toFile().list();
  }

  @Test
  void the_runs_of_a_study_share_one_upload_that_is_larger_than_code() throws Exception {
    String version = client(TOKEN).upload(job(60 << 20), Optional.empty());
    SearchConfig search =
        new ConfigSources().option("a test", "facts.data", version).resolve().settings();
    Path first = dir.resolve("runs/first");
    Path second = dir.resolve("runs/second");

    uploads.attach(search, first);
    uploads.delete(Uploads.snapshotsOf(first));
    uploads.attach(search, second);

    Path archive = SnapshotKind.DATA.archive(search, second);
    assertThat(SnapshotArchive.hash(archive)).isEqualTo(version);
    assertThat(Files.isSameFile(archive, SnapshotKind.DATA.archive(search, first))).isTrue();
    assertThat(Disk.list(RunFile.DATA.in(second)))
        .as("a core node unpacks no data")
        .containsExactly(archive);
    assertThat(waiting()).isEmpty();
  }

  @Test
  void too_much_is_rejected_before_it_is_sent_unless_the_node_has_the_file() throws Exception {
    SnapshotArchive job = job((4L << 30) + 1);

    assertThatThrownBy(() -> client(TOKEN).upload(job, Optional.of(dir.resolve("not on the node"))))
        .isInstanceOf(ClusterException.class)
        .hasMessageContainingAll("4,294,967,297 bytes", "4 GiB");
    assertThat(client(TOKEN).upload(job, Optional.of(dir.resolve("job")))).isEmpty();

    assertThat(waiting()).isEmpty();
  }

  @Test
  void an_upload_needs_the_token() {
    assertThatThrownBy(() -> client("another token").upload(job(1), Optional.empty()))
        .hasMessageContaining("token");
    assertThat(dir.resolve("runs")).doesNotExist();
  }

  @Test
  void an_upload_that_breaks_off_leaves_nothing() {
    assertThatThrownBy(() -> client(TOKEN).upload(job(60 << 20, "vanished"), Optional.empty()))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("vanished");

    Awaitility.await().until(() -> waiting().length == 0);
  }

  @Test
  void a_sweep_deletes_abandoned_uploads_first_and_complete_ones_after_an_hour() throws Exception {
    String version = client(TOKEN).upload(job(1), Optional.empty());
    Files.createFile(dir.resolve("runs/.uploads/killed.part"));

    sweepAfter(9);
    assertThat(waiting()).hasSize(2);
    sweepAfter(11);
    assertThat(waiting()).containsExactly(version + ".zip");
    sweepAfter(61);
    assertThat(waiting()).isEmpty();
  }

  private void sweepAfter(int minutes) {
    new Uploads(uploads.runs(), Clock.offset(uploads.clock(), Duration.ofMinutes(minutes))).sweep();
  }
}
