package org.actornas.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Level;
import org.actornas.search.TestMachine;
import org.awaitility.core.ThrowingRunnable;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/** A headless Chromium. Elements are identified by CSS selectors. */
public final class Browser implements AutoCloseable {
  public static final String MISSING = "chromium or chromedriver is not on the PATH";
  static final Duration PATIENCE = Duration.ofMinutes(1);

  private final ChromeDriver driver;
  private final Set<WebServer> entered = new HashSet<>();

  private Browser(ChromeDriver driver) {
    this.driver = driver;
  }

  public static boolean isInstalled() {
    return TestMachine.program("chromium").isPresent()
        && TestMachine.program("chromedriver").isPresent();
  }

  public static Browser open() {
    LoggingPreferences logs = new LoggingPreferences();
    logs.enable(LogType.BROWSER, Level.ALL);
    ChromeOptions options = new ChromeOptions();
    options.setBinary(TestMachine.program("chromium").orElseThrow().toFile());
    options.addArguments(
        "--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--no-first-run");
    // Otherwise each page would get a new process, which compiles all scripts again.
    options.addArguments(
        "--disable-site-isolation-trials",
        "--renderer-process-limit=1",
        "--disable-features=BackForwardCache,SpareRendererForSitePerProcess,ProactivelySwapBrowsingInstance,WebUIOmniboxPopup,WebUIOmniboxAimPopup");
    options.setCapability("goog:loggingPrefs", logs);
    return new Browser(
        new ChromeDriver(
            new ChromeDriverService.Builder()
                .usingDriverExecutable(TestMachine.program("chromedriver").orElseThrow().toFile())
                .build(),
            options));
  }

  public void show(String address) {
    driver.get("about:blank"); // forces a full page load
    driver.get(address);
  }

  /** Opens an address with a token, which the browser then remembers. */
  public void enter(String link) {
    show(link);
    await().atMost(PATIENCE).until(() -> !String.valueOf(driver.getCurrentUrl()).contains("token"));
  }

  /** Shows a view of a server's page, such as {@code #/runs}. */
  public void show(WebServer server, String view) {
    if (entered.add(server)) {
      enter(server.link());
    }
    show(server.address() + "/" + view);
  }

  /** Clicks a link, and returns the file that the browser saves in an empty folder. */
  Path download(WebElement link, Path folder, String name) {
    driver.executeCdpCommand(
        "Browser.setDownloadBehavior",
        Map.of("behavior", "allow", "downloadPath", folder.toString()));
    link.click();
    Path file = folder.resolve(name);
    await().atMost(PATIENCE).until(() -> Files.exists(file) && Files.size(file) > 0);
    return file;
  }

  /** Clicks a link that opens another tab, waits there until a check passes, and closes the tab. */
  void inTab(WebElement link, ThrowingRunnable check) {
    String first = driver.getWindowHandle();
    link.click();
    await().atMost(PATIENCE).until(() -> driver.getWindowHandles().size() > 1);
    driver.getWindowHandles().stream()
        .filter(tab -> !tab.equals(first))
        .forEach(driver.switchTo()::window);
    await().atMost(PATIENCE).ignoreExceptions().untilAsserted(check);
    driver.close();
    driver.switchTo().window(first);
  }

  /** Clicks a link that opens another tab, waits for a part of its title, and closes the tab. */
  void awaitTab(WebElement link, String title) {
    inTab(link, () -> assertThat(driver.getTitle()).contains(title));
  }

  public WebElement find(String selector) {
    return driver.findElement(By.cssSelector(selector));
  }

  List<WebElement> findAll(String selector) {
    return driver.findElements(By.cssSelector(selector));
  }

  WebElement link(String text) {
    return driver.findElement(By.linkText(text));
  }

  /** Clicks a button as soon as it is enabled. */
  public void press(String label) {
    await(label + " is enabled")
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(
            () -> {
              WebElement button = driver.findElement(By.xpath("//button[.='%s']".formatted(label)));
              button.click();
              return true;
            });
  }

  /** Accepts the page's confirmation dialog. */
  public void confirm() {
    driver.switchTo().alert().accept();
  }

  /** Cancels the page's confirmation dialog, and returns its question. */
  public String dismiss() {
    String question = driver.switchTo().alert().getText();
    driver.switchTo().alert().dismiss();
    return question;
  }

  public void awaitRows(String selector, int count) {
    await()
        .atMost(PATIENCE)
        .ignoreExceptions() // the page may replace elements during the wait
        .untilAsserted(() -> assertThat(texts(selector)).hasSize(count));
  }

  public void awaitTexts(String selector, String... expected) {
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(texts(selector)).containsExactly(expected));
  }

  public void awaitPart(String selector, String part) {
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(find(selector).getText()).contains(part));
  }

  List<String> texts(String selector) {
    return findAll(selector).stream().map(WebElement::getText).toList();
  }

  /** Runs the body of a function in the page, and returns its result as text. */
  String evaluate(String script) {
    return String.valueOf(driver.executeScript(script));
  }

  void setWidth(int pixels) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", pixels, "height", 800, "deviceScaleFactor", 1, "mobile", false));
  }

  /** Whether the first such element lies wholly in the window. */
  boolean isInSight(String selector) {
    return Boolean.TRUE.equals(
        driver.executeScript(
            """
 const box = arguments[0].getBoundingClientRect();
 return box.height > 0 && box.top >= 0 && box.bottom <= innerHeight && box.right <= innerWidth;""",
            find(selector)));
  }

  /** The new messages in the console of the browser. */
  List<LogEntry> console() {
    return driver.manage().logs().get(LogType.BROWSER).getAll();
  }

  @Override
  public void close() {
    driver.quit();
  }
}
