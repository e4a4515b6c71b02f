package org.actornas.controller.scaling;

import java.time.Duration;
import java.util.List;
import org.actornas.controller.schedule.ProgramTrials;
import org.actornas.controller.task.Task;
import org.actornas.controller.task.TaskResult;
import org.actornas.protocol.status.Limit;
import org.actornas.protocol.work.Work;

/** Lets each worker run one trial at a time. No worker waits for another one. */
final class IndependentTrials implements Scaling {
  private final ProgramTrials schedule;

  private final TimeUse time = new TimeUse();
  private int workers;

  IndependentTrials(ProgramTrials schedule) {
    this.schedule = schedule;
  }

  @Override
  public void count(List<String> present) {
    workers = present.size();
  }

  @Override
  public List<Work> lease(Task task, List<String> holders, long now) {
    return List.of(((Task.Evaluation) task).work());
  }

  @Override
  public int planLeases(List<String> devices) {
    throw new IllegalStateException("independent trials have no shared training");
  }

  @Override
  public List<TaskResult> finished(
      TaskResult result, Duration transfer, boolean hasCompiled, long now) {
    time.waited(transfer, Limit.Cause.TRANSFER);
    return List.of(result);
  }

  @Override
  public void observe(int busy, boolean isPolicyBusy, long now) {
    Limit.Cause idleFor =
        isPolicyBusy || busy == 0 ? Limit.Cause.POLICY : Limit.Cause.SLOWEST_WORKER;
    time.enter(new TimeUse.Moment(workers, busy, idleFor), now);
  }

  @Override
  public void rest(long now) {
    time.rest(now);
  }

  @Override
  public Advice advice() {
    return time.advice(Math.max(1, schedule.trialsLeft(PhasePlan.MOST)), Limit.Cause.FEW_TASKS);
  }

  @Override
  public void epochEnded() {

    time.epochEnded();
  }
}
