package org.actornas.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SavedPartsTest {
  @TempDir private Path folder;

  private SavedParts saved(byte[] content) throws IOException {
    String hash = Sha256.of(out -> out.write(content));
    Files.write(folder.resolve(hash + CheckpointFolder.PART_SUFFIX), content);
    return new SavedParts(folder.resolve("manifest"), Map.of("part", hash, "lost", "0"));
  }

  @Test
  void a_part_of_floats_is_read_whole_but_not_with_another_length() throws IOException {
    SavedParts parts = saved(new byte[8]);

    assertThat(parts.floats("part")).containsExactly(0, 0);
    assertThatThrownBy(() -> parts.floats("part", List.of(3)))
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining("8 bytes should be 12");
    assertThatThrownBy(() -> parts.floats(Map.of("lost", List.of(1))))
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining("it is missing");
  }

  @ParameterizedTest
  @CsvSource({"null, is null", "'[1', is wrong"})
  void a_part_without_its_json_is_damaged(String content, String problem) throws IOException {
    SavedParts parts = saved(content.getBytes(StandardCharsets.UTF_8));

    assertThatThrownBy(() -> parts.json("part", new JsonMapper(), int[].class))
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining("its part 'part' " + problem);
  }
}
