package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.actornas.checkpoint.Disk;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.runs.HostedSearch;
import org.actornas.runs.SearchBook;
import org.actornas.runs.UnfinishedModel;
import org.actornas.search.SmallRuns;
import org.actornas.search.Version;
import org.actornas.web.WebClient;
import org.actornas.web.WebServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code nas fetch} against the real web server, and against a faulty one. */
class FetchCommandTest {
  private static final String ZIP = "application/zip";

  @TempDir private static Path runs;
  private static WebServer server;
  private static String token;
  @TempDir private Path home;

  @BeforeAll
  static void serve() throws Exception {
    Path best = Files.createDirectory(best("done", SearchStage.FINISHED));
    byte[] weights = new byte[300_000];
    new Random(1).nextBytes(weights);
    Files.createDirectories(best.resolve("model/empty"));
    Files.write(best.resolve("model/weights"), weights);
    Files.writeString(best.resolve("architecture.json"), "lstm + lookup 64");
    Files.writeString(best.resolve("result.json"), "");
    SmallRuns.copy(best, best("resumed", SearchStage.RUNNING));
    Files.createSymbolicLink(best.resolve("file-link"), runs.resolve("done/search.json"));
    Files.createSymbolicLink(best.resolve("folder-link"), runs);
    Files.createSymbolicLink(best("linked", SearchStage.STOPPED), best);
    server = WebServer.start(runs, "127.0.0.1", 0, List.of(), Version.current());
    token = WebClient.tokenOption(server, runs);
  }

  private static Path best(String run, SearchStage stage) throws IOException {
    Path folder = Files.createDirectory(runs.resolve(run));
    SearchBook.open(runs).save(HostedSearch.accepted(run, 0, "2026-01-01T00:00:00Z", "").at(stage));
    return folder.resolve("best");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static Ended fetch(String run, Path out) {
    return SmallSearch.plain("fetch", run, "--core", server.address(), token, "--out=" + out);
  }

  @Test
  void all_but_the_links_arrives_in_a_new_or_an_empty_folder() throws IOException {
    for (Path out : List.of(home.resolve("new/best"), Files.createDirectory(home.resolve("own")))) {
      Ended ended = fetch("done", out);

      assertThat(ended.code()).as(ended.err()).isZero();
      assertThat(ended.out()).contains("nas generate " + out, "contains its training text");
      assertThat(out.toFile().list()).containsOnly("architecture.json", "result.json", "model");
      assertThat(out.resolve("model/empty")).isEmptyDirectory();
      assertThat(out.resolve("model/weights"))
          .hasSameBinaryContentAs(runs.resolve("done/best/model/weights"));
    }
    assertThat(Disk.list(home)).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"limit, evaluation.max-files is 5, OK", "room, the disk was full, UNREADABLE_RUN"})
  void missing_files_are_a_failure_unless_the_user_has_limited_them(
      String run, String reason, ExitCode code) throws IOException {
    Path best = SmallRuns.copy(runs.resolve("resumed/best"), best(run, SearchStage.FINISHED));
    Files.writeString(best.resolve("left-on-node.txt"), reason + "\nmodel.pt\n");

    Ended ended = fetch(run, home);

    assertThat(ended.code()).isEqualTo(code.code());
    assertThat(ended.err()).contains(reason, "model.pt");
    assertThat(home.resolve("model/weights")).exists();
  }

  @Test
  void a_model_that_cannot_be_exported_is_a_failure_but_the_rest_arrives() throws IOException {
    Path best = SmallRuns.copy(runs.resolve("resumed/best"), best("damaged", SearchStage.STOPPED));
    Files.delete(best.resolve("result.json"));

    Ended ended = fetch("damaged", home);

    assertThat(ended.code()).isEqualTo(ExitCode.UNREADABLE_RUN.code());
    assertThat(ended.err()).contains("can't be exported", home.toString());
    assertThat(home.resolve("architecture.json")).exists();
  }

