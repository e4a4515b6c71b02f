package org.actornas.programs.supernet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockBytesTest {

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3, 4, 5, 262_143, 262_144, 262_145, 1_000_002})
  void any_bytes_come_back_from_a_state_block(int count) throws IOException {
    byte[] bytes = new byte[count];
    new Random(1).nextBytes(bytes); // among them signalling NaNs
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    ByteBuffer out = ByteBuffer.allocate(count);

    float[] block =
        BlockBytes.read(
            count, true, piece -> in.readFully(piece.array(), piece.arrayOffset(), piece.limit()));
    BlockBytes.write(block, true, out::put);

    assertThat(BlockBytes.size(block, true)).isEqualTo(count);
    assertThat(out.array()).isEqualTo(bytes);
  }
}
