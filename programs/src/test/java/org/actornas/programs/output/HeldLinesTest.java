package org.actornas.programs.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeldLinesTest {
  @Test
  void nothing_is_read_after_a_function_has_raised_an_exception() {
    List<String> read = new ArrayList<>();
    HeldLines lines = new HeldLines(read::add);

    List.of("loss 1", "\0nas:raise", "loss 2").forEach(lines);

    assertThat(lines.hasRaised()).isTrue();
    assertThat(read).containsExactly("loss 1");
  }

  @Test
  void control_lines_choose_what_is_read_and_are_not_saved(@TempDir Path folder)
      throws IOException {
    byte[] bytes =
        "\0nas:load\na\n\0nas:hold\né\0\0nas:read\nc\n\0nas:release\n\0nas:x\n\0na".getBytes(UTF_8);
    for (int cut = 1; cut < bytes.length; cut++) {
      List<String> read = new ArrayList<>();
      Path file = folder.resolve(cut + ".txt");
      var parts =
          new SequenceInputStream(
              new ByteArrayInputStream(bytes, 0, cut),
              new ByteArrayInputStream(bytes, cut, bytes.length));

      new ProgramOutput(parts, new OutputFile(file, 1000), new HeldLines(read::add)).run();

      assertThat(read).containsExactly("c", "é\0", "\0nas:x", "\0na");
      assertThat(Files.readString(file)).isEqualTo("a\né\0c\n\0nas:x\n\0na");
    }
  }

  @Test
  void only_the_end_of_a_long_output_is_held() {
    List<String> read = new ArrayList<>();

    List.of("\0nas:hold", "x".repeat(4 << 20), "end", "\0nas:release")
        .forEach(new HeldLines(read::add));

    assertThat(read).containsExactly("end");
  }
}
