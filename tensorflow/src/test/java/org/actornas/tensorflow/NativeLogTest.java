package org.actornas.tensorflow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NativeLogTest {
  @Test
  void warnings_and_errors_stay() {
    String info =
        """
        WARNING: All log messages before absl::InitializeLog() is called are written to STDERR
        I0000 00:00:1.6 8 pass.cc:401] MLIR V1 optimization pass is not enabled
        """;
    String trouble = "W0000 00:00:1.7 8 a.cc:1] slow\nE0000 00:00:1.8 8 b.cc:2] broken\n";

    assertThat(NativeLog.withoutInfo(info + trouble)).isEqualTo(trouble);
  }
}
