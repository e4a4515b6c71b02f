package org.actornas.weights.block;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.actornas.protocol.WeightsProtocol.Average;
import org.actornas.protocol.WeightsProtocol.Averaged;
import org.actornas.protocol.WeightsProtocol.Meeting;
import org.actornas.protocol.WeightsProtocol.Rejected;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockSize;

/**
 * Averages the changes of workers that train a model of the finals together, as a {@link RoundSum}
 * does. Of gradients it takes the plain mean. A checkpoint has none of this, because a lease of the
 * finals is repeated as a whole. Not thread-safe.
 */
public final class AllReduce {
  private static final Comparator<Meeting> ORDER =
      Comparator.<Meeting>comparingLong(meeting -> meeting.lease().taskId())
          .thenComparingInt(meeting -> meeting.lease().attempt())
          .thenComparingLong(Meeting::step);

  private static final int KEPT = 4;
  private static final String GONE = "the other workers of the training have gone on";

  private final BiConsumer<Average, Answer> reply;

  /** The meeting of each training that some workers wait for. */
  private final Map<String, SortedMap<Integer, Average>> open = new HashMap<>();

  /** The last means of the trainings that have met last, for a worker whose answer was lost. */
  private final Map<String, Held> held = new LinkedHashMap<>();

  private record Held(Meeting meeting, List<BlockDelta> mean) {}

  /**
   * @param reply sends the answer to a request
   */
  public AllReduce(BiConsumer<Average, Answer> reply) {
    this.reply = reply;
  }

  /** Takes a request, and answers all that need not wait any longer. */
  public void take(Average request) {
    Meeting meeting = request.meeting();
    Held last = held.get(meeting.training());
    if (last != null && ORDER.compare(meeting, last.meeting()) <= 0) {
      boolean isLast = ORDER.compare(meeting, last.meeting()) == 0;
      answer(List.of(request), id -> isLast ? new Averaged(id, last.mean()) : gone(id));
      return;
    }
    SortedMap<Integer, Average> waiting =
        open.computeIfAbsent(meeting.training(), any -> new TreeMap<>());
    int order =
        waiting.isEmpty()
            ? 0
            : ORDER.compare(meeting, waiting.values().iterator().next().meeting());
    if (order < 0) {
      answer(List.of(request), AllReduce::gone);
      return;
    }
    if (order > 0) {
      answer(List.copyOf(waiting.values()), AllReduce::gone);
      waiting.clear();
    }
    waiting.put(meeting.part(), request);
    if (waiting.size() == meeting.parts()) {
      open.remove(meeting.training());
      close(meeting, List.copyOf(waiting.values()));
    }
  }

  private void close(Meeting meeting, List<Average> all) {
    List<List<BlockDelta>> blocks =
        new ArrayList<>(
            all.stream()
                .flatMap(request -> request.deltas().stream())
                .collect(Collectors.groupingBy(BlockDelta::name, TreeMap::new, Collectors.toList()))
                .values());
    if (!blocks.stream().allMatch(AllReduce::fit)) {
      answer(all, id -> new Rejected(id, "the workers' models have different sizes"));
      return;
    }
    List<BlockDelta> mean =
        all.stream().anyMatch(request -> request.deltas().isEmpty())
            ? List.of()
            : blocks.parallelStream().map(AllReduce::mean).toList();
    held.remove(meeting.training());
    held.put(meeting.training(), new Held(meeting, mean));
    if (held.size() > KEPT) {
      held.remove(held.keySet().iterator().next());
    }
    answer(all, id -> new Averaged(id, mean));
  }

  private static boolean fit(List<BlockDelta> deltas) {
    return deltas.stream()
        .allMatch(delta -> delta.values().length == deltas.get(0).values().length);
  }

  private static BlockDelta mean(List<BlockDelta> deltas) {
    BlockDelta first = deltas.get(0);
    if (first.isNote()) {
      return first;
    }
    if (first.name().equals(BlockDelta.GRADIENT)) {
      return new BlockDelta(
          first.name(), 0, Bfloat16.mean(deltas.stream().map(BlockDelta::values).toList()));
    }
    // an odd number of values is packed with one more, which no whole row takes in
    RoundSum sum = new RoundSum(BlockSize.of(2 * first.values().length, first.columns()));
    for (int part = 0; part < deltas.size(); part++) {
      sum.add(part, deltas.get(part).values(), 1);
    }
    return new BlockDelta(first.name(), 0, Bfloat16.pack(sum.mean()), first.columns());
  }

  private static Answer gone(long request) {
    return new Rejected(request, GONE);
  }

  private void answer(List<Average> requests, LongFunction<Answer> answer) {
    requests.forEach(request -> reply.accept(request, answer.apply(request.request())));
  }
}
