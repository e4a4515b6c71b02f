package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsWithoutEffectTest {
  @TempDir private Path folder;

  @Test
  void train_accepts_workers_and_strategy_with_a_note() throws IOException {
    Ended ended =
        SmallSearch.nas(
            folder, "train", "--quiet", "--architecture=1 0 3", "--workers=2", "--strategy=enas");

    assertThat(ended.code()).as(ended.err()).isZero();
    assertThat(ended.err()).contains("--workers has no effect", "--strategy has no effect");
  }
}
