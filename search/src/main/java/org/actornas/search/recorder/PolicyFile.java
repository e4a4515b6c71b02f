package org.actornas.search.recorder;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.SavedParts;
import org.actornas.protocol.wire.VariablesRecord;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code checkpoints/policy.json}, which a search writes when it ends. It records the
 * number of policy updates and points to the file that holds the policy's variables.
 */
public final class PolicyFile {
  private static final int FORMAT = 1;
  private static final String VARIABLES = "variables";
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private final Path file;

  @JsonNaming(SnakeCaseStrategy.class)
  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Keys(
      @Nullable Integer version, @Nullable Long policyVersion, @Nullable String variables) {}

  public PolicyFile(Path run) {
    this.file = RunFile.POLICY.in(run);
  }

  /**
   * Writes the file.
   *
   * @param version the number of updates that the policy has applied
   * @param hash the SHA-256 hash of the checkpoint file that holds the variables
   */
  void write(long version, String hash, FileChanges changes) throws IOException {
    String text =
        JSON.writerWithDefaultPrettyPrinter().writeValueAsString(new Keys(FORMAT, version, hash));
    changes.write(file, (text + "\n").getBytes(StandardCharsets.UTF_8));
  }

  public boolean exists() {
    return Files.exists(file);
  }

  /** Deletes the file. Called when the search is resumed. */
  void delete(FileChanges changes) throws IOException {
    changes.delete(file);
  }

  /**
   * Reads the policy, without the state of its steering.
   *
   * @throws DamagedFileException if a file is damaged
   */
  public PolicySnapshot read() throws IOException {
    Stored stored = stored();
    return new PolicySnapshot(stored.version(), variables(stored.parts(), VARIABLES))
        .withSteering(Map.of());
  }

  /** Returns the files that {@link #read} needs. */
  public List<Path> files() throws IOException {
    return stored().parts().files();
  }

  private record Stored(long version, SavedParts parts) {}

  private Stored stored() throws IOException {
    Keys keys;
    try {
      keys = JSON.readValue(Files.readString(file), Keys.class);
    } catch (JsonProcessingException e) {
      throw new DamagedFileException(
          file, "it is not JSON with the right keys: " + e.getOriginalMessage(), e);
    }
    if (keys != null && !Objects.equals(keys.version, FORMAT)) {
      throw new DamagedFileException(
          file, "it has version %s. This program reads version %d".formatted(keys.version, FORMAT));
    }
    if (keys == null
        || keys.policyVersion == null
        || keys.variables == null
        || !keys.variables.matches("[0-9a-f]{64}")) {
      throw new DamagedFileException(
          file, "it should have a number 'policy_version' and a SHA-256 'variables'");
    }
    return new Stored(keys.policyVersion, new SavedParts(file, Map.of(VARIABLES, keys.variables)));
  }

  static byte[] bytes(PolicySnapshot policy) {
    VariablesRecord.Builder record = VariablesRecord.newBuilder();
    policy.variables().forEach((name, values) -> record.putValues(name, bytes(values)));
    return record.build().toByteArray();
  }

  static Map<String, float[]> variables(SavedParts parts, String part) throws IOException {
    Map<String, float[]> variables = new TreeMap<>();
    try {
      VariablesRecord.parseFrom(parts.bytes(part))
          .getValuesMap()
          .forEach((name, values) -> variables.put(name, floats(values)));
    } catch (InvalidProtocolBufferException e) {
      throw new DamagedFileException(parts.manifest(), "its variables can't be read", e);
    }
    return variables;
  }

  static ByteString bytes(float[] values) {
    ByteBuffer bytes =
        ByteBuffer.allocate(values.length * Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    bytes.asFloatBuffer().put(values);
    return ByteString.copyFrom(bytes);
  }

  static float[] floats(ByteString bytes) {
    float[] values = new float[bytes.size() / Float.BYTES];
    bytes.asReadOnlyByteBuffer().order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().get(values);
    return values;
  }
}
