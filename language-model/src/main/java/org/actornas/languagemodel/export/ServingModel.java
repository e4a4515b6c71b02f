package org.actornas.languagemodel.export;

import static org.actornas.languagemodel.inference.ExportedModel.GRAPH_FILE;
import static org.actornas.languagemodel.inference.ExportedModel.LOG_PROBABILITIES;
import static org.actornas.languagemodel.inference.ExportedModel.NEXT_STATE;
import static org.actornas.languagemodel.inference.ExportedModel.STATE;
import static org.actornas.languagemodel.inference.ExportedModel.TOKENS;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.actornas.languagemodel.cell.FixedArchitecture;
import org.actornas.languagemodel.cell.PartInputs;
import org.actornas.languagemodel.cell.PartModel;
import org.actornas.languagemodel.cell.TextInput;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.graph.LanguageModel;
import org.actornas.languagemodel.graph.Prediction;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.text.corpus.Corpus;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.SavedModelBundle;
import org.tensorflow.Signature;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.proto.MetaGraphDef;
import org.tensorflow.proto.SavedModel;
import org.tensorflow.proto.SignatureDef;
import org.tensorflow.proto.TensorInfo;
import org.tensorflow.proto.TensorShapeProto;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Writes a trained cell as a TensorFlow SavedModel with the signature {@code serving_default}. In
 * the signature's shapes, B is the batch size and T is the number of time steps. H is the hidden
 * size and V is the vocabulary size. The weights are constants, so the model is one file, {@code
 * saved_model.pb}. The state of a model that copies ends with its last tokens.
 */
public final class ServingModel {
  /** In a model that copies, the operation with the last K tokens of the next state, [B, K]. */
  private static final String REMEMBERED = "remembered_tokens";

  private ServingModel() {}

  /**
   * @param folder the folder that gets {@code saved_model/}
   */
  static void write(
      Path folder, CellShape shape, WeightSet weights, float maxHiddenNorm, Corpus corpus)
      throws IOException {
    MetaGraphDef.Builder metaGraph = MetaGraphDef.newBuilder();
    metaGraph.getMetaInfoDefBuilder().addTags(SavedModelBundle.DEFAULT_TAG);
    try (Graph graph = new Graph()) {
      GraphScope scope = GraphScope.portable(graph);
      Signature signature =
          build(scope, shape, () -> shape.constants(scope.tf(), weights), maxHiddenNorm, corpus);
      metaGraph.setGraphDef(graph.toGraphDef());
      metaGraph.putSignatureDef(signature.key(), definition(signature));
    }
    Path file = folder.resolve(GRAPH_FILE);
    Files.createDirectories(file.getParent());
    try (OutputStream out = Files.newOutputStream(file)) {
      SavedModel.newBuilder()
          .setSavedModelSchemaVersion(1)
          .addMetaGraphs(metaGraph)
          .build()
          .writeTo(out);
    }
  }

