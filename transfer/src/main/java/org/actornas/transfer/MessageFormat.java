package org.actornas.transfer;

import akka.actor.typed.ActorRef;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.actornas.protocol.WeightsProtocol.Average;
import org.actornas.protocol.WeightsProtocol.Averaged;
import org.actornas.protocol.WeightsProtocol.Meeting;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Pulled;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.WeightsProtocol.Pushed;
import org.actornas.protocol.WeightsProtocol.Rejected;
import org.actornas.protocol.WeightsProtocol.Seed;
import org.actornas.protocol.WeightsProtocol.Seeded;
import org.actornas.protocol.WeightsProtocol.Unseeded;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Lease.LeaseId;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;

/**
 * Turns messages into frames and back. Each kind of message has these fields, as {@link
 * DataOutputStream} writes them:
 *
 * <pre>
 * kind        fields
 * 1 Pull      hasCursor:bool [id:int32] takesChanges:bool blocks
 * 2 Push      taskId:int64 workerId:UTF inRound:bool compressed:bool outcome deltas blocks
 * 3 Pulled    storeVersion:int64 hasCursor:bool [cursor] blocks deltas
 * 4 Pushed    storeVersion:int64 duplicate:bool outcome blocks
 * 5 Rejected  reason:UTF
 * 9 Seed      blocks
 * 10 Seeded
 * 11 Unseeded
 * 14 Average  training:UTF task:int64 attempt:int32 term:int64 step:int64 part:int32 parts:int32 deltas
 * 15 Averaged deltas
 *
 * blocks  := count:int32 { name:UTF version:int64 }*
 * deltas  := count:int32 { name:UTF version:int64 columns:int32 compressed:bool }*
 * outcome := loss:float64 minibatches:int32 dropped:int32 cursor
 * cursor  := id:int32 position:int32
 * </pre>
 *
 * Float arrays follow the fields. If the message has a cursor, the first array is its {@code
 * carry}. All but Pull and Pushed also contain one array per delta and block.
 */
final class MessageFormat {
  private static final byte PULL = 1;
  private static final byte PUSH = 2;
  private static final byte PULLED = 3;
  private static final byte PUSHED = 4;
  private static final byte REJECTED = 5;
  private static final byte SEED = 9; // 6 to 8, 12, 13 and 16 are for files
  private static final byte SEEDED = 10;
  private static final byte UNSEEDED = 11;
  private static final byte AVERAGE = 14;
  private static final byte AVERAGED = 15;

  private MessageFormat() {}

  static Frame write(Pull pull) throws IOException {
    Output out = new Output();
    out.writeBoolean(pull.cursor().isPresent());
    if (pull.cursor().isPresent()) {
      out.writeInt(pull.cursor().getAsInt());
    }
    out.writeBoolean(pull.takesChanges());
    out.writeVersions(pull.known());
    return out.frame(PULL, pull.request());
  }

  static Frame write(Push push) throws IOException {
    Output out = new Output();
    out.writeLong(push.taskId());
    out.writeUTF(push.workerId());
    out.writeBoolean(push.source().inRound());
    out.writeBoolean(push.source().compressed());
    out.writeOutcome(push.outcome());
    out.writeDeltas(push.deltas());
    out.writeBlocks(push.replacements());
    return out.frame(PUSH, push.request());
  }

  static Frame write(Seed seed) throws IOException {
    Output out = new Output();
    out.writeBlocks(seed.blocks());
    return out.frame(SEED, seed.request());
  }

  static Frame write(Average average) throws IOException {
    Output out = new Output();
    Meeting meeting = average.meeting();
    out.writeUTF(meeting.training());
    out.writeLong(meeting.lease().taskId());
    out.writeInt(meeting.lease().attempt());
    out.writeLong(meeting.lease().term());
    out.writeLong(meeting.step());
    out.writeInt(meeting.part());
    out.writeInt(meeting.parts());
    out.writeDeltas(average.deltas());
    return out.frame(AVERAGE, average.request());
  }

  /** Whether the answer to a request waits for the requests of other workers. */
  static boolean waitsForOthers(Frame.Head head) {
    return head.kind() == AVERAGE;
  }

