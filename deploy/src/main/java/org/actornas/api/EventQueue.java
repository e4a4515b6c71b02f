package org.actornas.api;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.results.Metric;
import org.actornas.search.lifecycle.Progress;
import org.actornas.search.lifecycle.ProgressListener;

/**
 * Holds the events of a search until the user's thread takes them, so that a slow listener does not
 * delay the search.
 */
final class EventQueue implements ProgressListener {
  private final BlockingQueue<Optional<Event>> events = new LinkedBlockingQueue<>();
  private final SearchSpace space;

  EventQueue(SearchSpace space) {
    this.space = space;
  }

  @Override
  public void progress(Progress now) {
    // progress within an epoch produces no events
  }

  @Override
  public void evaluated(List<Trial> lines) {
    for (Trial line : lines) {
      Map<String, Object> choices = space.choicesOf(line.architecture());
      Report report = line.result();
      add(
          Objectives.REWARD.succeeded(line)
              ? evaluated(choices, report)
              : new Event.Failed(JavaValues.choices(choices), report.failure()));
    }
  }

  static Event.Evaluated evaluated(Map<String, Object> choices, Report report) {
    return new Event.Evaluated(
        JavaValues.choices(choices), new Evaluation(report.reward(), report.numbersByName()));
  }

  @Override
  public void epochFinished(Progress end) {
    add(
        new Event.EpochEnded(
            end.standing().epoch(),
            Metric.MEAN_REWARD.of(end.standing()).doubleValue(),
            Metric.BEST_REWARD.of(end.standing()).doubleValue()));
  }

  private void add(Event event) {
    events.add(Optional.of(event));
  }

  /** Tells the user's thread that no event follows. */
  void end() {
    events.add(Optional.empty());
  }

  /** Waits for the next event and returns it; empty after the last event. */
  Optional<Event> take() throws InterruptedException {
    return events.take();
  }
}
