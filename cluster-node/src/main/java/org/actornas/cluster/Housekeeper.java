package org.actornas.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.actornas.protocol.HostProtocol;
import org.actornas.search.kept.KeptTrials;
import org.actornas.search.lifecycle.WorkFolders;

/**
 * Frees a worker node of the files and the kept trials of runs that are over. It keeps asking the
 * host, because the node may be down when a run ends or is deleted. The actor needs a dispatcher
 * for blocking calls.
 */
final class Housekeeper {
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  sealed interface Command {}

  private record Review() implements Command {}

  private record Answered(HostProtocol.StageOfRun run) implements Command {}

  private record Unanswered() implements Command {}

  private Housekeeper() {}

  static Behavior<Command> create(
      WorkFolders folders, KeptTrials trials, ActorRef<HostProtocol> host) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(new Review(), INTERVAL);
          return Behaviors.receive(
              (context, command) -> {
                if (command instanceof Answered answered) {
                  if (!answered.run().stage().isOpen()
                      && trials.search().equals(Optional.of(answered.run().identity()))) {
                    trials.close();
                  }
                  folders.tidy(answered.run().identity(), answered.run().stage());
                } else if (command instanceof Review) {
                  Set<String> searches = new HashSet<>(folders.review());
                  trials.search().ifPresent(searches::add);
                  for (String identity : searches) {
                    context.ask(
                        HostProtocol.StageOfRun.class,
                        host,
                        INTERVAL,
                        to -> new HostProtocol.GetStage(identity, to),
                        (run, late) -> late == null ? new Answered(run) : new Unanswered());
                  }
                }
                return Behaviors.same();
              });
        });
  }
}
