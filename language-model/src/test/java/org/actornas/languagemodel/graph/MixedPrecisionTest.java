package org.actornas.languagemodel.graph;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.actornas.languagemodel.cell.FixedArchitecture;
import org.actornas.languagemodel.cell.GroupMatrix;
import org.actornas.languagemodel.cell.TextInput;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Dropouts;
import org.actornas.languagemodel.dropout.Penalties;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.model.SharedModel;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.Factors;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.Precision;
import org.actornas.tensorflow.SessionSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.op.Ops;
import org.tensorflow.proto.DataType;
import org.tensorflow.proto.NodeDef;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TFloating;

/** Compares bfloat16 with float32, which {@link GradientTest} compares with double precision. */
class MixedPrecisionTest {
  /** Has no ReLU, whose gradient jumps if rounding moves its input across zero. */
  private static final RecurrentCell CELL = RecurrentCell.of(0, 0, 3, 0, 2, 1, 0);

  private static final WeightsShape SHAPE = Drawn.shape(NodeForm.HIGHWAY, 4, true);
  private static final Regularization ALL =
      new Regularization(
          new Dropouts(0.2f, 0.3f, 0.25f, 0.4f, 0.3f), new Penalties(0, 0.5f, 0.7f), 25, 1e6f);

  private static SessionSettings session(Precision precision) {
    return new SessionSettings(Device.CPU, 1, 2, precision);
  }

  static List<CellShape> shapes() {
    CellShape tied = new CellShape(CELL, SHAPE);
    return List.of(
        tied,
        new CellShape(CELL, Drawn.shape(NodeForm.PLAIN, 4, false)),
        new CellShape(CELL, SHAPE.projecting(3, Drawn.HIDDEN)),
        new CellShape(CELL, SHAPE.projecting(3, GroupMatrix.LARGE)),
        tied.asLstm(Drawn.HIDDEN));
  }

  static List<CellShape> withParts() {
    WeightsShape sizes = SHAPE.with(Parts.NONE.with(PartKind.GATE, 1).with(PartKind.COPYING, 32));
    return List.of(new CellShape(CELL, sizes), new CellShape(RecurrentCell.of(0), sizes.asLstm()));
  }

  @ParameterizedTest
  @MethodSource({"shapes", "withParts"})
  void a_step_from_scratch_repeats_and_is_close_to_float32(CellShape shape) {
    WeightSet before =
        shape.initialWeights(Drawn.RANDOM, (float) Math.pow(shape.sizes().hidden(), -0.5));
    float[] state = Drawn.weights(9, Drawn.BATCH * shape.sizes().state());

    requireClose(
        precision -> {
          try (CellModel model =
              new CellModel(shape, Drawn.BATCH, ALL, session(precision), Drawn.RANDOM)) {
            model.write(CellModel.Weights.CURRENT, before);
            List<double[]> results = new ArrayList<>();
            MinibatchScore score =
                model.evaluate(CellModel.Weights.CURRENT, Drawn.minibatch(1), state);
            results.add(ReferenceModel.doubles(score.carry()));
            results.add(
                new double[] {
                  score.totalLoss(), Stepped.train(model, Drawn.minibatch(1), state, 64, 1).loss()
                });
            model
                .read(CellModel.Weights.CURRENT)
                .arrays()
                .forEach(
                    (name, after) ->
                        results.add(
                            minus(
                                ReferenceModel.doubles(after.values()),
                                ReferenceModel.doubles(before.get(name).values()))));
            return results;
          }
        });
  }

  @Test
  void the_shared_model_repeats_and_is_close_to_float32() {
    ModelSettings settings = new ModelSettings(SHAPE, Drawn.BATCH, Drawn.STEPS, ALL);

    requireClose(
        precision -> {
          try (SharedModel model = new SharedModel(settings, session(precision), Drawn.RANDOM)) {
            SHAPE
                .blocks()
                .forEach(
                    (block, size) -> model.write(block, Drawn.weights(size.size(), size.size())));
            List<double[]> results = new ArrayList<>();
            results.add(
                model.evaluateChoices(CELL, Drawn.minibatch(1)).gradients().stream()
                    .mapToDouble(Double::doubleValue)
                    .toArray());
            results.add(
                ReferenceModel.doubles(
                    Stepped.train(model, CELL, Drawn.minibatch(1), Drawn.state(1), 64, 1).carry()));
            SHAPE.touchedBy(List.of(CELL)).stream()
                .map(model::read)
                .forEach(
                    after ->
                        results.add(
                            minus(
                                ReferenceModel.doubles(after),
                                ReferenceModel.doubles(
                                    Drawn.weights(after.length, after.length)))));
            return results;
          }
        });
  }

