package org.actornas.worker.lease;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.work.Report;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.StepMeter;

/** Turns the calls of an engine that works on a task into events for the {@link WorkerCore}. */
public final class TaskListener implements Engine.Listener {

  private final LeasedTask task;
  private final Mailbox mailbox;
  private final StepMeter meter;
  private boolean isStepping;
  private Optional<Duration> stepping = Optional.empty();

  /** Passes events from the engine's thread to the core's. */
  public interface Mailbox {

    void tell(Consumer<WorkerCore> event);

    /** Also waits for the core's {@link WorkerAction.Resume}, and returns its mean. */
    List<BlockDelta> ask(Consumer<WorkerCore> meeting);
  }

  public TaskListener(LeasedTask task, Mailbox mailbox, LongSupplier nanoTime) {
    this.task = task;
    this.mailbox = mailbox;
    this.meter = new StepMeter(nanoTime, tally -> mailbox.tell(core -> core.onSteps(task, tally)));
  }

  @Override
  public void nearlyDone() {
    mailbox.tell(core -> core.onNearlyDone(task));
  }

  @Override
  public void reached(int rung, Report report) {
    mailbox.tell(core -> core.onRung(task, rung, report));
  }

  @Override
  public List<BlockDelta> average(long step, List<BlockDelta> deltas) {
    return meter.waiting(() -> mailbox.ask(core -> core.onMeeting(task, step, deltas)));
  }

  @Override
  public void stepsBegin() {
    isStepping = true;
    meter.begin();
  }

  @Override
  public void stepsEnd() {
    stepping = Optional.of(meter.end());
  }

  /** Leaves the time until {@link #stepsResume} out of the time of any steps that have begun. */
  public void stepsPause() {
    if (isStepping) {
      meter.pause();
    }
  }

  public void stepsResume() {
    meter.begin();
  }

  /** The part of a call's time in which the engine has only moved weights, as far as it says so. */
  public Duration movingIn(Duration call) {
    return stepping.map(call::minus).orElse(Duration.ZERO);
  }

  @Override
  public boolean isAskedToEnd() {
    return task.isAskedToEnd;
  }

  @Override
  public void stepped(StepMeter.Steps steps) {
    meter.add(steps);
  }

  @Override
  public boolean endsEarly() {
    return task.endsEarly;
  }
}