  /** Adds a model to a graph. Models of the same sizes can share their weights. */
  public static Signature build(
      GraphScope scope,
      CellShape shape,
      Supplier<CellWeights> weights,
      float maxHiddenNorm,
      Corpus corpus) {
    Ops tf = scope.tf();
    Parts parts = shape.sizes().parts();
    int hidden = shape.sizes().state();
    int size = PartModel.exportedState(shape.sizes());
    Shape anyBatchAndSteps = Shape.of(Shape.UNKNOWN_SIZE, Shape.UNKNOWN_SIZE);
    Placeholder<TInt32> tokens =
        tf.withName(TOKENS).placeholder(TInt32.class, Placeholder.shape(anyBatchAndSteps));
    Placeholder<TFloat32> state =
        tf.withName(STATE)
            .placeholder(TFloat32.class, Placeholder.shape(Shape.of(Shape.UNKNOWN_SIZE, size)));

    // oneDNN prints a false error if it transposes integers. Floats are exact for 2^24 ids.
    Operand<TFloat32> ids = tf.dtypes.cast(tokens, TFloat32.class);
    Operand<TFloat32> transposed = tf.linalg.transpose(ids, tf.constant(new int[] {1, 0}));
    Operand<TInt32> timeMajor =
        tf.reshape(tf.dtypes.cast(transposed, TInt32.class), tf.constant(new int[] {-1}));
    Operand<TInt32> steps = tf.gather(tf.shape(tokens), tf.constant(1), tf.constant(0));
    Operand<TFloat32> fresh = tf.math.add(ids, tf.constant(1f));
    Map<PartKind, Operand<TFloat32>> texts =
        new HashMap<>(); // the remembered tokens and the new ones
    List<Operand<TFloat32>> remembered = new ArrayList<>();
    int column = hidden;
    for (Map.Entry<PartKind, Integer> part : PartModel.remembered(parts).entrySet()) {
      Operand<TFloat32> text =
          sideBySide(
              tf, tf.slice(state, tf.array(0, column), tf.array(-1, part.getValue())), fresh);
      Operand<TFloat32> last =
          tf.slice(text, tf.stack(List.of(tf.constant(0), steps)), tf.array(-1, -1));
      Ops named = part.getKey() == PartKind.COPYING ? tf.withName(REMEMBERED) : tf;
      remembered.add(named.reshape(last, tf.array(-1, part.getValue())));
      texts.put(part.getKey(), text);
      column += part.getValue();
    }
    PartInputs inputs =
        PartInputs.exported(tf, parts, part -> texts.getOrDefault(part, fresh), steps, corpus);
    Operand<TFloat32> carry = tf.slice(state, tf.array(0, 0), tf.array(-1, hidden));
    Prediction prediction =
        new LanguageModel(
                scope,
                shape.sizes(),
                maxHiddenNorm,
                weights.get(),
                new FixedArchitecture(shape.cell()))
            .predict(new TextInput(shape.sizes(), steps, timeMajor, timeMajor, carry, inputs));
    Operand<TFloat32> nextState =
        remembered.stream()
            .reduce(prediction.carry(), (left, right) -> sideBySide(tf, left, right));

    // Reshape to restore the static shapes, which TensorFlow loses in the time loop.
    Operand<TInt32> ofProbabilities =
        tf.stack(List.of(tf.constant(-1), steps, tf.constant(shape.sizes().vocabulary())));
    return Signature.builder(Signature.DEFAULT_KEY)
        .methodName("tensorflow/serving/predict")
        .input(TOKENS, tokens)
        .input(STATE, state)
        .output(
            LOG_PROBABILITIES,
            tf.withName(LOG_PROBABILITIES).reshape(prediction.logProbabilities(), ofProbabilities))
        .output(NEXT_STATE, tf.withName(NEXT_STATE).reshape(nextState, tf.array(-1, size)))
        .build();
  }

  private static Operand<TFloat32> sideBySide(
      Ops tf, Operand<TFloat32> left, Operand<TFloat32> right) {
    return tf.concat(List.of(left, right), tf.constant(1));
  }

  private static SignatureDef definition(Signature signature) {
    SignatureDef.Builder definition =
        SignatureDef.newBuilder().setMethodName(signature.methodName());
    signature.getInputs().forEach((name, tensor) -> definition.putInputs(name, info(tensor)));
    signature.getOutputs().forEach((name, tensor) -> definition.putOutputs(name, info(tensor)));
    return definition.build();
  }

  private static TensorInfo info(Signature.TensorDescription tensor) {
    TensorShapeProto.Builder shape = TensorShapeProto.newBuilder();
    for (long size : tensor.shape.asArray()) {
      shape.addDim(TensorShapeProto.Dim.newBuilder().setSize(size));
    }
    return TensorInfo.newBuilder()
        .setName(tensor.name)
        .setDtype(tensor.dataType)
        .setTensorShape(shape)
        .build();
  }
}
