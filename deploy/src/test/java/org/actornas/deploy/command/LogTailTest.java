package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.actornas.search.logging.RecordedLog;
import org.junit.jupiter.api.Test;

class LogTailTest {
  private static List<RecordedLog.Line> lines(int... seconds) {
    return Arrays.stream(seconds)
        .mapToObj(
            second ->
                new RecordedLog.Line(Instant.ofEpochSecond(second), new TextNode("line " + second)))
        .toList();
  }

  @Test
  void a_line_that_arrives_a_little_late_is_shown_in_its_place() {
    LogTail tail = new LogTail(lines(100), 2);

    assertThat(tail.next(lines(100, 103))).isEmpty();
    assertThat(tail.next(lines(100, 102, 103))).isEmpty();
    assertThat(tail.next(lines(100, 102, 103))).isEqualTo(lines(102, 103));
  }

  @Test
  void the_lines_of_an_outage_are_read_although_newer_ones_came_first() {
    LogTail tail = new LogTail(lines(100), 0);
    tail.missed();

    assertThat(tail.next(lines(500))).isEqualTo(lines(500));
    assertThat(tail.since()).isBefore(Instant.ofEpochSecond(100));
  }

  @Test
  void a_line_that_is_older_than_those_shown_still_appears_once() {
    LogTail tail = new LogTail(lines(100), 0);

    assertThat(tail.since()).isBefore(Instant.ofEpochSecond(90));
    assertThat(tail.next(lines(90, 100))).isEqualTo(lines(90));
    assertThat(tail.next(lines(90, 100))).isEmpty();
  }
}
