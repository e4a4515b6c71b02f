package org.actornas.protocol;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.OpenSupernet;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.Lease.LeaseId;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;

/** Requests to the store of the shared weights. */
public sealed interface WeightsProtocol {

  /**
   * A worker requests the blocks that it needs. Answered by {@link Pulled}, by {@link Unseeded}, or
   * by {@link Rejected} if one of the blocks does not exist.
   *
   * @param request a number echoed in the answer, so that the worker recognizes late answers
   * @param known the needed blocks, each with the version that the worker has. The version is -1 if
   *     the worker does not have the block. With {@link OpenSupernet#EVERY_BLOCK}, the worker also
   *     lacks and needs all blocks that are not named
   * @param cursor the id of the cursor whose carry the worker needs; empty unless it trains
   * @param takesChanges whether the answer may have {@linkplain Pulled#changes changes}
   */
  record Pull(
      long request,
      Map<BlockName, Long> known,
      OptionalInt cursor,
      boolean takesChanges,
      ActorRef<Answer> replyTo)
      implements WeightsProtocol {
    public Pull {
      known = Map.copyOf(known);
    }

    /** A request for whole blocks. */
    public Pull(
        long request, Map<BlockName, Long> known, OptionalInt cursor, ActorRef<Answer> replyTo) {
      this(request, known, cursor, false, replyTo);
    }

    /** A request for blocks only. */
    public Pull(long request, Map<BlockName, Long> known, ActorRef<Answer> replyTo) {
      this(request, known, OptionalInt.empty(), replyTo);
    }
  }

  /**
   * A worker sends its changes to the weights. Answered by {@link Pushed}, or by {@link Rejected}
   * if a delta is invalid. In that case the store changes no block.
   *
   * @param request a number echoed in the answer
   * @param deltas the trained values minus the base values, for every block that the task changed
   * @param sums the trained values (base plus delta) of the same blocks, each tagged with its base
   *     version. A store in the worker's process can use these values instead of adding the deltas
   *     itself. Such sums are never sent to other nodes, and a push of a round has none. The list
   *     also has the {@link #replacements}
   * @param outcome the outcome of the task. If a worker repeats the task, the store returns the
   *     first outcome. The reported outcome therefore always matches the deltas that the store has
   *     applied
   */
  record Push(
      long request,
      Source source,
      List<BlockDelta> deltas,
      List<BlockValue> sums,
      Outcome.Trained outcome,
      ActorRef<Answer> replyTo)
      implements WeightsProtocol {
    public Push {
      deltas = List.copyOf(deltas);
      sums = List.copyOf(sums);
    }

    /**
     * The new values of the blocks that have no delta. The store of an {@link OpenSupernet} takes
     * each one bit for bit, unless the block has changed since the pull.
     */
    public List<BlockValue> replacements() {
      Set<BlockName> added = deltas.stream().map(BlockDelta::name).collect(Collectors.toSet());
      return sums.stream().filter(block -> !added.contains(block.name())).toList();
    }

    public long taskId() {
      return source.taskId();
    }

    public String workerId() {
      return source.workerId();
    }
  }

  /**
   * A worker offers the initial values of an {@link OpenSupernet}. Only an empty store takes them.
   * Answered by {@link Seeded}, or by {@link Rejected} if they lack the description.
   */
  record Seed(long request, List<BlockValue> blocks, ActorRef<Answer> replyTo)
      implements WeightsProtocol {

    public Seed {
      blocks = List.copyOf(blocks);
    }
  }

  /**
   * Where a push comes from.
   *
   * @param taskId the task that made the deltas. A second push of a task changes nothing
   * @param inRound whether the deltas wait for {@link MergeRound}. If not, they are added at once
   * @param compressed whether the deltas and the change of their round travel in 4 bits
   */
  record Source(long taskId, String workerId, boolean inRound, boolean compressed) {
    public Source(long taskId, String workerId, boolean inRound) {
      this(taskId, workerId, inRound, false);
    }
  }

  /**
   * A worker that trains a model of the finals with others sends its changes since they last met.
   * Answered by {@link Averaged} when all have sent theirs, or by {@link Rejected} if the others
   * have gone on. The request may be repeated.
   *
   * @param deltas in 16 bits, each with its columns; empty if the training has diverged
   */
  record Average(long request, Meeting meeting, List<BlockDelta> deltas, ActorRef<Answer> replyTo)
      implements WeightsProtocol {
    public Average {
      deltas = List.copyOf(deltas);
    }
  }

  /**
   * A moment at which the workers of one lease average their changes.
   *
   * @param training the name of the training
   * @param step a number that rises from each meeting of the lease to the next
   * @param part the number of the worker, from 0
   */
  record Meeting(String training, LeaseId lease, long step, int part, int parts) {}

  /**
   * The controller ends a round, and the store applies the pushes that wait. Not answered. The
   * controller and the store are on the same node, so this message arrives before the pulls of the
   * next round.
   */
  record MergeRound() implements WeightsProtocol {}

  /**
   * The controller requests all weights for a checkpoint. Answered by {@link WeightsSnapshot}. The
   * controller and the store are on the same node.
   */
  record TakeSnapshot(ActorRef<WeightsSnapshot> replyTo) implements WeightsProtocol {}

  /** An answer to a worker. */
  sealed interface Answer {
    /** The number of the request. */
    long request();
  }

  /**
   * Answer to {@link Pull}.
   *
   * @param changed the blocks whose version differs from the worker's
   * @param storeVersion the number of pushes that the store has applied
   * @param cursor the requested cursor after its latest push; empty if it has had none
   * @param changes the compressed changes that bring further blocks up to date, the oldest first
   */
  record Pulled(
      long request,
      List<BlockValue> changed,
      long storeVersion,
      Optional<StreamCursor> cursor,
      List<BlockDelta> changes)
      implements Answer {
    public Pulled {
      changed = List.copyOf(changed);
      changes = List.copyOf(changes);
    }

    /** An answer with whole blocks. */
    public Pulled(
        long request, List<BlockValue> changed, long storeVersion, Optional<StreamCursor> cursor) {
      this(request, changed, storeVersion, cursor, List.of());
    }

    /** An answer with blocks only. */
    public Pulled(long request, List<BlockValue> changed, long storeVersion) {
      this(request, changed, storeVersion, Optional.empty());
    }
  }

  /**
   * Answer to {@link Push}.
   *
   * @param duplicate whether the task was pushed before. If so, the store has ignored these deltas
   * @param versions the new version of each block that now equals the worker's copy
   * @param outcome the outcome that the task's first push reported
   * @param storeVersion the number of pushes that the store has applied
   */
  record Pushed(
      long request,
      boolean duplicate,
      Map<BlockName, Long> versions,
      Outcome.Trained outcome,
      long storeVersion)
      implements Answer {
    public Pushed {
      versions = Map.copyOf(versions);
    }
  }

  /**
   * Answer to {@link Average}.
   *
   * @param mean the change that all workers apply, in 16 bits; empty if one of them has diverged
   */
  record Averaged(long request, List<BlockDelta> mean) implements Answer {}

  /** Answer to {@link Pull}: the store has no blocks until a worker sends a {@link Seed}. */
  record Unseeded(long request) implements Answer {}

  /** Answer to {@link Seed}: the store has blocks now, from this worker or an earlier one. */
  record Seeded(long request) implements Answer {}

  /** Answer to an invalid request. The store has changed nothing. */
  record Rejected(long request, String reason) implements Answer {}
}
