package org.actornas.protocol;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.Outcome;

/** Requests to the store of the shared weights. */
public sealed interface WeightsProtocol {

  /**
   * A worker requests the blocks that it needs. Answered by {@link Pulled}, or by {@link Rejected}
   * if one of the blocks does not exist.
   *
   * @param request a number echoed in the answer, so that the worker recognizes late answers
   * @param known the needed blocks, each with the version that the worker has. The version is -1 if
   *     the worker does not have the block
   */
  record Pull(long request, Map<BlockName, Long> known, ActorRef<Answer> replyTo)
      implements WeightsProtocol {
    public Pull {
      known = Map.copyOf(known);
    }
  }

  /**
   * A worker sends its changes to the weights. Answered by {@link Pushed}, or by {@link Rejected}
   * if a delta is invalid. In that case the store changes no block.
   *
   * @param request a number echoed in the answer
   * @param taskId the task that the deltas come from. A second push of a task changes nothing
   * @param deltas the trained values minus the base values, for every block that the task used
   * @param sums the trained values (base plus delta) of the same blocks, each tagged with its base
   *     version. A store in the worker's process can use these values instead of adding the deltas
   *     itself. Sums are never sent to other nodes
   * @param outcome the outcome of the task. If a worker repeats the task, the store returns the
   *     first outcome. The reported outcome therefore always matches the deltas that the store has
   *     applied
   */
  record Push(
      long request,
      long taskId,
      String workerId,
      List<BlockDelta> deltas,
      List<BlockValue> sums,
      Outcome.Trained outcome,
      ActorRef<Answer> replyTo)
      implements WeightsProtocol {
    public Push {
      deltas = List.copyOf(deltas);
      sums = List.copyOf(sums);
    }

    /** Creates a push that carries only the deltas, without precomputed {@code sums}. */
    public Push(
        long request,
        long taskId,
        String workerId,
        List<BlockDelta> deltas,
        Outcome.Trained outcome,
        ActorRef<Answer> replyTo) {
      this(request, taskId, workerId, deltas, List.of(), outcome, replyTo);
    }
  }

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
   */
  record Pulled(long request, List<BlockValue> changed, long storeVersion) implements Answer {
    public Pulled {
      changed = List.copyOf(changed);
    }
  }

  /**
   * Answer to {@link Push}. Every later pull returns the new values.
   *
   * @param duplicate whether the task was pushed before. If so, the store has ignored these deltas
   * @param versions the version of each pushed block after the push; empty for a duplicate
   * @param shares the fraction of each delta that was applied; empty for a duplicate
   * @param outcome the outcome that the task's first push reported
   * @param storeVersion the number of pushes that the store has applied
   */
  record Pushed(
      long request,
      boolean duplicate,
      Map<BlockName, Long> versions,
      Map<BlockName, Float> shares,
      Outcome.Trained outcome,
      long storeVersion)
      implements Answer {
    public Pushed {
      versions = Map.copyOf(versions);
      shares = Map.copyOf(shares);
    }
  }

  /** Answer to an invalid {@link Pull} or {@link Push}. The store has changed nothing. */
  record Rejected(long request, String reason) implements Answer {}
}
