package org.actornas.search.recorder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.checkpoint.CheckpointFolder;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.FileChanges.Content;
import org.actornas.checkpoint.SavedParts;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PolicyFileTest {
  private static final PolicySnapshot POLICY =
      new PolicySnapshot(
          3_000, Map.of("lstm", new float[] {1, -0.0f, Float.MIN_VALUE}, "bias", new float[0]));

  @TempDir Path run;
  private PolicyFile file;

  @BeforeEach
  void begin() {
    file = new PolicyFile(run);
  }

  @Test
  void a_policy_comes_back_bit_for_bit() throws IOException {
    write(POLICY);

    assertThat(file.read()).isEqualTo(POLICY);
  }

  @Test
  void a_damaged_file_of_variables_is_named() throws IOException {
    write(POLICY);
    Path content = onlyContent();
    byte[] bytes = Files.readAllBytes(content);
    bytes[bytes.length / 2] ^= 1;
    Files.write(content, bytes);

    assertThatThrownBy(file::read)
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining(content.toString());
  }

  @Test
  void a_damaged_manifest_is_named_with_the_reason() throws IOException {
    Files.createDirectories(run.resolve("checkpoints"));
    String looksLikeUtf32 = "{\0\0\0\0";
    Map.of(
            "{\"version\": 1, \"pol",
            "it is not JSON",
            looksLikeUtf32,
            "it is not JSON",
            "{\"version\": 2}",
            "it has version 2. This program reads version 1",
            "{\"version\": 1}",
            "it should have a number 'policy_version'")
        .forEach(this::assertDamaged);
  }

  private void assertDamaged(String manifest, String reason) {
    assertThatThrownBy(
            () -> {
              Files.writeString(run.resolve("checkpoints").resolve("policy.json"), manifest);
              file.read();
            })
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining("policy.json is damaged: " + reason);
  }

  private void write(PolicySnapshot policy) throws IOException {
    SavedParts parts =
        new CheckpointFolder(run.resolve("checkpoints"), 1)
            .save(Map.of("policy", Content.of(PolicyFile.bytes(policy))), FileChanges.unfenced());
    file.write(policy.version(), parts.hash("policy"), FileChanges.unfenced());
  }

  private Path onlyContent() throws IOException {
    try (Stream<Path> files = Files.list(run.resolve("checkpoints"))) {
      return files.filter(file -> file.toString().endsWith(".bin")).findFirst().orElseThrow();
    }
  }
}