  static Frame write(Answer answer) throws IOException {
    Output out = new Output();
    if (answer instanceof Averaged averaged) {
      out.writeDeltas(averaged.mean());
      return out.frame(AVERAGED, averaged.request());
    }
    if (answer instanceof Pulled pulled) {
      out.writeLong(pulled.storeVersion());
      out.writeBoolean(pulled.cursor().isPresent());
      if (pulled.cursor().isPresent()) {
        out.writeCursor(pulled.cursor().get());
      }
      out.writeBlocks(pulled.changed());
      out.writeDeltas(pulled.changes());
      return out.frame(PULLED, pulled.request());
    }
    if (answer instanceof Pushed pushed) {
      out.writeLong(pushed.storeVersion());
      out.writeBoolean(pushed.duplicate());
      out.writeOutcome(pushed.outcome());
      out.writeVersions(pushed.versions());

      return out.frame(PUSHED, pushed.request());
    }
    if (answer instanceof Rejected rejected) {
      out.writeUTF(rejected.reason());
      return out.frame(REJECTED, answer.request());
    }
    return out.frame(answer instanceof Seeded ? SEEDED : UNSEEDED, answer.request());
  }

  /**
   * Reads a worker's message.
   *
   * @return a function that builds the request for a given reply address
   * @throws ProtocolException if the frame is not a request
   */
  static Function<ActorRef<Answer>, WeightsProtocol> readRequest(Frame frame)
      throws ProtocolException {
    long request = frame.head().request();
    return read(
        frame,
        in -> {
          if (frame.head().kind() == PULL) {
            OptionalInt cursor =
                in.readBoolean() ? OptionalInt.of(in.readInt()) : OptionalInt.empty();
            boolean takesChanges = in.readBoolean();
            Map<BlockName, Long> known = in.readVersions();
            return replyTo -> new Pull(request, known, cursor, takesChanges, replyTo);
          }
          if (frame.head().kind() == SEED) {
            List<BlockValue> blocks = in.readBlocks();
            return replyTo -> new Seed(request, blocks, replyTo);
          }
          if (frame.head().kind() == AVERAGE) {
            Meeting meeting =
                new Meeting(
                    in.readUTF(),
                    new LeaseId(in.readLong(), in.readInt(), in.readLong()),
                    in.readLong(),
                    in.readInt(),
                    in.readInt());
            List<BlockDelta> deltas = in.readDeltas();
            return replyTo -> new Average(request, meeting, deltas, replyTo);
          }
          requireKind(frame, PUSH);
          WeightsProtocol.Source source =
              new WeightsProtocol.Source(
                  in.readLong(), in.readUTF(), in.readBoolean(), in.readBoolean());
          Outcome.Trained outcome = in.readOutcome();
          List<BlockDelta> deltas = in.readDeltas();
          List<BlockValue> replacements = in.readBlocks();
          return replyTo -> new Push(request, source, deltas, replacements, outcome, replyTo);
        });
  }

  /**
   * Reads a store's message.
   *
   * @throws ProtocolException if the frame is not an answer
   */
  static Answer readAnswer(Frame frame) throws ProtocolException {
    long request = frame.head().request();
    return read(
        frame,
        in -> {
          if (frame.head().kind() == REJECTED) {
            return new Rejected(request, in.readUTF());
          }
          if (frame.head().kind() == SEEDED) {
            return new Seeded(request);
          }
          if (frame.head().kind() == UNSEEDED) {
            return new Unseeded(request);
          }
          if (frame.head().kind() == AVERAGED) {
            return new Averaged(request, in.readDeltas());
          }
          long storeVersion = in.readLong();
          if (frame.head().kind() == PULLED) {
            Optional<StreamCursor> cursor =
                in.readBoolean() ? Optional.of(in.readCursor()) : Optional.empty();
            return new Pulled(request, in.readBlocks(), storeVersion, cursor, in.readDeltas());
          }
          requireKind(frame, PUSHED);
          boolean duplicate = in.readBoolean();
          Outcome.Trained outcome = in.readOutcome();
          Map<BlockName, Long> versions = in.readVersions();

          return new Pushed(request, duplicate, versions, outcome, storeVersion);
        });
  }

