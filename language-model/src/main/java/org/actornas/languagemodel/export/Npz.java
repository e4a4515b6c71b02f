package org.actornas.languagemodel.export;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.languagemodel.training.model.FloatArray;
import org.actornas.languagemodel.training.model.WeightSet;

/**
 * Writes and reads NumPy's archive of named arrays: an uncompressed zip with a file {@code
 * <name>.npy} for each array. The output is deterministic.
 */
final class Npz {
  private static final byte[] MAGIC = {(byte) 0x93, 'N', 'U', 'M', 'P', 'Y', 1, 0};
  private static final int ALIGNMENT = 64;
  private static final Pattern HEADER =
      Pattern.compile("'<f4', 'fortran_order': False, 'shape': \\((.*)\\)");
  // A fixed timestamp for all entries keeps the output deterministic.
  private static final LocalDateTime TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

  private Npz() {}

  /** Writes an archive. Leaves the stream open. */
  static void write(WeightSet arrays, OutputStream out) throws IOException {
    ZipOutputStream zip = new ZipOutputStream(out);
    zip.setMethod(ZipOutputStream.STORED);
    for (Map.Entry<String, FloatArray> entry : arrays.arrays().entrySet()) {
      byte[] bytes = npy(entry.getValue());
      CRC32 crc = new CRC32();
      crc.update(bytes);
      ZipEntry file = new ZipEntry(entry.getKey() + ".npy");
      file.setTimeLocal(TIME);
      file.setSize(bytes.length);
      file.setCrc(crc.getValue());
      zip.putNextEntry(file);
      zip.write(bytes);
      zip.closeEntry();
    }
    zip.finish();
    zip.flush();
  }

  /**
   * Reads an archive that {@link #write} has written.
   *
   * @throws DamagedFileException if it is no such archive
   */
  static WeightSet read(Path file) throws IOException {
    Map<String, FloatArray> arrays = new LinkedHashMap<>();
    try (ZipInputStream zip =
        new ZipInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        arrays.put(entry.getName().replaceFirst("\\.npy$", ""), array(zip.readAllBytes()));
      }
    } catch (ZipException
        | EOFException
        | IllegalArgumentException
        | IndexOutOfBoundsException
        | ArithmeticException e) {
      throw new DamagedFileException(
          file, "it is incomplete, or has arrays that nas did not write", e);
    }
    return new WeightSet(arrays);
  }

  private static FloatArray array(byte[] npy) {
    ByteBuffer bytes = ByteBuffer.wrap(npy).order(ByteOrder.LITTLE_ENDIAN);
    int start = MAGIC.length + Short.BYTES + bytes.getShort(MAGIC.length);
    Matcher header = HEADER.matcher(new String(npy, 0, start, StandardCharsets.ISO_8859_1));
    if (!header.find()) {
      throw new IllegalArgumentException("the array is not float32 in row-major order");
    }
    float[] values = new float[(npy.length - start) / Float.BYTES];
    bytes.position(start).asFloatBuffer().get(values);
    return new FloatArray(
        Arrays.stream(header.group(1).split(", ?")).mapToInt(Integer::parseInt).toArray(), values);
  }

  /** One array in NumPy's format 1.0: little-endian float32 in row-major order. */
  private static byte[] npy(FloatArray array) {
    String shape =
        Arrays.stream(array.shape()).mapToObj(Integer::toString).collect(Collectors.joining(", "));
    String header =
        "{'descr': '<f4', 'fortran_order': False, 'shape': (%s%s), }"
            .formatted(shape, array.shape().length == 1 ? "," : "");
    int unpadded = MAGIC.length + Short.BYTES + header.length() + 1;
    int start = (unpadded + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    ByteBuffer bytes =
        ByteBuffer.allocate(Math.addExact(start, Math.multiplyExact(array.values().length, 4)))
            .order(ByteOrder.LITTLE_ENDIAN);
    bytes.put(MAGIC);
    bytes.putShort((short) (start - MAGIC.length - Short.BYTES));
    bytes.put(header.getBytes(StandardCharsets.US_ASCII));
    while (bytes.position() < start - 1) {
      bytes.put((byte) ' ');
    }
    bytes.put((byte) '\n');
    bytes.asFloatBuffer().put(array.values());
    return bytes.array();
  }
}
