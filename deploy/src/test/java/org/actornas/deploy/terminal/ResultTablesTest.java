package org.actornas.deploy.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.actornas.analysis.evidence.FinalsTable;
import org.junit.jupiter.api.Test;

class ResultTablesTest {
  @Test
  void a_narrow_terminal_leaves_out_the_last_column_of_the_finals() {
    FinalsTable finals =
        new FinalsTable(
            "Chosen.",
            "Caption.",
            List.of("model", "cell"),
            List.of(List.of("4 nodes", "1 0 1 1 0 2 0"), List.of("LSTM", "")),
            List.of());

    assertThat(ResultTables.finals(finals, 22))
        .containsExactly(
            "Chosen.", "", "model    cell", "4 nodes  1 0 1 1 0 2 0", "LSTM", "Caption.");
    assertThat(ResultTables.finals(finals, 21)).contains("model", "4 nodes");
  }
}