  private static void requireClose(Function<Precision, List<double[]>> compute) {
    List<double[]> exact = compute.apply(Precision.FLOAT32);
    List<double[]> mixed = compute.apply(Precision.BFLOAT16);

    assertThat(compute.apply(Precision.BFLOAT16)).containsExactlyElementsOf(mixed);
    for (int i = 0; i < exact.size(); i++) {
      assertThat(norm(minus(mixed.get(i), exact.get(i))) / norm(exact.get(i)))
          .as("the error of result %d", i)
          .isStrictlyBetween(0.0, 0.03);
    }
  }

  private static double[] minus(double[] left, double[] right) {
    return IntStream.range(0, left.length).mapToDouble(i -> left[i] - right[i]).toArray();
  }

  private static double norm(double[] values) {
    return Math.sqrt(
        IntStream.range(0, values.length).mapToDouble(i -> values[i] * values[i]).sum());
  }

  /** A sum in bfloat16 would stop at 256. */
  @Test
  void a_product_sums_in_float32() {
    try (Graph graph = new Graph();
        Session session = session(Precision.BFLOAT16).open(graph)) {
      GraphScope scope = GraphScope.of(graph, session(Precision.BFLOAT16));
      Ops tf = scope.tf();
      Operand<TFloating> row = scope.factor(tf.ones(tf.array(1, 4096), TFloat32.class));
      Operand<TFloating> column = tf.reshape(row, tf.array(-1, 1));

      try (Result result =
          session
              .runner()
              .fetch(Factors.product(tf, row, column))
              .fetch(Factors.batchProduct(tf, row, column))
              .run()) {
        assertThat(Feeds.array(result, 0)).containsExactly(4096);
        assertThat(Feeds.array(result, 1)).containsExactly(4096);
      }
    }
  }

  /** With a sum in bfloat16, all probabilities would be too high, and the perplexity too low. */
  @Test
  void the_softmax_of_many_words_has_no_bias() {
    int words = 10_000;
    float[] logits = new float[words];
    IntStream.range(0, words).forEach(word -> logits[word] = word * 37 % 128 / 16f); // exact
    double logSum =
        Math.log(IntStream.range(0, words).mapToDouble(word -> Math.exp(logits[word])).sum());
    int[] targets = IntStream.range(0, 128).toArray();
    try (Graph graph = new Graph();
        Session session = session(Precision.BFLOAT16).open(graph)) {
      GraphScope scope = GraphScope.of(graph, session(Precision.BFLOAT16));
      Ops tf = scope.tf();
      SoftmaxLoss softmax =
          new SoftmaxLoss(
              scope,
              SoftmaxLoss.Layer.of(
                  scope, tf.zeros(tf.array(words, 1), TFloat32.class), tf.constant(logits)),
              tf.zeros(tf.array(targets.length, 1), TFloat32.class),
              tf.constant(targets));

      try (Result result = session.runner().fetch(softmax.total()).run()) {
        double exact = IntStream.of(targets).mapToDouble(word -> logSum - logits[word]).sum();
        assertThat((Feeds.scalar(result, 0) - exact) / targets.length).isBetween(-5e-4, 5e-4);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void all_products_are_in_bfloat16_and_float32_needs_no_conversion(CellShape shape) {
    assertThat(operations(shape, Precision.BFLOAT16))
        .filteredOn(node -> node.getOp().contains("MatMul"))
        .extracting(node -> node.getAttrOrThrow("T").getType())
        .containsOnly(DataType.DT_BFLOAT16);
    assertThat(operations(shape, Precision.FLOAT32))
        .filteredOn(node -> node.getOp().equals("Cast"))
        .extracting(node -> node.getAttrOrThrow("SrcT").getType())
        .doesNotContain(DataType.DT_FLOAT, DataType.DT_BFLOAT16);
  }

  private static List<NodeDef> operations(CellShape shape, Precision precision) {
    try (Graph graph = new Graph()) {
      GraphScope scope = GraphScope.of(graph, session(precision));
      CellWeights weights = shape.tensors(name -> scope.tf().placeholder(TFloat32.class));
      var _ =
          new LanguageModel(scope, shape.sizes(), 25, weights, new FixedArchitecture(shape.cell()))
              .predict(TextInput.create(scope, shape.sizes()))
              .gradients(Penalties.NONE, 1);
      return graph.toGraphDef().getNodeList();
    }
  }
}
