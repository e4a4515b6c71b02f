package org.actornas.search.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.controller.schedule.ScheduleLog;
import org.actornas.controller.schedule.SearchSchedule;
import org.actornas.controller.task.FinalsRules;
import org.actornas.controller.task.Subject;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Pulled;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.WeightsProtocol.Pushed;
import org.actornas.protocol.WeightsProtocol.Rejected;
import org.actornas.protocol.WeightsProtocol.TakeSnapshot;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.buffer.MemorySchedule;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.weights.WeightsAddress;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.Variants;
import org.actornas.search.recorder.RunStorage;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.transfer.RemoteStore;
import org.actornas.transfer.TransferSettings;
import org.actornas.transfer.WeightsServer;
import org.actornas.weights.WeightsStore;
import org.actornas.weights.block.SharedWeights;
import org.actornas.weights.block.StalenessScaling;
import org.actornas.worker.engine.Replica;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A supernet that is no language model, with the real store, transfer and checkpoint. */
class ToySupernetTest {
  private static final ActorTestKit KIT = ActorTestKit.create(ConfigFactory.load("local-akka"));
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final StalenessScaling SCALING = new StalenessScaling(0.5);
  private static final BlockName STEM = new BlockName("stem.weight");
  private static final BlockName NARROW = new BlockName("layers.0.Conv 1x1");
  private static final BlockName WIDE = new BlockName("layers.0.Conv 3\u00D73");
  private static final SearchSpace SPACE =
      new SearchSpace(List.of(new SearchSpace.Decision("kernel", List.of(1, 3))));
  private static final Supernet TOY = new Convolutions();

  @TempDir private Path run;

  /** A stem, followed by one of two convolutions. Cursors count images. */
  private static final class Convolutions implements Supernet {
    @Override
    public Map<BlockName, BlockSize> blocks() {
      return new TreeMap<>(
          Map.of(
              STEM, new BlockSize(1, 2), NARROW, new BlockSize(1, 1), WIDE, new BlockSize(3, 3)));
    }

    @Override
    public List<BlockValue> initialValues() {
      List<BlockValue> values = new ArrayList<>();
      blocks().forEach((name, size) -> values.add(new BlockValue(name, 0, filled(size.size(), 1))));
      return values;
    }

    @Override
    public List<BlockName> touchedBy(List<Architecture> architectures) {
      return architectures.stream()
          .flatMap(net -> Stream.of(STEM, net.equals(Architecture.of(0)) ? NARROW : WIDE))
          .distinct()
          .toList();
    }

    @Override
    public StreamCursor start(int id) {
      return new StreamCursor(id, 1000 * id, new float[] {0.5f});
    }

    @Override
    public long cursorBytes() {
      return Float.BYTES;
    }
  }

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void pushed_blocks_and_cursors_survive_a_checkpoint() throws IOException {
    Pushed first;
    try (Node node = new Node(WeightsSnapshot.untrained(TOY.initialValues()));
        RunStorage storage = open()) {
      first = node.train(7, Architecture.of(1), TOY.start(1));
      storage.save(
          newSearch().snapshot(),
          new PolicySnapshot(0, Map.of()),
          BufferSnapshot.EMPTY,
          node.snapshot(),
          false);
    }

    try (RunStorage storage = open();
        Node node = new Node(storage.takeSaved().orElseThrow().weights())) {
      Pushed repeated = node.train(7, Architecture.of(1), TOY.start(1));
      Pushed next = node.train(8, Architecture.of(0), repeated.outcome().next());

      assertThat(first.versions()).isEqualTo(Map.of(STEM, 1L, WIDE, 1L));
      assertThat(repeated.duplicate()).isTrue();
      assertThat(next.outcome().next()).isEqualTo(new StreamCursor(1, 1064, new float[] {2}));
      assertThat(node.snapshot().blocks())
          .containsExactly(
              new BlockValue(NARROW, 1, filled(1, 2)),
              new BlockValue(WIDE, 1, filled(9, 2)),
              new BlockValue(STEM, 2, filled(2, 4)));
    }
  }

  @Test
  void a_block_of_another_supernet_cannot_be_pulled() throws IOException {
    try (Node node = new Node(WeightsSnapshot.untrained(TOY.initialValues()))) {
      assertThat(node.pull(List.of(STEM, new BlockName("embedding"))))
          .isEqualTo(new Rejected(1, "there is no block embedding"));
    }
  }

