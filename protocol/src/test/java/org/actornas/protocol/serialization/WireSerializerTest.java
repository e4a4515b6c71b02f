package org.actornas.protocol.serialization;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.ExtendedActorSystem;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.DisabledJavaSerializer;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import java.io.IOException;
import java.io.InputStream;
import java.io.NotSerializableException;
import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.NodeProtocol;
import org.actornas.protocol.WireMessage;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class WireSerializerTest {
  private static ActorTestKit kit;
  private static WireSerializer serializer;
  private static List<WireMessage> messages;

  @BeforeAll
  static void start() {
    kit = ActorTestKit.create("WireTest");
    serializer = new WireSerializer((ExtendedActorSystem) Adapter.toClassic(kit.system()));
    ActorRefResolver resolver = ActorRefResolver.get(kit.system());
    messages = SampleMessages.all(name -> resolver.resolveActorRef("akka://WireTest/user/" + name));
  }

  @AfterAll
  static void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void every_message_is_read_as_it_was_written() throws NotSerializableException {
    for (ByteBuffer frame : List.of(ByteBuffer.allocate(1_000), ByteBuffer.allocateDirect(1_000))) {
      for (WireMessage message : messages) {
        frame.clear().position(10);

        serializer.toBinary(message, frame);

        frame.flip().position(10);
        byte[] bytes = new byte[frame.remaining()];
        frame.get(10, bytes);
        assertThat(bytes).isEqualTo(serializer.toBinary(message));
        Object read = serializer.fromBinary(frame, serializer.manifest(message));
        // overwrites the buffer, as Akka does when it reuses one
        frame.clear();
        while (frame.hasRemaining()) {
          frame.put((byte) 0x55);
        }
        assertThat(read).isEqualTo(message);
      }
    }
  }

  @Test
  void a_message_larger_than_a_frame_is_an_overflow() {
    WorkerProtocol.WorkerRejected message = new WorkerProtocol.WorkerRejected("x".repeat(100));

    for (ByteBuffer frame : List.of(ByteBuffer.allocate(99), ByteBuffer.allocateDirect(99))) {
      assertThatThrownBy(() -> serializer.toBinary(message, frame))
          .isInstanceOf(BufferOverflowException.class);
    }
  }

  @Test
  void every_message_has_a_manifest_and_a_sample() {
    Set<Class<?>> types = new HashSet<>();
    for (Class<?> room :
        List.of(
            ControllerProtocol.class,
            WorkerProtocol.class,
            HostProtocol.class,
            NodeProtocol.class)) {
      Stream.of(room.getDeclaredClasses())
          .filter(type -> WireMessage.class.isAssignableFrom(type) && !type.isInterface())
          .forEach(types::add);
    }

    assertThat(WireSerializer.MESSAGES.values()).doesNotHaveDuplicates();
    assertThat(Set.copyOf(WireSerializer.MESSAGES.values())).isEqualTo(types);
    assertThat(messages).extracting(Object::getClass).containsAll((Iterable<Class<?>>) types);
  }

  @Test
  void the_bytes_on_the_wire_are_those_of_the_golden_file() throws IOException {
    List<String> lines = new ArrayList<>();
    for (WireMessage message : messages) {
      lines.add(
          serializer.manifest(message)
              + " "
              + HexFormat.of().formatHex(serializer.toBinary(message)));
    }

    try (InputStream golden = WireSerializerTest.class.getResourceAsStream("/golden-wire.txt")) {
      assertThat(golden).as("golden-wire.txt").isNotNull();
      assertThat(String.join("\n", lines))
          .isEqualTo(new String(golden.readAllBytes(), StandardCharsets.UTF_8).strip());
    }
  }

  @Test
  void akka_uses_this_serializer_for_messages_and_never_java_s() {
    Serialization serialization = SerializationExtension.get(kit.system());

    assertThat(serialization.findSerializerFor(messages.get(0))).isInstanceOf(WireSerializer.class);
    assertThat(serialization.findSerializerFor(new ArrayList<>(List.of(1))))
        .isInstanceOf(DisabledJavaSerializer.class);
  }

  @Test
  void an_unknown_manifest_is_rejected() {
    assertThatThrownBy(() -> serializer.fromBinary(new byte[0], "ZZ"))
        .isInstanceOf(NotSerializableException.class)
        .hasMessageContaining("unknown manifest 'ZZ'");
  }

  @Test
  void a_mixture_reaches_the_worker_with_the_work_that_can_use_it() throws Exception {
    List<Architecture> cells = List.of(Architecture.of(2));
    List<Double> weights = List.of(0.1, 0.2, 0.3, 0.4);
    StreamCursor cursor = new StreamCursor(1, 20, new float[0]);
    List<Work> arrived = new ArrayList<>();
    for (Work work :
        List.of(
            new Work.TrainShared(cells, cursor, 1, 5),
            new Work.Evaluate(cells, 5),
            new Work.Score(cells))) {
      Lease lease = new Lease(new Lease.LeaseId(1, 1, 1), Duration.ofSeconds(1), work, 2, 3);
      Object sent = new WorkerProtocol.LeaseGranted(lease.mixing(weights));
      Object read = serializer.fromBinary(serializer.toBinary(sent), serializer.manifest(sent));
      arrived.add(((WorkerProtocol.LeaseGranted) read).lease().work());
    }

    assertThat(((Work.TrainShared) arrived.get(0)).withCarry(new float[] {1}).mixture())
        .isEqualTo(weights);
    assertThat(arrived.subList(1, 3))
        .containsExactly(new Work.Evaluate(cells, 5, weights), new Work.Score(cells));
  }
}
