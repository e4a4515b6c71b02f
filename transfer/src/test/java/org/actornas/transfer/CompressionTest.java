package org.actornas.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Pulled;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.WeightsProtocol.Pushed;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.OpenSupernet;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.work.Lease.LeaseId;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.junit.jupiter.api.Test;

class CompressionTest {
  private static final ActorRef<Answer> NOBODY = TestInbox.<Answer>create().getRef();
  private static final BlockName A = new BlockName("a");
  private static final BlockValue UNTRAINED = new BlockValue(A, 0, new float[] {1, 2, 3, 4});
  private static final Pull LACKS_IT = new Pull(1, Map.of(A, BlockValue.ABSENT), NOBODY);
  private static final Outcome.Trained OUTCOME =
      new Outcome.Trained(1, 1, 0, new StreamCursor(0, 0, new float[0]));

  private final Compression compression = new Compression(new OneBlock());

  private static final class OneBlock implements Supernet {
    @Override
    public Map<BlockName, BlockSize> blocks() {
      return Map.of(A, new BlockSize(2, 2));
    }

    @Override
    public List<BlockValue> initialValues() {
      return List.of(UNTRAINED);
    }

    @Override
    public List<BlockName> touchedBy(List<Architecture> architectures) {
      return List.of(A);
    }

    @Override
    public StreamCursor start(int id) {
      return OUTCOME.next();
    }

    @Override
    public long cursorBytes() {
      return 0;
    }
  }

  @Test
  void an_untrained_block_does_not_travel() {
    assertThat(compression.sent(LACKS_IT).known()).isEqualTo(Map.of(A, 0L));
    assertThat(receive(LACKS_IT).changed()).containsExactly(UNTRAINED);
    assertThat(receive(new Pull(2, Map.of(A, 0L), NOBODY)).changed()).isEmpty();
  }

  @Test
  void a_worker_that_has_trained_a_block_gets_only_its_changes() throws IOException {
    receive(LACKS_IT);
    Push sent = compression.sent(push(true, 7, -1, 0, 0.5f));
    BlockDelta change =
        ((Push) MessageFormat.readRequest(MessageFormat.write(sent)).apply(NOBODY)).deltas().get(0);

    Pulled pulled = receive(LACKS_IT, change, change);

    assertThat(change.compressed()).isTrue();
    assertThat(pulled.changed()).containsExactly(new BlockValue(A, 2, new float[] {15, 0, 3, 5}));
    assertThat(UNTRAINED.values()).containsExactly(1, 2, 3, 4);
    assertThat(compression.sent(LACKS_IT).known()).isEqualTo(Map.of(A, 2L));
  }

  @Test
  void a_single_worker_sends_its_delta_as_it_is_and_keeps_what_the_store_has_taken() {
    Push push = push(false, 1, 1, 1, 1);
    assertThat(compression.sent(push)).isSameAs(push);

    compression.received(push, new Pushed(1, false, Map.of(A, 1L), OUTCOME, 1));

    assertThat(receive(LACKS_IT).changed()).containsExactly(new BlockValue(A, 1, new float[4]));
  }

  @Test
  void a_worker_of_an_open_supernet_gets_back_all_blocks_that_it_has_dropped() {
    Compression open = new Compression(new OpenSupernet());
    Pull all = new Pull(1, Map.of(OpenSupernet.EVERY_BLOCK, BlockValue.ABSENT), NOBODY);
    var _ = open.received(all, new Pulled(1, List.of(UNTRAINED), 0));

    assertThat(open.sent(all).known()).containsEntry(A, 0L);
    assertThat(open.received(all, new Pulled(2, List.of(), 0)).changed())
        .containsExactly(UNTRAINED);
  }

  @Test
  void a_meeting_and_its_answer_travel_unchanged() throws IOException {
    List<BlockDelta> deltas = List.of(new BlockDelta(A, 0, new float[] {1, 2}, 2));
    WeightsProtocol.Average request =
        new WeightsProtocol.Average(
            3,
            new WeightsProtocol.Meeting("finals-1", new LeaseId(4, 5, 6), 7, 1, 2),
            deltas,
            NOBODY);
    Answer answer = new WeightsProtocol.Averaged(3, deltas);

    assertThat(MessageFormat.readRequest(MessageFormat.write(request)).apply(NOBODY))
        .isEqualTo(request);
    assertThat(MessageFormat.readAnswer(MessageFormat.write(answer))).isEqualTo(answer);
  }

  private Pulled receive(Pull pull, BlockDelta... changes) {
    return compression.received(
        pull, new Pulled(pull.request(), List.of(), 0, Optional.empty(), List.of(changes)));
  }

  private static Push push(boolean inRound, float... delta) {
    return new Push(
        1,
        new WeightsProtocol.Source(1, "worker", inRound, inRound),
        List.of(new BlockDelta(A, 0, inRound ? Bfloat16.pack(delta) : delta)),
        inRound ? List.of() : List.of(new BlockValue(A, 0, new float[4])),
        OUTCOME,
        NOBODY);
  }
}
