package org.actornas.languagemodel.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.ArchitectureText;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.Layout;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.model.InitialWeights;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.model.SharedModel;
import org.actornas.languagemodel.recipe.retrain.PartsCost;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Vocabulary;
import org.junit.jupiter.api.Test;

/** Shared weights with parts, on a text that repeats itself only after 300 tokens. */
class PartsEngineTest {
  private static final Cells CELLS =
      new Cells(2, NodeForm.HIGHWAY, CellOutput.LEAVES, Layout.withParts());
  private static final WeightsShape SHAPE =
      new WeightsShape(50, 4, 4, 2, NodeForm.HIGHWAY).with(Layout.withParts().sharedParts());
  private static final CounterRandom RANDOM = new CounterRandom(3);
  private static final List<BlockValue> INITIAL = new InitialWeights(RANDOM, 0.1f).of(SHAPE);
  private static final List<Architecture> MODELS =
      Stream.of("0", "0 + copying 400")
          .map(text -> CELLS.architecture(ArchitectureText.parse(text).architecture()))
          .toList();

  private static WorkerEngine engine(PartsCost cost) {
    int[] passage = new SplittableRandom(1).ints(300, 0, SHAPE.vocabulary()).toArray();
    Corpus.Part text =
        new Corpus.Part("text", IntStream.range(0, 3000).map(i -> passage[i % 300]).toArray());
    Vocabulary words =
        new Vocabulary(IntStream.range(0, SHAPE.vocabulary()).mapToObj(i -> "w" + i).toList());
    ModelSettings model = new ModelSettings(SHAPE, 2, 5, Regularization.none(25, 0.25f));
    WorkerEngine engine =
        new WorkerEngine(
            new EngineSettings(
                model,
                CELLS,
                30,
                new EngineSettings.Scoring(100, Integer.MAX_VALUE),
                false,
                new EngineSettings.Reward(80, cost),
                false),
            new Corpus("repeats", words, text, text, text),
            new SharedModel(model, SessionSettings.singleThreaded(), RANDOM),
            new AtomicLong(),
            (work, listener) -> {
              throw new AssertionError("nothing is trained from scratch");
            },
            Optional.empty());
    engine.install(INITIAL);
    return engine;
  }

  private static List<Report> rewards(PartsCost cost) {
    try (WorkerEngine engine = engine(cost)) {
      return engine.evaluate(new Work.Evaluate(MODELS, 0), 0, () -> {}).reports();
    }
  }

  @Test
  void rewards_and_races_see_the_text_before_their_short_streams() {
    try (WorkerEngine engine = engine(PartsCost.FREE)) {
      for (List<Report> reports :
          List.of(
              rewards(PartsCost.FREE),
              engine.score(new Work.Score(MODELS), 0, () -> {}).reports())) {
        assertThat(Objective.PERPLEXITY.of(reports.get(1)))
            .isLessThan(Objective.PERPLEXITY.of(reports.get(0)) / 4);
      }
    }
  }

  @Test
  void a_lease_copies_from_the_text_and_its_cursor_carries_no_window() {
    try (WorkerEngine engine = engine(PartsCost.FREE)) {
      Work.TrainShared work =
          new Work.TrainShared(MODELS.subList(1, 2), new StreamCursor(0, 500, new float[0]), 1, 0);

      Outcome.Trained trained = engine.train(work, INITIAL, () -> {}).outcome();

      assertThat(trained.loss()).isLessThan(Math.log(SHAPE.vocabulary()) / 2);
      assertThat(trained.next().carry()).hasSize(2 * 2 * SHAPE.hidden());
    }
  }

  @Test
  void time_lowers_the_reward_of_a_part_and_leaves_its_perplexity() {
    List<Report> free = rewards(PartsCost.FREE);
    List<Report> charged = rewards(new PartsCost(240_000, 0.1));

    assertThat(charged.get(0)).isEqualTo(free.get(0));
    assertThat(charged.get(1).numbers()).isEqualTo(free.get(1).numbers());
    assertThat(charged.get(1).reward() / free.get(1).reward()).isBetween(0.97, 0.99);
  }
}
