package org.actornas.languagemodel.cell;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.ops.Mixture;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.tensorflow.Feeds;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Minibatch;
import org.jspecify.annotations.Nullable;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * The tensors that the parts of a graph read. Shared weights have all parts in their graph, and
 * these tensors turn off the ones that an architecture lacks.
 */
public final class PartInputs {
  private final Map<PartKind, PartInput> inputs = new EnumMap<>(PartKind.class);

  /** What was prepared for the latest minibatch, by part and size. Empty if nothing is kept. */
  private final Optional<Map<List<?>, Consumer<Feeds>>> prepared;

  private @Nullable Minibatch latest;

  private PartInputs(PartInputs other) {
    inputs.putAll(other.inputs);
    this.prepared = Optional.of(new HashMap<>());
  }

  private PartInputs(Parts parts, BiFunction<PartKind, Integer, PartInput> input) {
    parts.sizes().forEach((part, size) -> inputs.put(part, input.apply(part, size)));
    this.prepared = Optional.empty();
  }

  /** Creates placeholders for the parts of a graph. */
  static PartInputs create(GraphScope scope, Parts parts) {
    return new PartInputs(
        parts, (part, size) -> PartModel.of(part).fed(scope.tf(), scope.isCompiled() ? size : 0));
  }

  /** Returns inputs that keep what they have prepared for a minibatch. They are not thread-safe. */
  PartInputs remembering() {
    return new PartInputs(this);
  }

  /**
   * Computes the tensors in the graph.
   *
   * @param text gives a part's {@linkplain PartModel#remembered(Parts) remembered} tokens and the
   *     inputs, as ids plus 1: [B, K+T]
   * @param steps T, a scalar
   */
  public static PartInputs exported(
      Ops tf,
      Parts parts,
      Function<PartKind, Operand<TFloat32>> text,
      Operand<TInt32> steps,
      Corpus corpus) {
    return new PartInputs(
        parts,
        (part, size) -> PartModel.of(part).exported(tf, text.apply(part), steps, size, corpus));
  }

  Consumer<Feeds> prepare(Shard shard, Minibatch minibatch, Parts used, int vocabulary) {
    if (prepared.isPresent() && (latest == null || !latest.isSame(minibatch))) {
      prepared.get().clear();
      latest = minibatch;
    }
    Map<List<?>, Consumer<Feeds>> known = prepared.orElseGet(HashMap::new);
    Consumer<Feeds> all = _ -> {};
    for (Map.Entry<PartKind, PartInput> part : inputs.entrySet()) {
      int size = used.size(part.getKey());
      all =
          all.andThen(
              known.computeIfAbsent(
                  List.of(part.getKey(), size),
                  _ -> part.getValue().prepare(shard, minibatch, size, vocabulary)));
    }
    return all;
  }

  /** Builds the layers that the parts have at one place of the model. */
  public <T> List<T> layers(Function<PartInput, Optional<T>> atPlace) {
    return inputs.values().stream().flatMap(input -> atPlace.apply(input).stream()).toList();
  }

  /** Builds the layers on the prediction, of which each mixes the result of the one before. */
  public List<Mixture> mixtures(
      Ops tf, CellWeights weights, TextInput text, Operand<TFloat32> outputs) {
    Deque<Mixture> mixtures = new ArrayDeque<>();
    for (PartInput input : inputs.values()) {
      input
          .mixture(tf, weights, text, outputs, Optional.ofNullable(mixtures.peekLast()))
          .ifPresent(mixtures::add);
    }
    return List.copyOf(mixtures);
  }
}
