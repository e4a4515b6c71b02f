package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SampleLimitsTest {
  @ParameterizedTest
  @CsvSource({
    "search.final-samples, 100000",
    "search.shared-minibatches, 1000000",
    "memory-buffer.samples-per-epoch, 1000000",
    "memory-buffer.replacements-per-epoch, 1000000",
    "memory-buffer.reconstruct-samples, 10000"
  })
  void only_a_stored_run_may_exceed_a_limit(String key, int most, @TempDir Path folder)
      throws IOException, InvalidConfigException {
    String text = "nas.memory-buffer.capacity = 2000000\nnas.%s = %d";
    Path at = Files.writeString(folder.resolve("at.conf"), text.formatted(key, most));
    Path above = Files.writeString(folder.resolve("above.conf"), text.formatted(key, most + 1));

    assertThat(new ConfigSources().file(at).resolve().settings().values())
        .containsEntry("nas." + key, Integer.toString(most));
    assertThatThrownBy(() -> new ConfigSources().file(above).resolve())
        .hasMessageContainingAll(key, "above.conf:2", "expected at most " + most);
    assertThat(new ConfigSources().run(above).resolve().settings().values())
        .containsEntry("nas." + key, Integer.toString(most + 1));
  }
}