  /** The answer to a message whose arrays are larger than the receiver's limit. */
  static Rejected tooLarge(Frame.Head head, long limit) {
    return new Rejected(
        head.request(),
        "a message with %d bytes of weights is larger than the transfer memory of %d bytes. Give the nodes a larger heap, as in NAS_JAVA_OPTS=-Xmx8g"
            .formatted(head.arrayBytes(), limit));
  }

  private interface Reader<T> {
    T read(Input in) throws IOException;
  }

  private static <T> T read(Frame frame, Reader<T> reader) throws ProtocolException {
    Input in = new Input(frame);
    try {
      T message = reader.read(in);
      if (in.read() >= 0 || in.arrays.hasNext()) {
        throw new IOException("it is too long");
      }
      return message;
    } catch (IOException | IllegalArgumentException | NoSuchElementException e) {
      throw new ProtocolException(
          "a message of kind %d cannot be read: %s".formatted(frame.head().kind(), e));
    }
  }

  private static void requireKind(Frame frame, byte kind) throws IOException {
    if (frame.head().kind() != kind) {
      throw new IOException("this side does not take that kind");
    }
  }

  /** The fields and arrays of an outgoing message. */
  private static final class Output extends DataOutputStream {
    final List<float[]> arrays = new ArrayList<>();

    Output() {
      super(new ByteArrayOutputStream());
    }

    void writeVersion(BlockName name, long version) throws IOException {
      writeUTF(name.text());
      writeLong(version);
    }

    void writeVersions(Map<BlockName, Long> versions) throws IOException {
      writeInt(versions.size());
      for (Map.Entry<BlockName, Long> block : versions.entrySet()) {
        writeVersion(block.getKey(), block.getValue());
      }
    }

    void writeBlocks(List<BlockValue> blocks) throws IOException {
      writeInt(blocks.size());
      for (BlockValue block : blocks) {
        writeVersion(block.name(), block.version());
        arrays.add(block.values());
      }
    }

    void writeDeltas(List<BlockDelta> deltas) throws IOException {
      writeInt(deltas.size());
      for (BlockDelta delta : deltas) {
        writeVersion(delta.name(), delta.baseVersion());
        writeInt(delta.columns());
        writeBoolean(delta.compressed());
        arrays.add(delta.values());
      }
    }

    void writeOutcome(Outcome.Trained outcome) throws IOException {
      writeDouble(outcome.loss());
      writeInt(outcome.minibatches());
      writeInt(outcome.dropped());
      writeCursor(outcome.next());
    }

    void writeCursor(StreamCursor cursor) throws IOException {
      writeInt(cursor.id());
      writeInt(cursor.position());
      arrays.add(cursor.carry());
    }

    Frame frame(byte kind, long request) {
      return Frame.of(kind, request, ((ByteArrayOutputStream) out).toByteArray(), arrays);
    }
  }

  /** The fields and arrays of an incoming message. */
  private static final class Input extends DataInputStream {
    final Iterator<float[]> arrays;

    Input(Frame frame) {
      super(new ByteArrayInputStream(frame.head().fields()));
      this.arrays = frame.arrays().iterator();
    }

    BlockName readName() throws IOException {
      return new BlockName(readUTF());
    }

    Map<BlockName, Long> readVersions() throws IOException {
      Map<BlockName, Long> versions = new HashMap<>();
      for (int left = readInt(); left > 0; left--) {
        versions.put(readName(), readLong());
      }
      return versions;
    }

    List<BlockValue> readBlocks() throws IOException {
      List<BlockValue> blocks = new ArrayList<>();
      for (int left = readInt(); left > 0; left--) {
        blocks.add(new BlockValue(readName(), readLong(), arrays.next()));
      }
      return blocks;
    }

    List<BlockDelta> readDeltas() throws IOException {
      List<BlockDelta> deltas = new ArrayList<>();
      for (int left = readInt(); left > 0; left--) {
        deltas.add(new BlockDelta(readName(), readLong(), arrays.next(), readInt(), readBoolean()));
      }
      return deltas;
    }

    Outcome.Trained readOutcome() throws IOException {
      double loss = readDouble();
      int minibatches = readInt();
      int dropped = readInt();
      return new Outcome.Trained(loss, minibatches, dropped, readCursor());
    }

    StreamCursor readCursor() throws IOException {
      return new StreamCursor(readInt(), readInt(), arrays.next());
    }
  }
}
