package org.actornas.languagemodel.training;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.checkpoint.CheckpointFolder;
import org.actornas.checkpoint.CheckpointFolder.Restored;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.FileChanges.Content;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.SavedParts;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.training.model.FloatArray;
import org.actornas.languagemodel.training.model.WeightSet;
import org.jspecify.annotations.Nullable;

/**
 * The checkpoints of a training run. A checkpoint consists of named parts. The {@code state} part
 * is JSON. The parts {@code weights}, {@code averages} and {@code best} each contain one set of
 * weights as concatenated arrays. With AdamW, so do the parts of its two moments.
 */
public final class TrainingCheckpoints {
  /** The key of the cell in an identity. */
  public static final String CELL = "the cell";

  private static final int FORMAT = 4;
  private static final String STATE = "state";
  private static final String CARRY = "carry";
  private static final String WEIGHTS = "weights";
  private static final String AVERAGES = "averages";
  private static final String BEST = "best";
  private static final List<String> MOMENTS = List.of("first-moments", "second-moments");
  private static final JsonMapper JSON = new JsonMapper();

  private final Path path;
  private final CheckpointFolder folder;
  private final Identity identity;

  /**
   * The content of the part {@code state}.
   *
   * @param shapes the shapes of all arrays, keyed by weight set and then by array name
   */
  private record State(
      Identity identity,
      TrainingProgress progress,
      SplitScore bestScore,
      Map<String, Map<String, int[]>> shapes) {}

  /**
   * @param folder the checkpoint folder, which is created when the first checkpoint is saved
   * @param identity the identity of the training run. It excludes the {@linkplain
   *     TrainingSettings.Limits training limits}, so they may change when the run resumes
   */
  public TrainingCheckpoints(Path folder, Identity identity) {
    this.path = folder;
    this.folder = new CheckpointFolder(folder, FORMAT);
    this.identity = identity;
  }

  /**
   * Saves a checkpoint and returns its manifest. Keeps this checkpoint and the one before, and
   * deletes older ones.
   */
  public Path save(Checkpoint checkpoint) throws IOException {
    return save(checkpoint, Disk.local());
  }

  /** Saves a checkpoint through any disk. */
  public Path save(Checkpoint checkpoint, Disk disk) throws IOException {
    Map<String, Content> parts = new HashMap<>();
    Map<String, Map<String, int[]>> shapes = new LinkedHashMap<>();
    add(WEIGHTS, checkpoint.weights(), parts, shapes);
    add(AVERAGES, checkpoint.averages(), parts, shapes);
    add(BEST, checkpoint.best(), parts, shapes);
    for (int i = 0; i < checkpoint.moments().size(); i++) {
      add(MOMENTS.get(i), checkpoint.moments().get(i), parts, shapes);
    }
    parts.put(CARRY, Content.of(List.of(checkpoint.carry())));
    State state = new State(identity, checkpoint.progress(), checkpoint.bestScore(), shapes);
    parts.put(STATE, Content.of(JSON.writeValueAsBytes(state)));
    Files.createDirectories(path);
    return folder.save(parts, FileChanges.unfenced(disk)).manifest();
  }

  private static void add(
      String set,
      @Nullable WeightSet weights,
      Map<String, Content> parts,
      Map<String, Map<String, int[]>> shapes) {
    if (weights == null) {
      return;
    }
    Map<String, int[]> shapesOfSet = new LinkedHashMap<>();
    weights.arrays().forEach((name, array) -> shapesOfSet.put(name, array.shape()));
    shapes.put(set, shapesOfSet);
    parts.put(set, Content.of(weights.arrays().values().stream().map(FloatArray::values).toList()));
  }

  /**
   * Reads the newest checkpoint that is not damaged.
   *
   * @return empty if there is none
   * @throws org.actornas.checkpoint.UnfitFilesException if all checkpoints are damaged or were
   *     written by another version of the program, or if the newest one belongs to another training
   *     run
   */
  public Optional<Restored<Checkpoint>> load() throws IOException {
    return folder.restore(this::read);
  }

  /** Reads only the averaged weights, or else the best ones, or else the current ones. */
  public Optional<WeightSet> usableWeights() throws IOException {
    return folder
        .restore(
            parts -> {
              State state = parts.json(STATE, JSON, State.class);
              state.identity().requireSame(identity.limitedTo(state.identity()));
              String set =
                  Stream.of(AVERAGES, BEST)
                      .filter(state.shapes()::containsKey)
                      .findFirst()
                      .orElse(WEIGHTS);
              return Optional.ofNullable(weights(parts, state, set));
            })
        .flatMap(Restored::value);
  }

  /** How far a training is, and the hash of its text. */
  public record Outline(TrainingProgress progress, String corpus) {}

  /** Reads no weights of the newest intact checkpoint in a folder. */
  public static Optional<Outline> outline(Path folder) throws IOException {
    return new CheckpointFolder(folder, FORMAT)
        .restore(parts -> parts.json(STATE, JSON, State.class))
        .map(Restored::value)
        .map(state -> new Outline(state.progress(), state.identity().corpus()));
  }

  private Checkpoint read(SavedParts parts) throws IOException {
    State state = parts.json(STATE, JSON, State.class);
    state.identity().requireSame(identity.limitedTo(state.identity()));
    WeightSet weights = weights(parts, state, WEIGHTS);
    if (weights == null) {
      throw new DamagedFileException(parts.manifest(), "it has no weights");
    }
    List<WeightSet> moments = new ArrayList<>();
    for (String set : MOMENTS) {
      Optional.ofNullable(weights(parts, state, set)).ifPresent(moments::add);
    }
    return new Checkpoint(
        state.progress(),
        parts.floats(CARRY),
        state.bestScore(),
        weights,
        weights(parts, state, AVERAGES),
        weights(parts, state, BEST),
        moments);
  }

  private static @Nullable WeightSet weights(SavedParts parts, State state, String set)
      throws IOException {
    Map<String, int[]> shapes = state.shapes().get(set);
    if (shapes == null) {
      return null;
    }
    List<float[]> values =
        parts.floats(
            set,
            shapes.values().stream()
                .map(shape -> Arrays.stream(shape).reduce(1, (a, b) -> a * b))
                .toList());
    Map<String, FloatArray> arrays = new LinkedHashMap<>();
    shapes.forEach(
        (name, shape) -> arrays.put(name, new FloatArray(shape, values.get(arrays.size()))));
    return new WeightSet(arrays);
  }

  /** Adds a model to the corpus and the settings that identify its training. */
  public static Identity identity(Identity conditions, RecurrentCell cell, NodeForm nodeForm) {
    return conditions.with(
        CELL,
        cell.parts().lstm()
            ? cell.toString()
            : "%s (%s, %s)".formatted(cell, nodeForm.label(), cell.output().label()));
  }
}
