package org.actornas.languagemodel.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.junit.jupiter.api.Test;

class WeightsShapeTest {
  private static final WeightsShape TIED = new WeightsShape(2_000, 64, 64, 12, NodeForm.HIGHWAY);

  @Test
  void an_edge_is_named_by_the_node_read_and_its_reader() {
    assertThat(CellBlocks.edge(3, 11)).isEqualTo(new BlockName("edge-3-11"));
  }

  @Test
  void edges_are_numbered_without_gaps() {
    List<BlockName> edges = new WeightsShape(2, 1, 1, 64, NodeForm.PLAIN).edges();
    int next = 0;
    for (int to = 1; to < 64; to++) {
      for (int from = 0; from < to; from++) {
        assertThat(edges.get(next)).isEqualTo(CellBlocks.edge(from, to));
        assertThat(CellBlocks.edgeId(from, to)).isEqualTo(next++);
      }
    }
    assertThat(edges).hasSize(next);
  }

  @Test
  void twelve_nodes_have_five_common_blocks_and_66_edges() {
    List<BlockName> names = List.copyOf(TIED.blocks().keySet());

    assertThat(names).hasSize(5 + 66);
    assertThat(names.subList(0, 5))
        .containsExactly(
            CellBlocks.EMBEDDING,
            CellBlocks.SOFTMAX_BIAS,
            CellBlocks.INPUT,
            CellBlocks.INPUT_BIAS,
            CellBlocks.RECURRENT);
    for (int to = 1; to < 12; to++) {
      for (int from = 0; from < to; from++) {
        assertThat(names.get(5 + CellBlocks.edgeId(from, to))).isEqualTo(CellBlocks.edge(from, to));
      }
    }
  }

  @Test
  void highway_blocks_have_2h_columns() {
    assertThat(TIED.blocks())
        .containsEntry(CellBlocks.EMBEDDING, new BlockSize(2_000, 64))
        .containsEntry(CellBlocks.SOFTMAX_BIAS, new BlockSize(1, 2_000))
        .containsEntry(CellBlocks.INPUT, new BlockSize(64, 128))
        .containsEntry(CellBlocks.INPUT_BIAS, new BlockSize(1, 128))
        .containsEntry(CellBlocks.RECURRENT, new BlockSize(64, 128))
        .containsEntry(CellBlocks.edge(0, 11), new BlockSize(64, 128));
  }

  @Test
  void plain_blocks_have_h_columns() {
    assertThat(new WeightsShape(100, 8, 8, 2, NodeForm.PLAIN).blocks())
        .containsEntry(CellBlocks.INPUT, new BlockSize(8, 8))
        .containsEntry(CellBlocks.INPUT_BIAS, new BlockSize(1, 8))
        .containsEntry(CellBlocks.RECURRENT, new BlockSize(8, 8))
        .containsEntry(CellBlocks.edge(0, 1), new BlockSize(8, 8));
  }

  @Test
  void an_embedding_of_another_size_than_h_has_a_decoder() {
    WeightsShape untied = new WeightsShape(100, 16, 8, 1, NodeForm.HIGHWAY);

    assertThat(untied.tied()).isFalse();
    assertThat(untied.blocks())
        .containsEntry(CellBlocks.EMBEDDING, new BlockSize(100, 16))
        .containsEntry(CellBlocks.DECODER, new BlockSize(100, 8))
        .containsEntry(CellBlocks.INPUT, new BlockSize(16, 16));
    assertThat(TIED.tied()).isTrue();
    assertThat(TIED.blocks()).doesNotContainKey(CellBlocks.DECODER);
  }

  @Test
  void one_cell_touches_the_common_blocks_and_one_edge_a_node() {
    WeightsShape shape = new WeightsShape(100, 8, 8, 4, NodeForm.HIGHWAY);

    assertThat(shape.touchedBy(List.of(RecurrentCell.of(0, 0, 0, 1, 0, 0, 0))))
        .containsExactly(
            CellBlocks.EMBEDDING,
            CellBlocks.SOFTMAX_BIAS,
            CellBlocks.INPUT,
            CellBlocks.INPUT_BIAS,
            CellBlocks.RECURRENT,
            CellBlocks.edge(0, 1),
            CellBlocks.edge(1, 2),
            CellBlocks.edge(0, 3));
  }

  @Test
  void several_cells_touch_each_block_of_any_of_them_once() {
    WeightsShape shape = new WeightsShape(100, 8, 8, 3, NodeForm.HIGHWAY);

    assertThat(
            shape.touchedBy(
                List.of(RecurrentCell.of(0, 0, 0, 1, 0), RecurrentCell.of(1, 0, 1, 0, 1))))
        .endsWith(CellBlocks.edge(0, 1), CellBlocks.edge(0, 2), CellBlocks.edge(1, 2))
        .doesNotHaveDuplicates();
  }

  @Test
  void a_cell_of_another_size_is_rejected() {
    assertThatThrownBy(() -> TIED.touchedBy(List.of(RecurrentCell.of(0, 0, 0))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("a cell of 2 nodes does not fit weights for 12");
  }

  @Test
  void a_size_of_zero_is_rejected() {
    assertThatThrownBy(() -> new WeightsShape(1, 8, 8, 12, NodeForm.HIGHWAY))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("not a shape: V=1 E=8 H=8 N=12");
    assertThatThrownBy(() -> new WeightsShape(100, 0, 8, 12, NodeForm.HIGHWAY))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void a_block_larger_than_an_array_is_rejected_by_name() {
    assertThatThrownBy(() -> new WeightsShape(40_000, 65_536, 65_536, 2, NodeForm.HIGHWAY))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("block embedding [V, E] would have 40000 x 65536 values, more than 2147483639");
    assertThat(WeightsShape.tooLarge(40_000, 1, 65_536, NodeForm.PLAIN).orElseThrow())
        .startsWith("block decoder [V, H]");
    assertThat(WeightsShape.tooLarge(2, 65_536, 20_000, NodeForm.HIGHWAY).orElseThrow())
        .startsWith("block input [E, C]");
    assertThat(WeightsShape.tooLarge(2, 1, 40_000, NodeForm.HIGHWAY).orElseThrow())
        .startsWith("block recurrent [H, C]");
    assertThat(WeightsShape.tooLarge(2, 1, 40_000, NodeForm.PLAIN)).isEmpty();
  }
}