  @Test
  void existing_files_stay() throws IOException {
    Path own = Files.writeString(home.resolve("result.json"), "mine");

    assertThat(fetch("done", home).err()).contains("has files already", "--out");
    assertThat(fetch("done", own).code()).isEqualTo(ExitCode.CONFIGURATION.code());

    assertThat(Disk.list(home)).containsExactly(own);
    assertThat(own).hasContent("mine");
  }

  @Test
  void a_search_without_a_result_says_why() {
    Path out = home.resolve("new/best");

    assertFailed(fetch("other", out), ExitCode.CLUSTER_REJECTED, "has no run 'other'");
    assertFailed(fetch("resumed", out), ExitCode.CLUSTER_REJECTED, "no result yet: it is queued");
    assertFailed(fetch("linked", out), ExitCode.CLUSTER_REJECTED, "linked has no result");
  }

  @Test
  void nothing_is_fetched_without_the_token() {
    Path out = home.resolve("best");

    Ended ended = SmallSearch.plain("fetch", "done", "--core", server.address(), "--out=" + out);

    assertThat(ended.code()).isNotZero();
    assertThat(ended.err()).contains("NAS_TOKEN", "--token-file");
    assertThat(out).doesNotExist();
  }

  @Test
  void a_token_of_several_lines_is_rejected_and_not_quoted() throws IOException {
    Path file = Files.writeString(home.resolve("token"), "first-line\nsecond-line");

    Ended ended =
        SmallSearch.plain("fetch", "done", "--core", server.address(), "--token-file=" + file);

    assertThat(ended.code()).isEqualTo(ExitCode.USAGE.code());
    assertThat(ended.err()).contains(file.toString()).doesNotContain("first-line");
  }

  @Test
  void the_result_takes_the_place_of_an_unfinished_model_which_is_kept() throws Exception {
    Files.createFile(
        Files.createDirectories(home.resolve("done/best")).resolve(UnfinishedModel.FILE));
    List<String> command = List.of("fetch", "done", "--core", server.address(), token);

    assertThat(
            SmallSearch.process(home.resolve("output"), List.of(), command, home, Map.of())
                .waitFor())
        .isZero();

    assertThat(home.resolve("done").toFile().list()).containsOnly("best", "latest");
    assertThat(home.resolve("done/best/result.json")).exists();
    assertThat(home.resolve("done/latest").resolve(UnfinishedModel.FILE)).exists();
  }

  @Test
  void a_faulty_download_leaves_nothing_behind() throws IOException {
    byte[] half = Arrays.copyOf(zip("best/b"), 60);

    assertFailed(receive(ZIP, half, 100), ExitCode.CLUSTER_UNREACHABLE, "is incomplete");
    assertFailed(receive(ZIP, half, 0), ExitCode.UNREADABLE_RUN, "is damaged");
    assertFailed(receive(ZIP, zip("../b"), 0), ExitCode.UNREADABLE_RUN, "outside best/");
    assertFailed(receive("text/html", half, 0), ExitCode.CLUSTER_REJECTED, "offers no downloads");
  }

  private void assertFailed(Ended ended, ExitCode code, String reason) {
    assertThat(ended.err()).contains(reason);
    assertThat(ended.code()).isEqualTo(code.code());
    assertThat(home).isEmptyDirectory();
  }

  private static byte[] zip(String secondFile) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      zip.putNextEntry(new ZipEntry("best/a"));
      zip.putNextEntry(new ZipEntry(secondFile));
    }
    return bytes.toByteArray();
  }

  private Ended receive(String type, byte[] body, int missingBytes) throws IOException {
    HttpServer faulty =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    faulty.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().add("Content-Type", type);
          exchange.sendResponseHeaders(200, (long) body.length + missingBytes);
          exchange.getResponseBody().write(body);
          exchange.getResponseBody().flush();
          exchange.close();
        });
    faulty.start();
    try {
      String core = "--core=http://127.0.0.1:" + faulty.getAddress().getPort();
      return SmallSearch.plain("fetch", "done", core, "--out=" + home.resolve("new/best"));
    } finally {
      faulty.stop(0);
    }
  }
}
