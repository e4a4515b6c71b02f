package org.actornas.languagemodel.export;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import org.actornas.languagemodel.training.model.FloatArray;
import org.actornas.languagemodel.training.model.WeightSet;

/**
 * Writes the safetensors format: the length of a JSON header, the header, and the arrays in
 * row-major order. All numbers are little-endian.
 */
final class Safetensors {
  private Safetensors() {}

  /** Writes the weights, and vectors of integers. Leaves the stream open. */
  static void write(WeightSet arrays, Map<String, int[]> integers, OutputStream out)
      throws IOException {
    byte[] header = header(arrays, integers).getBytes(StandardCharsets.US_ASCII);
    out.write(
        ByteBuffer.allocate(Long.BYTES)
            .order(ByteOrder.LITTLE_ENDIAN)
            .putLong(header.length)
            .array());
    out.write(header);
    for (FloatArray array : arrays.arrays().values()) {
      ByteBuffer bytes =
          ByteBuffer.allocate(Math.multiplyExact(array.values().length, Float.BYTES));
      bytes.order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().put(array.values());
      out.write(bytes.array());
    }
    for (int[] vector : integers.values()) {
      ByteBuffer bytes = ByteBuffer.allocate(vector.length * Integer.BYTES);
      bytes.order(ByteOrder.LITTLE_ENDIAN).asIntBuffer().put(vector);
      out.write(bytes.array());
    }
  }

  private static String header(WeightSet arrays, Map<String, int[]> integers) {
    ObjectNode header = JsonNodeFactory.instance.objectNode();
    header.putObject("__metadata__").put("format", "pt");
    long start = 0;
    for (Map.Entry<String, FloatArray> entry : arrays.arrays().entrySet()) {
      start = describe(header.putObject(entry.getKey()), "F32", start, entry.getValue().shape());
    }
    for (Map.Entry<String, int[]> entry : integers.entrySet()) {
      start = describe(header.putObject(entry.getKey()), "I32", start, entry.getValue().length);
    }
    String text = header.toString();
    // readers map the arrays into memory, so the arrays must be aligned
    return text + " ".repeat(Math.floorMod(-text.length(), Long.BYTES));
  }

  /** Describes an array whose numbers have four bytes. Returns the offset of its end. */
  private static long describe(ObjectNode tensor, String type, long start, int... shape) {
    long end = start + FloatArray.size(shape) * Float.BYTES;
    Arrays.stream(shape).forEach(tensor.put("dtype", type).putArray("shape")::add);
    tensor.putArray("data_offsets").add(start).add(end);
    return end;
  }
}
