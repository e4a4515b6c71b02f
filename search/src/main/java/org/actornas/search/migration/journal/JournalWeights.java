package org.actornas.search.migration.journal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.SavedParts;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.wire.BlockStateRecord;
import org.actornas.protocol.wire.DeltaRecord;
import org.actornas.protocol.wire.PushRecord;
import org.actornas.protocol.wire.StoreStateRecord;
import org.actornas.runs.RunFacts;
import org.actornas.weights.block.StalenessScaling;

/**
 * Reads the shared weights of a search that has a journal:
 *
 * <pre>{@code
 * weights.json      names the parts of the last snapshot; missing if the search never wrote one
 * <sha256>.bin      the values of a block, or a StoreStateRecord
 * weights-<n>.log   the pushes after the first n: 12 bytes, a heading record, then PushRecords
 * }</pre>
 *
 * A record is a 4-byte marker, the payload's length, the CRC32C of length and payload, and the
 * payload. Numbers are little-endian.
 */
public final class JournalWeights {
  private static final int OPENING_BYTES = 12;
  private static final int PREFIX_BYTES = 12;

  private final Path folder;
  private final Map<BlockName, BlockState> blocks = new LinkedHashMap<>();
  private long version;

  private JournalWeights(Path folder) {
    this.folder = folder;
  }

  /**
   * Returns the weights after a number of pushes, or the last snapshot if it is newer.
   *
   * @throws DamagedFileException if the files do not reach this number, or have other blocks
   */
  public static WeightsSnapshot read(
      Path folder, Supernet supernet, StalenessScaling scaling, long pushes) throws IOException {
    JournalWeights weights = new JournalWeights(folder);
    Map<BlockName, BlockSize> sizes = supernet.blocks();
    for (BlockValue value : supernet.initialValues()) {
      BlockSize size = Objects.requireNonNull(sizes.get(value.name()));
      weights.blocks.put(value.name(), BlockState.initial(size, value));
    }
    try {
      weights.readSnapshot(folder.resolve("weights.json"));
      while (weights.version < pushes) {
        weights.readLog(pushes, scaling);
      }
    } catch (JsonProcessingException
        | InvalidProtocolBufferException
        | IllegalArgumentException e) {
      throw new DamagedFileException(
          folder, "its weights do not fit the search: " + e.getMessage(), e);
    }
    return new WeightsSnapshot(
        weights.version,
        weights.blocks.values().stream().map(BlockState::value).toList(),
        Map.of());
  }

  private void readSnapshot(Path manifest) throws IOException {
    if (Files.notExists(manifest)) {
      return;
    }
    JsonNode json = RunFacts.JSON.readTree(Files.readAllBytes(manifest));
    StoreStateRecord state = StoreStateRecord.parseFrom(part(manifest, json.path("state")));
    if (state.getBlocksCount() != blocks.size()) {
      throw new IllegalArgumentException(
          "there are %d blocks, expected %d".formatted(state.getBlocksCount(), blocks.size()));
    }
    for (BlockStateRecord saved : state.getBlocksList()) {
      BlockName name = new BlockName(saved.getName());
      byte[] bytes = part(manifest, json.path("blocks").path(name.text()).path("values"));
      BlockValue value =
          new BlockValue(name, saved.getVersion(), floats(name, ByteBuffer.wrap(bytes)));
      blocks.put(
          name, new BlockState(block(name).size(), value, saved.getTouchedByList(), List.of()));
    }
    version = state.getVersion();
  }

  private static byte[] part(Path manifest, JsonNode hash) throws IOException {
    if (!hash.asText().matches("[0-9a-f]{64}")) {
      throw new DamagedFileException(manifest, "'%s' should be a SHA-256".formatted(hash.asText()));
    }
    return new SavedParts(manifest, Map.of("part", hash.asText())).bytes("part");
  }

  private Path log() {
    return folder.resolve(String.format(Locale.ROOT, "weights-%020d.log", version));
  }

  /** Applies the pushes of one file. Its valid part ends where the next file begins. */
  private void readLog(long pushes, StalenessScaling scaling) throws IOException {
    Path file = log();
    if (Files.notExists(file)) {
      throw new DamagedFileException(file, "it is missing");
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] unusedOpening = in.readNBytes(OPENING_BYTES);
      Optional<byte[]> unusedHeading = record(in);
      do {
        Optional<byte[]> payload = record(in);
        if (payload.isEmpty()) {
          throw new DamagedFileException(
              file,
              "it ends after push %,d, but the finished epochs have %,d"
                  .formatted(version, pushes));
        }
        apply(PushRecord.parseFrom(payload.get()), scaling);
      } while (version < pushes && Files.notExists(log()));
    }
    // the store forgot the earlier versions of its blocks whenever it began a file
    blocks.replaceAll(
        (name, block) -> new BlockState(block.size(), block.value(), block.touchedBy(), List.of()));
  }

  /** Returns the payload of the next record; empty if the record is incomplete or damaged. */
  private static Optional<byte[]> record(InputStream in) throws IOException {
    byte[] prefix = Arrays.copyOf(in.readNBytes(PREFIX_BYTES), PREFIX_BYTES);
    ByteBuffer numbers = ByteBuffer.wrap(prefix).order(ByteOrder.LITTLE_ENDIAN);
    byte[] payload = in.readNBytes(Math.max(0, numbers.getInt(Integer.BYTES)));
    CRC32C checksum = new CRC32C();
    checksum.update(prefix, Integer.BYTES, Integer.BYTES);
    checksum.update(payload);
    return (int) checksum.getValue() == numbers.getInt(2 * Integer.BYTES)
        ? Optional.of(payload)
        : Optional.empty();
  }

  private void apply(PushRecord push, StalenessScaling scaling) {
    if (push.getVersion() != version + 1) {
      throw new IllegalArgumentException(
          "push %d follows push %d".formatted(push.getVersion(), version));
    }
    for (DeltaRecord saved : push.getDeltasList()) {
      BlockName name = new BlockName(saved.getName());
      BlockDelta delta =
          new BlockDelta(
              name, saved.getBaseVersion(), floats(name, saved.getValues().asReadOnlyByteBuffer()));
      blocks.put(name, block(name).take(delta, push.getWorkerId(), scaling).block());
    }
    version++;
  }

  private BlockState block(BlockName name) {
    BlockState block = blocks.get(name);
    if (block == null) {
      throw new IllegalArgumentException("the search has no block " + name);
    }
    return block;
  }

  private float[] floats(BlockName name, ByteBuffer bytes) {
    float[] values = new float[block(name).size().size()];
    if (bytes.remaining() != (long) values.length * Float.BYTES) {
      throw new IllegalArgumentException(
          "block %s has %,d values, expected %,d"
              .formatted(name, bytes.remaining() / Float.BYTES, values.length));
    }
    bytes.order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().get(values);
    return values;
  }
}
