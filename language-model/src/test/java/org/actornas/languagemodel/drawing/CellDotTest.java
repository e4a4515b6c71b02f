package org.actornas.languagemodel.drawing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.protocol.architecture.Architecture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CellDotTest {
  private static final Path GRAPHVIZ = Path.of("/usr/bin/dot");

  static Stream<RecurrentCell> cells() {
    return Stream.of(1, 5, 12).flatMap(nodes -> RandomCells.of(nodes, 1, nodes).stream());
  }

  @Test
  void the_graph_has_all_nodes_and_edges() {
    String dot = CellDot.draw(RecurrentCell.of(0, 0, 1, 0, 2, 1, 3));

    assertThat(dot.lines().map(String::strip))
        .startsWith("digraph cell {")
        .anyMatch(line -> line.contains("label=\"0 0 1 0 2 1 3\""))
        .contains(
            "n0 [label=\"0  tanh\", fillcolor=\"#97c8ee\", color=\"#0072b2\"];",
            "n3 [label=\"3  sigmoid\", fillcolor=\"#6cbb9f\", color=\"#00795a\"];",
            "mean [label=\"mean of 2 leaves\", style=rounded];")
        .endsWith(
            "x -> n0;",
            "h_previous -> n0;",
            "n0 -> n1;",
            "n0 -> n2;",
            "n1 -> n3;",
            "n2 -> mean [style=dashed];",
            "n3 -> mean [style=dashed];",
            "mean -> h;",
            "}");
  }

  @Test
  void all_nodes_except_the_first_lead_to_the_mean_if_that_is_the_output() {
    String dot =
        CellDot.draw(new RecurrentCell(Architecture.of(0, 0, 1, 0, 2, 1, 3), CellOutput.ALL));

    assertThat(dot.lines().map(String::strip))
        .contains(
            "mean [label=\"mean of nodes 1 to 3\", style=rounded];",
            "n1 -> mean [style=dashed];",
            "n2 -> mean [style=dashed];",
            "n3 -> mean [style=dashed];")
        .doesNotContain("n0 -> mean [style=dashed];");
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("cells")
  void graphviz_can_draw_the_graph(RecurrentCell cell, @TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("cell.dot"), CellDot.draw(cell));
    Path said = directory.resolve("said.txt");
    assumeTrue(Files.isExecutable(GRAPHVIZ), "Graphviz is not installed");

    Process dot =
        new ProcessBuilder(GRAPHVIZ.toString(), "-Tplain", file.toString())
            .redirectErrorStream(true)
            .redirectOutput(said.toFile())
            .start();

    assertThat(dot.waitFor(30, TimeUnit.SECONDS)).isTrue();
    assertThat(dot.exitValue()).isZero();
    // The graph's nodes are the N cell nodes, x, h_previous, mean and h. It has N-1 inner edges,
    // two input edges, one edge per leaf and one output edge.
    assertThat(Files.readString(said)).doesNotContain("Warning", "Error");
    assertThat(Files.readAllLines(said))
        .filteredOn(line -> line.startsWith("node "))
        .hasSize(cell.nodes() + 4);
    assertThat(Files.readAllLines(said))
        .filteredOn(line -> line.startsWith("edge "))
        .hasSize(cell.nodes() + 2 + cell.leaves().length);
  }
}
