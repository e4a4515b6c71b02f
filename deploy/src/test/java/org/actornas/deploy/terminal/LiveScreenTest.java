package org.actornas.deploy.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.actornas.search.text.Style;
import org.junit.jupiter.api.Test;

class LiveScreenTest {
  @Test
  void rows_that_follow_lines_of_the_log_have_a_heading() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Terminal terminal = new Terminal(new PrintStream(out, false, StandardCharsets.UTF_8));
    try (LiveScreen screen = new LiveScreen(terminal, Style.PLAIN, () -> 100)) {
      screen.log("begun");
      screen.epochFinished(ExampleProgress.middle(1));
      screen.epochFinished(ExampleProgress.middle(2));
      screen.log("trouble");
      screen.epochFinished(ExampleProgress.middle(3));
    }

    assertThat(
            out.toString(StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.replaceAll("\\033\\[\\d*[A-Z]", "").strip())
                .map(line -> line.contains("mean ppl") ? "heading" : line.split(" ")[0])
                .filter(word -> word.matches("heading|begun|trouble|\\d/15")))
        .containsExactly("begun", "heading", "1/15", "2/15", "trouble", "heading", "3/15");
  }
}
