package org.actornas.languagemodel.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.actornas.languagemodel.SmallRecipes;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Dropouts;
import org.actornas.languagemodel.dropout.Penalties;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.ArchitectureText;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.model.InitialWeights;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.model.SharedModel;
import org.actornas.languagemodel.model.SharedNetwork;
import org.actornas.languagemodel.model.SharedOptimizer;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.languagemodel.ops.Normalization;
import org.actornas.languagemodel.recipe.onestage.OneStageModel;
import org.actornas.languagemodel.recipe.onestage.OneStageRecipe;
import org.actornas.languagemodel.recipe.onestage.OneStageSupernet;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.training.SmallTraining;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.languagemodel.training.model.SgdMethod;
import org.actornas.languagemodel.training.model.Sizing;
import org.actornas.protocol.weights.BlockName;
import org.actornas.tensorflow.Compilations;
import org.actornas.tensorflow.Compile;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Devices;
import org.actornas.tensorflow.Precision;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Minibatch;
import org.actornas.text.corpus.Split;
import org.actornas.text.corpus.Streams;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * XLA's back end for CPUs compiles the programs of a GPU, and must give the results of the plain
 * graph.
 */
class CompiledPathTest {
  private static final SessionSettings PLAIN = SessionSettings.singleThreaded();
  private static final SessionSettings COMPILED =
      new SessionSettings(Device.CPU, 1, 1, Precision.FLOAT32, Compile.ALWAYS);
  private static final int BATCH = 3;
  private static final int STEPS = 4;
  private static final int HIDDEN = 6;
  private static final Streams TEXT = SmallTraining.CORPUS.streams(Split.TRAIN, BATCH);
  private static final WeightsShape SHAPE =
      new WeightsShape(
          SmallTraining.CORPUS.vocabulary().size(), HIDDEN, HIDDEN, 3, NodeForm.HIGHWAY);

  /** The limits are so low that both norms are clipped. */
  private static final Regularization PENALTIES =
      new Regularization(Dropouts.NONE, new Penalties(1e-2f, 0.5f, 0.5f), 0.3f, 0.1f);

  private static final List<RecurrentCell> CELLS =
      List.of(
          RecurrentCell.of(0, 0, 1, 1, 2),
          RecurrentCell.of(3, 0, 0, 0, 1),
          RecurrentCell.of(1, 0, 2, 1, 3));

  /** Counts the programs that XLA compiles. */
  private static final class Programs implements Compilations.Observer {
    private int count;

    @Override
    public void compilingBegins() {
      count++;
    }

    @Override
    public void compilingEnds() {}
  }

  private static void assertSame(int programs, Function<SessionSettings, List<float[]>> work) {
    Programs compiled = new Programs();
    List<float[]> expected = Compilations.observed(compiled, () -> work.apply(PLAIN));
    assertThat(compiled.count).isZero();
    Devices.firstRun(COMPILED); // the first program of a process only starts the compiler

    List<float[]> actual = Compilations.observed(compiled, () -> work.apply(COMPILED));

    assertThat(compiled.count).isEqualTo(programs);
    assertThat(actual).hasSameSizeAs(expected);
    for (int i = 0; i < expected.size(); i++) {
      assertThat(actual.get(i))
          .as("result " + i)
          .doesNotContain(Float.NaN)
          .containsExactly(expected.get(i), within(2e-4f));
    }
  }

  private static Minibatch minibatch(int step) {
    return TEXT.at(40 + STEPS * step, STEPS);
  }

  private static Minibatch last() {
    return TEXT.at(TEXT.length() - 2, STEPS);
  }

  private static float[] poisoned(LeaseState state) {
    float[] carry = state.carry();
    carry[0] = Float.NaN;
    return carry;
  }

  private static List<float[]> of(MinibatchScore score) {
    return List.of(new float[] {(float) score.totalLoss()}, score.carry());
  }

  /**
   * Takes a step that is not finite, and then a step with each cell. Returns the results of the
   * lease.
   */
  private static List<float[]> lease(
      SharedNetwork model, List<RecurrentCell> cells, float rate, Set<BlockName> blocks) {
    model.resume(new float[0]);
    model.enqueue(cells.getFirst(), minibatch(0), rate, 0);
    model.state().begin(poisoned(model.state()));
    model.enqueue(cells.getLast(), minibatch(0), rate, 1);
    for (int step = 0; step < cells.size(); step++) {
      model.enqueue(cells.get(step), minibatch(step), rate, 2 + step);
    }
    assertThat(model.state().totals().dropped()).isEqualTo(1);
    List<float[]> results =
        new ArrayList<>(
            List.of(new float[] {(float) model.state().totals().loss()}, model.suspend()));
    blocks.stream().map(model.reader()).forEach(results::add);
    return results;
  }

