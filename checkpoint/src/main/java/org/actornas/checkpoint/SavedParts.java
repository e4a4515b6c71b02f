package org.actornas.checkpoint;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The parts of one checkpoint. Each is checked against its SHA-256 when it is read. */
public final class SavedParts {
  private static final int CHUNK = 1 << 18;

  private final Path manifest;
  private final int format;
  private final Map<String, String> hashes;

  /**
   * @param manifest the file that names the parts. The parts are in the same folder
   * @param format the format version that this file states
   * @param hashes the SHA-256 of each part, by the name of the part
   */
  public SavedParts(Path manifest, int format, Map<String, String> hashes) {
    this.format = format;
    this.manifest = manifest;
    this.hashes = Map.copyOf(hashes);
  }

  /** Parts that a file without a format version names. */
  public SavedParts(Path manifest, Map<String, String> hashes) {
    this(manifest, 0, hashes);
  }

  /** The file that names the parts. */
  public Path manifest() {
    return manifest;
  }

  public int format() {
    return format;
  }

  public boolean has(String name) {
    return hashes.containsKey(name);
  }

  /** The SHA-256 of a part. */
  public String hash(String name) throws DamagedFileException {
    String hash = hashes.get(name);
    if (hash == null) {
      throw new DamagedFileException(manifest, "it names no part '%s'".formatted(name));
    }
    return hash;
  }

  /** The manifest and the files of all parts. */
  public List<Path> files() {
    return Stream.concat(
            Stream.of(manifest),
            hashes.values().stream()
                .map(hash -> manifest.resolveSibling(hash + CheckpointFolder.PART_SUFFIX)))
        .toList();
  }

  /** Reads a part as bytes. */
  public byte[] bytes(String name) throws IOException {
    try (InputStream in = Channels.newInputStream(open(name))) {
      byte[] content = in.readAllBytes();
      require(name, Sha256.of(content), content.length);
      return content;
    }
  }

  /** Reads a part that is JSON. */
  public <T> T json(String name, JsonMapper mapper, Class<T> type) throws IOException {
    try {
      T value = mapper.readValue(new String(bytes(name), StandardCharsets.UTF_8), type);
      if (value == null) {
        throw new DamagedFileException(manifest, "its part '%s' is null".formatted(name));
      }
      return value;
    } catch (JsonProcessingException e) {
      throw new DamagedFileException(
          manifest, "its part '%s' is wrong: %s".formatted(name, e.getOriginalMessage()), e);
    }
  }

  /** Reads a part that contains one array of floats. */
  public float[] floats(String name) throws IOException {
    try (FileChannel file = open(name)) {
      return read(name, file, List.of(Math.toIntExact(file.size() / Float.BYTES))).get(0);
    }
  }

  /**
   * Reads a part that contains several arrays of floats.
   *
   * @param lengths the length of each array, in order
   */
  public List<float[]> floats(String name, List<Integer> lengths) throws IOException {
    try (FileChannel file = open(name)) {
      return read(name, file, lengths);
    }
  }

  /**
   * Reads several float-array parts in parallel.
   *
   * @param lengths the lengths of the arrays, by the name of their part
   * @return the arrays of all parts, in the order of the map
   */
  public List<float[]> floats(Map<String, List<Integer>> lengths) throws IOException {
    try {
      return List.copyOf(lengths.entrySet()).parallelStream()
          .flatMap(
              part -> {
                try {
                  return floats(part.getKey(), part.getValue()).stream();
                } catch (IOException e) {
                  throw new UncheckedIOException(e);
                }
              })
          .toList();
    } catch (UncheckedIOException e) {
      throw Objects.requireNonNull(e.getCause());
    }
  }

  private List<float[]> read(String name, FileChannel file, List<Integer> lengths)
      throws IOException {
    long expected = lengths.stream().mapToLong(length -> (long) length * Float.BYTES).sum();
    if (file.size() != expected || lengths.stream().anyMatch(length -> length < 0)) {
      throw new DamagedFileException(
          file(name), "its %,d bytes should be %,d".formatted(file.size(), expected));
    }
    DigestInputStream in = new DigestInputStream(Channels.newInputStream(file), Sha256.digest());
    List<float[]> arrays = new ArrayList<>();
    byte[] chunk = new byte[CHUNK];
    for (int length : lengths) {
      arrays.add(next(in, length, chunk));
    }
    require(name, Sha256.text(in.getMessageDigest()), expected);
    return arrays;
  }

  private static float[] next(InputStream in, int length, byte[] chunk) throws IOException {
    float[] values = new float[length];
    for (int at = 0; at < length; ) {
      int count = Math.min(chunk.length / Float.BYTES, length - at);
      // if the file has become shorter in the meantime, the check of the SHA-256 fails later
      var _ = in.readNBytes(chunk, 0, count * Float.BYTES);
      ByteBuffer.wrap(chunk).order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().get(values, at, count);
      at += count;
    }
    return values;
  }

  private FileChannel open(String name) throws IOException {
    try {
      return FileChannel.open(file(name));
    } catch (NoSuchFileException e) {
      throw new DamagedFileException(file(name), "it is missing", e);
    }
  }

  private Path file(String name) throws DamagedFileException {
    return manifest.resolveSibling(hash(name) + CheckpointFolder.PART_SUFFIX);
  }

  private void require(String name, String found, long length) throws DamagedFileException {
    if (!found.equals(hash(name))) {
      throw new DamagedFileException(
          file(name),
          "its %,d bytes have SHA-256 %s, which should be its name".formatted(length, found));
    }
  }
}
