package org.actornas.search.recorder;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.actornas.checkpoint.CheckpointFolder;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.Extent;
import org.actornas.checkpoint.FileChanges.Content;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.SavedParts;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.controller.finals.FinalStage;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.OptimizerState;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.FailureCause;
import org.actornas.protocol.work.Outcome;
import org.actornas.search.migration.SlicedShrink;
import org.actornas.search.migration.StoredIdentity;
import org.actornas.search.migration.StoredState;
import org.actornas.strategies.proposal.PolicySnapshot;

/**
 * Writes and reads the parts of a checkpoint. {@code state} is JSON and contains everything except
 * the policy's variables and the weight values. {@code policy} contains the variables of the
 * policy. {@code weights} contains the blocks of the shared weights one after another (float32,
 * little-endian, row-major). Large models spill over into {@code weights-2} and so on, so that
 * several threads can read them. Once a round has been merged, {@code optimizer} is the JSON of the
 * outer optimizer, and {@code momentum} has its blocks in the form of {@code weights}.
 */
public final class SavedSearchFormat {
  /** The version of the format. {@link StoredState} lifts the earlier ones. */
  private static final int VERSION = 16;

  static final String POLICY = "policy";
  private static final String STATE = "state";
  private static final String WEIGHTS = "weights";
  private static final String OPTIMIZER = "optimizer";
  private static final String MOMENTUM = "momentum";

  /** The approximate number of weights in one part. That many weights take up 64 MiB. */
  private static final int PART_SIZE = 1 << 24;

