package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.actornas.web.Browser;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** Checks that a user can control a cluster's search from the web page of a core node. */
@Tag("slow")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@EnabledIf(value = "org.actornas.web.Browser#isInstalled", disabledReason = Browser.MISSING)
class ClusterPageTest {
  private static final String STATE = "section:first-of-type p .state";

  @RegisterExtension private final TestCluster cluster = new TestCluster();

  @Test
  void the_page_shows_a_search_and_its_buttons_control_it() throws Exception {
    NodeProcess core = cluster.start(1);
    cluster.submit(core, new ClusterSearch(1000));
    cluster.awaitEpoch(1);

    try (Browser browser = Browser.open()) {
      browser.show(core.http().orElseThrow() + "/#/cluster");
      browser.awaitTexts("h1", "Token");
      browser.find("input").sendKeys(TestCluster.TOKEN, Keys.ENTER);
      Awaitility.await("the share of time in which a worker computes")
          .atMost(1, TimeUnit.MINUTES)
          .ignoreExceptions()
          .until(() -> browser.find("td[data-label=busy]").getText().matches("\\d+ %"));
      assertThat(browser.find(".figures div:last-child").getText())
          .matches("checkpoint\\n\\d+s ago");
      assertThat(browser.find(".figures").getText()).contains("mean ppl", "best ppl");
      Awaitility.await("what limits the search")
          .atMost(1, TimeUnit.MINUTES)
          .ignoreExceptions()
          .until(
              () ->
                  browser
                      .find("#limit")
                      .getText()
                      .matches("The workers compute \\d+ % of the time.*Another worker would.*"));
      browser.press("Pause");
      browser.awaitTexts(STATE, "paused");
      awaitStage("paused");
      browser.press("Resume");
      browser.awaitTexts(STATE, "running");
      awaitStage("running");
      browser.press("Stop");
      browser.confirm();
      browser.awaitTexts(STATE, "stopped");
      awaitStage("stopped");
      browser.press("Resume");
      browser.awaitTexts(STATE, "running");
      browser.press("Drain");
      browser.confirm();
      browser.awaitRows("button[aria-label^=Drain]", 0);
    }
    assertThat(cluster.run().resolve("best").resolve("architecture.json")).exists();
  }

  private void awaitStage(String stage) {
    cluster.awaitStatus(stage, now -> TestCluster.stage(now).equals(stage));
  }
}
