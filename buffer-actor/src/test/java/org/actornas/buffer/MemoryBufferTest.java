package org.actornas.buffer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import java.util.List;
import org.actornas.buffer.state.BufferState;
import org.actornas.protocol.BufferProtocol;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.random.CounterRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemoryBufferTest {
  private static final List<Architecture> CELLS =
      List.of(Architecture.of(0), Architecture.of(1), Architecture.of(2));

  private ActorTestKit kit;
  private ActorRef<BufferProtocol> buffer;

  @BeforeEach
  void start() {
    kit = ActorTestKit.create();
    buffer = kit.spawn(buffer());
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private static Behavior<BufferProtocol> buffer() {
    return MemoryBuffer.create(BufferState.empty(3, new CounterRandom(1)));
  }

  @Test
  void storing_is_answered_with_the_size_and_an_epoch_is_stored_once() {
    TestProbe<BufferProtocol.Stored> probe = kit.createTestProbe();

    buffer.tell(new BufferProtocol.Store(5, CELLS.subList(0, 2), probe.ref()));
    probe.expectMessage(new BufferProtocol.Stored(2));
    buffer.tell(new BufferProtocol.Store(5, CELLS, probe.ref()));
    probe.expectMessage(new BufferProtocol.Stored(2));
    buffer.tell(new BufferProtocol.Store(6, CELLS, probe.ref()));
    probe.expectMessage(new BufferProtocol.Stored(3));
  }

  @Test
  void a_sample_larger_than_the_buffer_has_all_entries() {
    TestProbe<BufferProtocol.Sampled> probe = kit.createTestProbe();

    buffer.tell(new BufferProtocol.Sample(1, 100, probe.ref()));
    probe.expectMessage(new BufferProtocol.Sampled(List.of()));
    buffer.tell(
        new BufferProtocol.Store(5, CELLS, kit.<BufferProtocol.Stored>createTestProbe().ref()));
    buffer.tell(new BufferProtocol.Sample(2, 100, probe.ref()));

    assertThat(probe.receiveMessage().architectures()).containsExactlyInAnyOrderElementsOf(CELLS);
  }

  @Test
  void the_counter_of_a_request_decides_its_sample() {
    TestProbe<BufferProtocol.Sampled> probe = kit.createTestProbe();
    buffer.tell(
        new BufferProtocol.Store(5, CELLS, kit.<BufferProtocol.Stored>createTestProbe().ref()));

    for (int request = 0; request < 40; request++) {
      buffer.tell(new BufferProtocol.Sample(request % 20, 1, probe.ref()));
    }

    List<BufferProtocol.Sampled> first = probe.receiveSeveralMessages(20);
    assertThat(first).flatMap(BufferProtocol.Sampled::architectures).hasSameElementsAs(CELLS);
    assertThat(probe.receiveSeveralMessages(20)).isEqualTo(first);
  }

  @Test
  void a_snapshot_has_what_was_stored_before_it() {
    TestProbe<BufferSnapshot> probe = kit.createTestProbe();
    TestProbe<BufferProtocol.Stored> stored = kit.createTestProbe();

    buffer.tell(new BufferProtocol.Store(5, CELLS.subList(0, 2), stored.ref()));
    buffer.tell(new BufferProtocol.TakeSnapshot(probe.ref()));
    buffer.tell(new BufferProtocol.Store(6, CELLS, stored.ref()));

    probe.expectMessage(new BufferSnapshot(5, CELLS.subList(0, 2)));
  }
}
