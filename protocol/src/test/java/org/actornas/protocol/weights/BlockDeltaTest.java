package org.actornas.protocol.weights;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.junit.jupiter.api.Test;

class BlockDeltaTest {
  private static final BlockName NAME = new BlockName("w");
  private static final BlockValue BASE = new BlockValue(NAME, 3, new float[] {1, 2});

  @Test
  void the_delta_between_two_values_leads_from_one_to_the_other() {
    BlockDelta delta = new BlockDelta(NAME, 3, new float[] {0.5f, -1});

    assertThat(BlockDelta.between(BASE, new float[] {1.5f, 1}, 0))
        .isEqualTo(new BlockDelta(NAME, 3, Bfloat16.pack(new float[] {0.5f, -1})))
        .hasToString("w@3+");
    assertThat(delta.addedTo(BASE.values(), 1)).containsExactly(1.5f, 1);
    assertThat(delta.addedTo(BASE.values(), 0.5f)).containsExactly(1.25f, 1.5f);
    assertThatThrownBy(() -> delta.addedTo(new float[3], 1)).hasMessageContaining("2 values");
  }

  @Test
  void a_note_is_no_change_of_a_block() {
    assertThat(BlockDelta.note("loss", 1).isNote()).isTrue();
    assertThat(new BlockDelta(BlockDelta.GRADIENT, 0, new float[1]).isNote()).isFalse();
  }

  @Test
  void a_message_keeps_its_content_when_the_sender_changes_a_collection() {
    Map<BlockName, Long> versions = new HashMap<>(Map.of(NAME, 3L));
    List<BlockValue> blocks = new ArrayList<>(List.of(BASE));
    ActorRef<WeightsProtocol.Answer> worker = TestInbox.<WeightsProtocol.Answer>create().getRef();
    var pull = new WeightsProtocol.Pull(1, versions, worker);
    var pulled = new WeightsProtocol.Pulled(1, blocks, 4);
    var seed = new WeightsProtocol.Seed(1, blocks, worker);

    versions.clear();
    blocks.clear();

    assertThat(pull.known()).containsEntry(NAME, 3L);
    assertThat(pulled.changed()).containsExactly(BASE);
    assertThat(seed.blocks()).containsExactly(BASE);
  }

  @Test
  void a_push_replaces_only_the_blocks_that_have_no_delta() {
    BlockValue state = new BlockValue(new BlockName("moments"), 0, new float[1]);
    WeightsProtocol.Push push =
        new WeightsProtocol.Push(
            1,
            new WeightsProtocol.Source(7, "worker", false),
            List.of(new BlockDelta(NAME, 3, new float[2])),
            List.of(BASE, state),
            new Outcome.Trained(1, 1, 0, new StreamCursor(0, 0, new float[0])),
            TestInbox.<WeightsProtocol.Answer>create().getRef());

    assertThat(push.replacements()).containsExactly(state);
    assertThat(push.taskId()).isEqualTo(7);
    assertThat(push.workerId()).isEqualTo("worker");
  }
}
