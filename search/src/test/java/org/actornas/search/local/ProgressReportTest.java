package org.actornas.search.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.controller.Controller;
import org.actornas.protocol.ControllerProtocol.Status;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Lease;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.Progress;
import org.actornas.search.lifecycle.ProgressListener;
import org.actornas.search.problem.ProblemKinds;
import org.actornas.search.problem.SearchParts;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Corpus.Part;
import org.actornas.text.corpus.Vocabulary;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProgressReportTest {
  private static final Duration ELAPSED = Duration.ofSeconds(1_000);
  private static final Standing STANDING =
      new Standing(3, 20, "controller", 7, 30, 4, 900, Objectives.PERPLEXITY, List.of());

  private final List<Progress> seen = new ArrayList<>();
  private final List<Progress> epochs = new ArrayList<>();
  private SearchParts parts;
  private ProgressReport report;

  @BeforeEach
  void start() throws Exception {
    Part part = new Part("text", new int[10_000]);
    SearchConfig config = new ConfigSources().resolve().settings();
    Corpus corpus = new Corpus("tiny", new Vocabulary(List.of("a", "b")), part, part, part);
    parts =
        new SearchParts(config, Path.of(""), new ProblemKinds.Shared().problem(config).on(corpus));
    report =
        new ProgressReport(
            new ProgressListener() {
              @Override
              public void progress(Progress now) {
                seen.add(now);
              }

              @Override
              public void epochFinished(Progress end) {
                epochs.add(end);
              }
            },
            parts,
            System.nanoTime() - ELAPSED.toNanos());
  }

  @Test
  void a_status_is_reported_with_its_busy_workers_and_the_speed() {
    parts.progressOf(1).set(30_000);
    parts.progressOf(2).set(20_000);

    report.status(
        new Status(
            STANDING,
            List.of(
                new WorkerStatus(
                    "worker-1",
                    "cpu",
                    Optional.of(new WorkerStatus.HeldLease(new Lease.LeaseId(9, 1, 1), "evaluate")),
                    4,
                    ""),
                new WorkerStatus("worker-2", "cpu", Optional.empty(), 4, "no task is due")),
            "",
            0,
            0,
            false));

    Progress now = seen.get(0);
    assertThat(epochs).isEmpty();
    assertThat(now.standing()).isEqualTo(STANDING);
    assertThat(now.elapsed()).isGreaterThanOrEqualTo(ELAPSED);
    assertThat(now.workers()).isEqualTo(2);
    assertThat(now.busyWorkers()).isEqualTo(1);
    assertThat(now.tokensPerSecond() * now.elapsed().toMillis() / 1000)
        .isCloseTo(50_000, within(1e-6));
  }

  @Test
  void the_end_of_an_epoch_is_reported_once() {
    report.epochFinished(new Controller.EpochFinished(STANDING, Duration.ofSeconds(40)));

    assertThat(epochs).extracting(Progress::standing).containsExactly(STANDING);
    assertThat(seen).isEmpty();
    report.status(new Status(STANDING.withRemaining(90), List.of(), "", 0, 0, false));
    assertThat(seen.get(0).remaining()).hasSeconds(90);
  }
}