  @ParameterizedTest
  @CsvSource({"SGD, NONE, false, 1", "ADAM, LAYER, true, 0.01"})
  void shared_weights_train_and_score_all_cells_with_three_programs(
      SharedOptimizer optimizer, Normalization normalization, boolean memory, float rate) {
    WeightsShape shape = SHAPE.with(normalization).withMemory(memory);
    assertSame(
        3,
        session -> {
          try (SharedModel model =
              new SharedModel(
                  new ModelSettings(shape, BATCH, STEPS, PENALTIES, optimizer),
                  session,
                  Drawn.RANDOM)) {
            model.write(new InitialWeights(Drawn.RANDOM, 0.8f).of(shape));
            List<float[]> results = lease(model, CELLS, rate, shape.blocks().keySet());
            List<float[]> states =
                List.of(model.suspend(), new float[BATCH * shape.state()], model.suspend());
            model.limitDepth(2);
            model.evaluate(CELLS, minibatch(5), states).forEach(score -> results.addAll(of(score)));
            model.limitDepth(3);
            for (RecurrentCell cell : CELLS) {
              results.addAll(of(model.evaluate(cell, minibatch(5), states.getFirst())));
            }
            results.addAll(of(model.evaluate(CELLS.getFirst(), last(), states.getFirst())));
            return results;
          }
        });
  }

  @Test
  void one_stage_has_one_program_with_the_layer_and_one_without_for_all_sizes_of_its_parts() {
    OneStageRecipe recipe =
        SmallRecipes.oneStage(
            3,
            SmallTraining.bounded().with(new Sizing.Filling(0, 1500)),
            LstmSize.NONE,
            CostModel.CPU);
    CellShape all = recipe.supernet(SmallTraining.CORPUS).shape();
    OneStageSupernet net =
        new OneStageSupernet(
            all,
            new ModelSettings(all.sizes(), BATCH, STEPS, PENALTIES),
            recipe.training().method(),
            0.01f,
            SmallTraining.CORPUS,
            Drawn.RANDOM);
    List<RecurrentCell> models =
        Stream.of(
                "lstm + gate + copying 400 + lookup 256 + layer 0 0 1 1 3",
                "lstm + lookup 64 + layer 3",
                "lstm",
                "lstm + gate + copying 400 + lookup 64")
            .map(text -> ArchitectureText.parse(text).architecture())
            .toList();
    assertSame(
        2,
        session -> {
          try (OneStageModel model = new OneStageModel(net, session)) {
            all.initialWeights(Drawn.RANDOM, 0.5f)
                .arrays()
                .forEach((name, array) -> model.write(CellBlocks.ofPart(name), array.values()));
            return lease(model, models, 1, net.blocks().keySet());
          }
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_cell_from_scratch_trains_alone_or_in_a_team_and_its_last_minibatch_compiles_nothing(
      boolean isBriefInTeam) {
    CellShape shape =
        new CellShape(
            RecurrentCell.of(1, 0, 0, 1, 3, 0, 2),
            new WeightsShape(SHAPE.vocabulary(), 5, HIDDEN, 4, NodeForm.HIGHWAY));
    assertSame(
        isBriefInTeam ? 4 : 3,
        session -> {
          try (CellModel model =
              new CellModel(
                  shape,
                  BATCH,
                  PENALTIES,
                  new SgdMethod(0.8f),
                  session,
                  Drawn.RANDOM,
                  isBriefInTeam)) {
            model.initialize(Drawn.RANDOM, () -> new float[SHAPE.vocabulary()]);
            List<float[]> results = new ArrayList<>();
            for (Minibatch text : List.of(minibatch(0), minibatch(1), last())) {
              TrainingStep step =
                  isBriefInTeam
                      ? model.train(text, 1, 0, results::addAll)
                      : model.train(text, 1, 0);
              results.add(new float[] {step.loss(), step.gradientNorm()});
              model.average(2);
            }
            for (CellModel.Weights which : CellModel.Weights.values()) {
              results.addAll(of(model.evaluate(which, minibatch(3), model.state().carry())));
              model.read(which).arrays().values().forEach(array -> results.add(array.values()));
            }
            return results;
          }
        });
  }
}
