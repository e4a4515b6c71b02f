package org.actornas.deploy.command;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.ClusterException;
import org.actornas.cluster.client.ClusterStatus;
import org.actornas.deploy.terminal.WaitScreen;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Remarks;
import org.actornas.search.text.Printable;
import org.jspecify.annotations.Nullable;

/** Prints from which lines an awaited search has read one of its first results. */
final class AwaitedQuotes {
  private final ClusterClient client;
  private final WaitScreen screen;
  private final Set<String> quoted = new HashSet<>();

  /** The answer to {@code GET /api/run}. */
  record QuotedRun(@Nullable QuotedTrial best) {}

  record QuotedTrial(long step, @Nullable List<Remarks.NamedText> quotes) {}

  AwaitedQuotes(ClusterClient client, WaitScreen screen) {
    this.client = client;
    this.screen = screen;
  }

  void update(ClusterStatus status) throws InterruptedException {
    ClusterStatus.Details now = status.search();
    if (now == null
        || now.standing().objectives().span() != Objectives.Span.SEARCH
        || (now.epoch() == 1 && now.done() == 0)
        || quoted.contains(status.run())) {
      return;
    }
    try {
      QuotedTrial best =
          client.get("run", List.of(Map.entry("run", status.run())), QuotedRun.class).best();
      if (best != null && quoted.add(status.run()) && best.quotes() != null) {
        for (Remarks.NamedText quote : best.quotes()) {
          screen.print(
              Printable.of(
                  "trial %d of %s read %s from: %s"
                      .formatted(best.step(), status.run(), quote.name(), quote.text())));
        }
      }
    } catch (ClusterException e) {
      // a later request catches up
    }
  }
}