  static final JsonMapper JSON =
      JsonMapper.builder()
          .addModule(new Jdk8Module())
          .addModule(
              new SimpleModule()
                  .addSerializer(float[].class, new FloatsToBase64())
                  .addDeserializer(float[].class, new FloatsFromBase64())
                  .addSerializer(Duration.class, ToStringSerializer.instance)
                  .addDeserializer(Duration.class, new DurationFromText()))
          .addMixIn(FailureCause.class, NamedByClass.class)
          .registerSubtypes(FailureCause.class.getPermittedSubclasses())
          .enable(
              DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          // only the components of records are stored, and not what a public isX() derives
          .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
          .build();

  private SavedSearchFormat() {}

  /** The checkpoints in a folder. */
  public static CheckpointFolder in(Path folder) {
    return new CheckpointFolder(folder, StoredState.OLDEST, VERSION);
  }

  /** A {@link WeightsSnapshot} without the values of its blocks. */
  private record Weights(long version, List<Block> blocks, Map<Long, Outcome.Trained> lastPushes) {}

  /** The part {@code state}. */
  private record State(
      Identity identity,
      SearchSnapshot search,
      long policyVersion,
      BufferSnapshot buffer,
      Weights weights,
      Map<String, Extent> files) {}

  private record Block(BlockName name, long version, int size) {}

  /** The part {@code optimizer}. */
  private record Optimizer(List<Block> moments, OptimizerState.Trend trend) {}

  public static Map<String, Content> parts(Identity identity, SavedSearch saved)
      throws IOException {
    Map<String, Content> parts = new HashMap<>();
    OptimizerState optimizer = saved.weights().optimizer();
    if (!optimizer.equals(OptimizerState.NEW)) {
      Optimizer json = new Optimizer(put(parts, MOMENTUM, optimizer.moments()), optimizer.trend());
      parts.put(OPTIMIZER, Content.of(JSON.writeValueAsBytes(json)));
    }
    parts.put(POLICY, Content.of(PolicyFile.bytes(saved.policy())));
    State state =
        new State(
            identity,
            saved.search(),
            saved.policy().version(),
            saved.buffer(),
            new Weights(
                saved.weights().version(),
                put(parts, WEIGHTS, saved.weights().blocks()),
                saved.weights().lastPushes()),
            saved.files());
    parts.put(STATE, Content.of(JSON.writeValueAsBytes(state)));
    return parts;
  }

  /** Adds the parts with the values of blocks, and returns the rest of the blocks. */
  private static List<Block> put(Map<String, Content> parts, String name, List<BlockValue> blocks) {
    byPart(name, blocks.stream().map(BlockValue::values).toList(), values -> values.length)
        .forEach((part, arrays) -> parts.put(part, Content.of(arrays)));
    return blocks.stream()
        .map(block -> new Block(block.name(), block.version(), block.values().length))
        .toList();
  }

  private static List<BlockValue> values(SavedParts parts, String name, List<Block> blocks)
      throws IOException {
    List<float[]> arrays =
        parts.floats(byPart(name, blocks.stream().map(Block::size).toList(), size -> size));
    List<BlockValue> values = new ArrayList<>();
    for (Block block : blocks) {
      values.add(new BlockValue(block.name(), block.version(), arrays.get(values.size())));
    }
    return values;
  }

  private static OptimizerState optimizer(SavedParts parts) throws IOException {
    if (!parts.has(OPTIMIZER)) {
      return OptimizerState.NEW;
    }
    Optimizer json = parts.json(OPTIMIZER, JSON, Optimizer.class);
    return new OptimizerState(values(parts, MOMENTUM, json.moments()), json.trend());
  }

  /** Divides the blocks among the parts, in order. */
  private static <B> Map<String, List<B>> byPart(
      String firstPart, List<B> blocks, ToIntFunction<B> size) {
    Map<String, List<B>> parts = new LinkedHashMap<>();
    long before = 0;
    for (B block : blocks) {
      String name = before < PART_SIZE ? firstPart : firstPart + "-" + (before / PART_SIZE + 1);
      parts.computeIfAbsent(name, first -> new ArrayList<>()).add(block);
      before += size.applyAsInt(block);
    }
    return parts;
  }

  /**
   * Reads the parts.
   *
   * @param identity the corpus and the settings of the search that is to be resumed
   * @throws UnfitFilesException if the checkpoint belongs to another search
   */
  static SavedSearch read(Identity identity, SavedParts parts) throws IOException {
    State state = state(parts, SlicedShrink::prepareResume);
    Identity saved = StoredIdentity.lifted(state.identity(), identity);
    saved.requireSame(identity.ignoring(free(saved, state.search(), identity)));
    List<BlockValue> blocks = values(parts, WEIGHTS, state.weights().blocks());
    return new SavedSearch(
        state.search(),
        new PolicySnapshot(state.policyVersion(), PolicyFile.variables(parts, POLICY)),
        state.buffer(),
        new WeightsSnapshot(
            state.weights().version(), blocks, state.weights().lastPushes(), optimizer(parts)),
        state.files());
  }

  /** The keys that may change. Finals that are under way must keep their recipe. */
  private static Set<String> free(Identity saved, SearchSnapshot search, Identity now) {
    Set<String> before = saved.settings().keySet();
    Set<String> free = new HashSet<>(before);
    free.addAll(now.settings().keySet());
    free.removeIf(key -> !key.startsWith(FinalStage.SETTING));
    if (search.isInFinals()) {
      free.removeIf(key -> before.contains(key) && now.settings().containsKey(key));
    }
    free.addAll(now.ignored());
    return free;
  }

  /** Reads the settings with which a checkpoint was saved. */
  static Map<String, String> settings(Identity identity, SavedParts parts) throws IOException {
    return StoredIdentity.lifted(state(parts).identity(), identity).settings();
  }

  /** Reads only the memory buffer. The checkpoint may belong to any search. */
  static BufferSnapshot buffer(SavedParts parts) throws IOException {
    return state(parts).buffer();
  }

  /** Reads only the final stage; empty unless it has begun. */
  static Optional<FinalStage.Snapshot> finalStage(SavedParts parts) throws IOException {
    return state(parts).search().phases().finals();
  }

  private static State state(SavedParts parts) throws IOException {
    return state(parts, _ -> {});
  }

  private static State state(SavedParts parts, Consumer<JsonNode> change) throws IOException {
    JsonNode state = parts.json(STATE, JSON, JsonNode.class);
    try {
      StoredState.lift(state, parts.format(), JSON);
      change.accept(state);
      return JSON.convertValue(state, State.class);
    } catch (IllegalArgumentException | UnsupportedOperationException e) {
      throw new DamagedFileException(
          parts.manifest(), "its part 'state' is wrong: " + e.getMessage(), e);
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
  private interface NamedByClass {}

  private static final class DurationFromText extends JsonDeserializer<Duration> {
    @Override
    public Duration deserialize(JsonParser json, DeserializationContext context)
        throws IOException {
      return Duration.parse(json.getText());
    }
  }

  /** Writes every float exactly, including NaN. */
  private static final class FloatsToBase64 extends JsonSerializer<float[]> {
    @Override
    public void serialize(float[] values, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      json.writeBinary(PolicyFile.bytes(values).toByteArray());
    }
  }

  private static final class FloatsFromBase64 extends JsonDeserializer<float[]> {
    @Override
    public float[] deserialize(JsonParser json, DeserializationContext context) throws IOException {
      return PolicyFile.floats(ByteString.copyFrom(json.getBinaryValue()));
    }
  }
}
