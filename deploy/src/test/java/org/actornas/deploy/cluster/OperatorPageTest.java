package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.search.TestMachine;
import org.actornas.web.Browser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** Works from the page of one node with both roles, which has only variables and no file. */
@Tag("integration")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
@EnabledIf(value = "hasPrograms", disabledReason = "chromium, chromedriver or nginx is missing")
class OperatorPageTest {
  private static final String STATE = "section:has(> .controls) p .state";
  private static final String SEARCH =
      """
      nas.run.strategy = random
      nas.budget.time = 1h
      nas.search-space.decisions = [{ name = width, min = 1, max = 100000 }]
      nas.evaluation { kind = command, command = [sh, -c, "sleep 0.2; echo '{ \\"loss\\": {width} }'"] }
      """;

  @RegisterExtension private final TestCluster cluster = new TestCluster();

  static boolean hasPrograms() {
    return Browser.isInstalled() && TestMachine.program("nginx").isPresent();
  }

  @Test
  void an_operator_submits_pauses_and_stops_a_search_directly_and_behind_nginx() throws Exception {
    String direct = start().http().orElseThrow().toString();
    int port = TestMachine.freePort();
    Process nginx = nginx(port, direct);
    try (Browser browser = Browser.open()) {
      operate(browser, direct + "/", "direct");
      operate(browser, "http://127.0.0.1:%d/nas/".formatted(port), "proxied");

      browser.press("Drain");
      assertThat(browser.dismiss()).contains("only core node, so the cluster and this page end");
    } finally {
      nginx.destroy();
    }
  }

  private void operate(Browser browser, String page, String run) {
    browser.show(page + "#/cluster");
    browser.awaitTexts("h1", "Token");
    browser.find("input").sendKeys("a-wrong-token", Keys.ENTER);
    browser.awaitPart("[role=alert]", "rejects the token");
    browser.find("input").sendKeys(TestCluster.TOKEN, Keys.ENTER);

    browser.press("Submit a search …");
    browser.press("Submit");
    browser.awaitPart("dialog [role=alert]", "The configuration is empty");
    String wrong = SEARCH + "nas.serach.epochs = 3";
    browser.find("[name=run]").sendKeys(run);
    browser.find("textarea").sendKeys(wrong);
    browser.press("Submit");
    browser.awaitPart("dialog [role=alert]", "serach");
    assertThat(browser.find("[name=run]").getDomProperty("value")).isEqualTo(run);
    assertThat(browser.find("textarea").getDomProperty("value")).isEqualTo(wrong);

    browser.find("textarea").clear();
    browser.find("textarea").sendKeys(SEARCH);
    browser.press("Submit");
    browser.awaitTexts("[role=status]", "The cluster accepts the search as %s.".formatted(run));
    browser.awaitRows("dialog", 0);
    Path folder = cluster.folder().resolve("runs").resolve(run);
    await("the node runs the program")
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> browser.find(".figures").getText().matches("(?s).*best loss\\n\\d.*"));

    browser.awaitPart("main", "submitted by a browser at 127.0.0.1");
    browser.press("Pause");
    browser.awaitTexts(STATE, "paused");
    browser.press("Resume");
    browser.awaitTexts(STATE, "running");
    browser.press("Stop");
    browser.confirm();
    browser.awaitTexts(STATE, "stopped");
    assertThat(folder.resolve("best/architecture.json")).exists();
  }

  private NodeProcess start() throws IOException {
    Path home = cluster.folder();
    String port = Integer.toString(TestMachine.freePort());
    Map<String, String> variables =
        Map.of(
            "NAS_PORT",
            port,
            "NAS_SEEDS",
            "127.0.0.1:" + port,
            "NAS_WEIGHTS_PORT",
            "0",
            "NAS_HTTP_PORT",
            "0",
            "NAS_TOKEN",
            TestCluster.TOKEN,
            "NAS_CLUSTER_DIRECTORY",
            home.toString(),
            "NAS_RUNS",
            home.resolve("runs").toString(),
            "NAS_WORKERS",
            "1",
            "NAS_ALLOW_PROGRAMS",
            "true");
    List<String> arguments = List.of("node", "--role=core,worker", "--set=cluster.name=both");
    NodeProcess.Launch launch = new NodeProcess.Launch(List.of(), arguments, home, variables);
    return cluster.addCore(new NodeProcess("both", home, launch)).start().awaitStarted();
  }

  /** Starts nginx with the block of the manual. */
  private Process nginx(int port, String target) throws IOException {
    Matcher block =
        Pattern.compile("(?s)```nginx\n(.*?)```")
            .matcher(Files.readString(Path.of("../docs/cluster-reference.md")));
    assertThat(block.find()).isTrue();
    Path home = Files.createDirectory(cluster.folder().resolve("nginx"));
    Files.writeString(
        home.resolve("nginx.conf"),
        """
        daemon off; master_process off; pid pid; events {}
        http {
          access_log off;
          client_body_temp_path a; proxy_temp_path b; fastcgi_temp_path c; uwsgi_temp_path d; scgi_temp_path e;
          server { listen 127.0.0.1:%d; %s }
        }
        """
            .formatted(port, block.group(1).replace("http://127.0.0.1:8558", target)));
    Process nginx =
        new ProcessBuilder("nginx", "-p", home.toString(), "-c", "nginx.conf", "-e", "stderr")
            .inheritIO()
            .start();
    await("nginx listens")
        .ignoreExceptions()
        .untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
    return nginx;
  }
}
