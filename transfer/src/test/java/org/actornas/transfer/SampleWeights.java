package org.actornas.transfer;

import akka.actor.typed.ActorRef;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Pulled;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.WeightsProtocol.Pushed;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;

/** Messages to and from a store. */
final class SampleWeights {
  static final BlockName EDGE = new BlockName("edge-0-1");
  static final Outcome.Trained OUTCOME =
      new Outcome.Trained(4.25, 10, 1, new StreamCursor(2, 140, new float[] {0.5f, -0f}));

  private SampleWeights() {}

  static float[] floats(int length) {
    float[] values = new float[length];
    for (int i = 0; i < length; i++) {
      values[i] = i * 0.5f;
    }
    return values;
  }

  static Pull pull(long request, ActorRef<Answer> replyTo) {
    return new Pull(
        request, Map.of(EDGE, -1L, new BlockName("input"), 7L), OptionalInt.of(2), replyTo);
  }

  static Pulled pulled(long request, int floats) {
    return new Pulled(request, List.of(new BlockValue(EDGE, 3, floats(floats))), 12);
  }

  static Push push(long request, int floats, ActorRef<Answer> replyTo) {
    List<BlockDelta> deltas = List.of(new BlockDelta(EDGE, 3, floats(floats)));
    return new Push(
        request,
        new WeightsProtocol.Source(41, "worker-1", false),
        deltas,
        List.of(),
        OUTCOME,
        replyTo);
  }

  static Pushed pushed(long request) {
    return new Pushed(request, false, Map.of(EDGE, 4L), OUTCOME, 13);
  }

  /** Returns floats with special bit patterns, including NaNs that differ only in their bits. */
  static float[] oddFloats() {
    int[] bits = {0x7fc00000, 0x7fc00001, 0xffc12345, 0x7f800001, 0x80000000, 1, 0x7f800000};
    float[] values = new float[bits.length];
    for (int i = 0; i < bits.length; i++) {
      values[i] = Float.intBitsToFloat(bits[i]);
    }
    return values;
  }

  static int[] bits(float[] values) {
    int[] bits = new int[values.length];
    Arrays.setAll(bits, i -> Float.floatToRawIntBits(values[i]));
    return bits;
  }
}
