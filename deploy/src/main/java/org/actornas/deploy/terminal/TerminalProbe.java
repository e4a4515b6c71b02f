package org.actornas.deploy.terminal;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.actornas.search.text.Style;

/**
 * Finds out whether standard output is a terminal, and what the terminal can show.
 *
 * @param environment the environment variables of the process, such as TERM, COLUMNS and NO_COLOR
 * @param terminal whether standard output is a terminal
 * @param charset the encoding of standard output
 */
public record TerminalProbe(Map<String, String> environment, boolean terminal, Charset charset) {
  /**
   * The system property that says whether standard output is a terminal. The start script sets it,
   * because Java can't detect this.
   */
  private static final String STDOUT_IS_TERMINAL = "nas.stdout.terminal";

  private static final int DEFAULT_WIDTH = 80;
  private static final int INDENT = 2;

  public static TerminalProbe ofThisProcess() {
    boolean terminal = Boolean.getBoolean(STDOUT_IS_TERMINAL);
    String encoding = System.getProperty("sun.jnu.encoding", "US-ASCII");
    return new TerminalProbe(System.getenv(), terminal, Charset.forName(encoding));
  }

  /** Whether standard error goes to the same place as standard output. The start script says so. */
  public static boolean mergesStreams() {
    return Boolean.getBoolean("nas.stderr.merged");
  }

  /** Returns whether the terminal supports redrawing in place. */
  public boolean live() {
    return terminal && !"dumb".equals(environment.get("TERM"));
  }

  /** Returns the capabilities of the terminal. NO_COLOR is explained at no-color.org. */
  public Style style() {
    boolean colour = live() && environment.getOrDefault("NO_COLOR", "").isEmpty();
    return new Style(width(), colour, charset.equals(StandardCharsets.UTF_8));
  }

  /** Returns the style of a result. In a file or a pipe, it does not depend on the environment. */
  public Style resultStyle() {
    return live() ? style() : Style.PLAIN;
  }

  /** Wraps sentences at word boundaries if standard output is a terminal. */
  public List<String> wrapped(List<String> sentences) {
    if (!terminal) {
      return sentences;
    }
    int width = width();
    return sentences.stream()
        .flatMap(sentence -> WordWrap.lines(sentence, width, INDENT).stream())
        .toList();
  }

  /** Returns COLUMNS if it is set, or else the terminal's current width. */
  public int width() {
    int configured = columns(environment.getOrDefault("COLUMNS", ""));
    if (configured > 0) {
      return configured;
    }
    int measured = live() ? measure() : 0;
    return measured > 0 ? measured : DEFAULT_WIDTH;
  }

  /** Runs {@code stty size}, which prints rows and columns. Returns 0 if that fails. */
  private static int measure() {
    try {
      Process stty =
          new ProcessBuilder("stty", "size")
              .redirectInput(new File("/dev/tty"))
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      if (!stty.waitFor(1, TimeUnit.SECONDS)) {
        stty.destroy();
        return 0;
      }
      String answer = new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      return columns(answer.substring(answer.indexOf(' ') + 1).strip());
    } catch (IOException e) {
      return 0;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 0;
    }
  }

  private static int columns(String text) {
    return text.matches("[1-9]\\d{0,4}") ? Integer.parseInt(text) : 0;
  }
}