  @Test
  void saved_weights_with_a_block_too_many_or_too_few_are_rejected() {
    List<BlockValue> blocks = new ArrayList<>(TOY.initialValues());
    blocks.add(new BlockValue(new BlockName("head"), 0, new float[1]));
    WeightsSnapshot more = WeightsSnapshot.untrained(blocks);
    WeightsSnapshot fewer = WeightsSnapshot.untrained(blocks.subList(0, 2));

    assertThatThrownBy(() -> SharedWeights.of(TOY.blocks(), more, SCALING))
        .hasMessage("the snapshot has unknown blocks: [head]");
    assertThatThrownBy(() -> SharedWeights.of(TOY.blocks(), fewer, SCALING))
        .hasMessage("the snapshot has no block stem.weight of 2 values");
  }

  /** A store, and a worker's connection to it. */
  private final class Node implements AutoCloseable {
    private final TestProbe<Answer> answers = KIT.createTestProbe();
    private final ActorRef<WeightsProtocol> store;
    private final WeightsServer server;
    private final ActorRef<WeightsProtocol> remote;

    Node(WeightsSnapshot weights) throws IOException {
      TransferSettings transfer =
          new TransferSettings(
              TOY.bytes() + TOY.cursorBytes(),
              TOY.bytes() + TOY.cursorBytes(),
              PATIENCE,
              PATIENCE,
              Duration.ofMillis(1),
              Optional.empty());
      store = KIT.spawn(WeightsStore.create(SharedWeights.of(TOY.blocks(), weights, SCALING)));
      server =
          WeightsServer.listen(
              KIT.system(),
              store,
              new WeightsAddress("127.0.0.1", 0, "0f1e"),
              transfer,
              () -> RunFile.copies(run));
      remote = KIT.spawn(RemoteStore.create(server.address(), transfer, System::nanoTime));
    }

    Answer pull(List<BlockName> blocks) {
      remote.tell(new Pull(1, new Replica().known(blocks), answers.ref()));
      return answers.receiveMessage(PATIENCE);
    }

    /** Reads 32 images, and doubles the architecture's weights and the cursor's carry. */
    Pushed train(long task, Architecture architecture, StreamCursor from) {
      List<BlockDelta> deltas =
          ((Pulled) pull(TOY.touchedBy(List.of(architecture))))
              .changed().stream()
                  .map(block -> new BlockDelta(block.name(), block.version(), block.values()))
                  .toList();
      StreamCursor next =
          new StreamCursor(from.id(), from.position() + 32, new float[] {2 * from.carry()[0]});
      remote.tell(
          new Push(
              2,
              new WeightsProtocol.Source(task, "worker", false),
              deltas,
              List.of(),
              new Outcome.Trained(1, 1, 0, next),
              answers.ref()));
      return answers.expectMessageClass(Pushed.class, PATIENCE);
    }

    WeightsSnapshot snapshot() {
      TestProbe<WeightsSnapshot> probe = KIT.createTestProbe();
      store.tell(new TakeSnapshot(probe.ref()));
      return probe.receiveMessage(PATIENCE);
    }

    @Override
    public void close() throws IOException {
      KIT.stop(remote, PATIENCE);
      server.close();
      KIT.stop(store, PATIENCE);
    }
  }

  private RunStorage open() throws IOException {
    return RunStorage.open(
        run,
        new Identity("images", Map.of()),
        (keys, checkpoint) -> {},
        SPACE,
        Objectives.PERPLEXITY,
        Map.of(),
        "host",
        InstantSource.system(),
        Disk.local(),
        architecture -> Optional.empty());
  }

  private static SearchSchedule newSearch() {
    return new SearchSchedule(
        new SearchSettings(
            1,
            new SearchSettings.SharedPhase(2, 1, new SearchSettings.LearningRate(1, 1, 1)),
            new SearchSettings.ControllerPhase(1, 1, 80, 0.95f, OptionalInt.of(1), 12),
            new Asynchrony(Schedule.ALTERNATING, 0, 0, 1),
            new MemorySchedule(1, 3, 5, 2, 2, 2),
            new SearchSettings.Candidates(1, 1, 0),
            Budget.NONE),
        false,
        0,
        new Subject(
            Objectives.PERPLEXITY,
            TOY::start,
            OptionalDouble.empty(),
            Optional.empty(),
            List.of(),
            ResultRules.USUAL,
            new FinalsRules(new FinalsPlan.Limits(1, 0.2f, 8, 1000), Variants.NONE)),
        Optional.empty(),
        ScheduleLog.NONE);
  }

  private static float[] filled(int length, float value) {
    float[] values = new float[length];
    Arrays.fill(values, value);
    return values;
  }
}
