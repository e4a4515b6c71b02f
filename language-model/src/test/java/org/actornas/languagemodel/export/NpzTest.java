package org.actornas.languagemodel.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.zip.ZipInputStream;
import org.actornas.languagemodel.training.model.FloatArray;
import org.actornas.languagemodel.training.model.WeightSet;
import org.junit.jupiter.api.Test;

class NpzTest {
  private static byte[] archive() throws IOException {
    FloatArray vector = new FloatArray(new int[] {1}, new float[] {7});
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Npz.write(new WeightSet(Map.of("vector", vector)), out);
    return out.toByteArray();
  }

  @Test
  void equal_arrays_are_equal_bytes() throws IOException {
    assertThat(archive()).isEqualTo(archive());
  }

  @Test
  void an_array_has_numpy_s_header_on_a_boundary_of_64_bytes() throws IOException {
    byte[] npy;
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive()))) {
      assertThat(zip.getNextEntry()).hasToString("vector.npy");
      npy = zip.readAllBytes();
    }

    assertThat(npy).hasSize(128 + 4);
    assertThat(new String(npy, 0, 128, StandardCharsets.ISO_8859_1))
        .startsWith("\u0093NUMPY\u0001\u0000v\u0000{'descr': '<f4', 'fortran_order': False,")
        .contains("'shape': (1,), }")
        .endsWith(" \n");
    assertThat(Arrays.copyOfRange(npy, 128, 132)).containsExactly(0, 0, 0xe0, 0x40);
  }
}
