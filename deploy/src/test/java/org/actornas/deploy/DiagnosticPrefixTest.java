package org.actornas.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.junit.jupiter.api.Test;

class DiagnosticPrefixTest {
  private static final Pattern PREFIX =
      Pattern.compile("(\"|%n|\\\\n) *(note|warning):", Pattern.CASE_INSENSITIVE);

  @Test
  void only_the_renderer_knows_the_prefix_of_a_note_or_a_warning() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path module : Disk.list(Path.of(".."))) {
      Path sources = module.resolve("src/main/java");
      try (Stream<Path> files = Files.isDirectory(sources) ? Files.walk(sources) : Stream.empty()) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (PREFIX.matcher(Files.readString(file)).find()) {
            found.add(file.getFileName().toString());
          }
        }
      }
    }

    assertThat(found).containsExactly("Diagnostic.java");
  }
}
