package org.actornas.weights;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.WeightsProtocol.Pushed;
import org.actornas.protocol.WeightsProtocol.Rejected;
import org.actornas.protocol.WeightsProtocol.Seed;
import org.actornas.protocol.WeightsProtocol.Seeded;
import org.actornas.protocol.WeightsProtocol.TakeSnapshot;
import org.actornas.protocol.WeightsProtocol.Unseeded;
import org.actornas.protocol.log.LogEvent;
import org.actornas.weights.block.AllReduce;
import org.actornas.weights.block.MergedRound;
import org.actornas.weights.block.SharedWeights;
import org.slf4j.Logger;

/**
 * The store of the shared weights. It handles all messages in the order of their arrival, so a pull
 * reflects all rounds that have ended. {@link SharedWeights} does the work, and {@link AllReduce}
 * that of the finals.
 */
public final class WeightsStore extends AbstractBehavior<WeightsProtocol> {
  private final SharedWeights weights;
  private final AllReduce allReduce =
      new AllReduce((request, answer) -> request.replyTo().tell(answer));

  private WeightsStore(ActorContext<WeightsProtocol> context, SharedWeights weights) {
    super(context);
    this.weights = weights;
  }

  /**
   * Creates the store's actor.
   *
   * @param weights the weights, which the actor takes ownership of
   */
  public static Behavior<WeightsProtocol> create(SharedWeights weights) {
    return Behaviors.setup(context -> new WeightsStore(context, weights));
  }

  @Override
  public Receive<WeightsProtocol> createReceive() {
    return newReceiveBuilder()
        .onMessage(Pull.class, this::onPull)
        .onMessage(Push.class, this::onPush)
        .onMessage(Seed.class, this::onSeed)
        .onMessage(WeightsProtocol.Average.class, this::onAverage)
        .onMessage(WeightsProtocol.MergeRound.class, merge -> onMergeRound())
        .onMessage(TakeSnapshot.class, this::onTakeSnapshot)
        .build();
  }

  private Behavior<WeightsProtocol> onSeed(Seed seed) {
    Optional<String> fault = weights.faultOf(seed);
    if (fault.isPresent()) {
      seed.replyTo().tell(new Rejected(seed.request(), fault.get()));
    } else {
      weights.seed(seed.blocks());
      seed.replyTo().tell(new Seeded(seed.request()));
    }
    return this;
  }

  private Behavior<WeightsProtocol> onPull(Pull pull) {
    if (weights.needsSeed()) {
      pull.replyTo().tell(new Unseeded(pull.request()));
      return this;
    }
    Optional<String> fault = weights.faultOf(pull);
    if (fault.isPresent()) {
      LogEvent.WEIGHTS_PULL_REFUSED.log(getContext().getLog(), pull.replyTo().path(), fault.get());
      pull.replyTo().tell(new Rejected(pull.request(), fault.get()));
    } else {
      pull.replyTo().tell(weights.pull(pull));
    }
    return this;
  }

  private Behavior<WeightsProtocol> onPush(Push push) {
    Optional<String> fault = weights.faultOf(push);
    if (fault.isPresent()) {
      logIgnored(push, fault.get());
      push.replyTo().tell(new Rejected(push.request(), fault.get()));
      return this;
    }
    List<Float> scales =
        push.deltas().stream().map(weights::scaleOf).filter(scale -> scale < 1f).toList();
    Pushed pushed = weights.push(push);
    if (pushed.duplicate()) {
      logIgnored(push, "the task was pushed before");
    } else {
      logPushed(push, scales);
      logDropped(push, pushed);
    }
    push.replyTo().tell(pushed);
    return this;
  }

  private Behavior<WeightsProtocol> onAverage(WeightsProtocol.Average request) {
    allReduce.take(request);
    return this;
  }

  private Behavior<WeightsProtocol> onMergeRound() {
    weights.mergeRound().ifPresent(this::logMerged);
    return this;
  }

  private Behavior<WeightsProtocol> onTakeSnapshot(TakeSnapshot command) {
    command.replyTo().tell(weights.snapshot());
    return this;
  }

  private void logIgnored(Push push, String reason) {
    LogEvent.WEIGHTS_PUSH_IGNORED.log(
        getContext().getLog(), push.taskId(), push.workerId(), reason);
  }

  private void logPushed(Push push, List<Float> scales) {
    Logger log = getContext().getLog();
    LogEvent.WEIGHTS_PUSHED.log(
        log,
        push.taskId(),
        push.workerId(),
        push.deltas().size() + push.replacements().size(),
        weights.version());
    if (!scales.isEmpty()) {
      LogEvent.WEIGHTS_SCALED.log(
          log, push.taskId(), push.workerId(), scales.size(), Collections.min(scales));
    }
  }

  /** A lease outside a round is overtaken if a much faster worker joins while it runs. */
  private void logDropped(Push push, Pushed pushed) {
    long dropped =
        push.replacements().stream()
            .filter(block -> !pushed.versions().containsKey(block.name()))
            .count();
    if (dropped > 0 && !push.source().inRound()) {
      logIgnored(
          push, "another worker has changed %d of its blocks since the pull".formatted(dropped));
    }
  }

  private void logMerged(MergedRound round) {
    Logger log = getContext().getLog();
    LogEvent.ROUND_MERGED.log(
        log, round.pushes(), round.rule().rate(), round.rule().momentum(), weights.version());
    if (round.hasBraked()) {
      LogEvent.MOMENTUM_LOWERED.log(
          log,
          (float) round.trend().recent(),
          (float) round.trend().best(),
          round.trend().strength());
    }
  }
}
