package org.actornas.runs.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.checkpoint.DamagedFileException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrowingLinesTest {
  @TempDir private Path folder;
  private final List<String> parsed = new ArrayList<>();
  private Path file;
  private GrowingLines<Integer> lines;

  @BeforeEach
  void open() {
    file = folder.resolve("lines");
    lines =
        new GrowingLines<>(
            file,
            line -> {
              parsed.add(line);
              return Integer.valueOf(line);
            });
  }

  private void append(String text) throws IOException {
    Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  @Test
  void each_line_is_parsed_once_when_it_is_whole() throws IOException {
    append("1\n2\n3");
    assertThat(lines.read()).containsExactly(1, 2);
    append("4\n5\n");
    assertThat(lines.read()).containsExactly(1, 2, 34, 5);
    assertThat(lines.read()).hasSize(4);

    assertThat(parsed).containsExactly("1", "2", "34", "5");
  }

  @Test
  void a_file_that_was_cut_is_read_again() throws IOException {
    append("1\n2\n3\n");
    assertThat(lines.read()).hasSize(3);
    Files.writeString(file, "1\n7\n8\n9\n"); // truncated to one line, then extended

    assertThat(lines.read()).containsExactly(1, 7, 8, 9);
  }

  @Test
  void a_long_file_is_read_in_parts() throws IOException {
    int many = 3_000_000;
    append(String.join("\n", IntStream.range(0, many).mapToObj(i -> "0000000").toList()) + "\n");

    assertThat(lines.read()).hasSize(many);
  }

  @Test
  void a_damaged_line_is_named_each_time() throws IOException {
    append("1\nx\n");

    for (int again = 0; again < 2; again++) {
      assertThatThrownBy(() -> lines.read())
          .isInstanceOf(DamagedFileException.class)
          .hasMessageContaining("line 2");
    }
  }
}
