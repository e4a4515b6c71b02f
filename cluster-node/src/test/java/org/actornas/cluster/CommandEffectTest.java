package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import java.util.List;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.HostProtocol.Answered;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.runs.HostedSearch;
import org.actornas.runs.HostedSearch.Hosting;
import org.junit.jupiter.api.Test;

class CommandEffectTest {
  private static final HostedSearch RUNNING =
      HostedSearch.accepted("run", 0, "2026-01-01T00:00:00Z", "nas {}");
  private static final HostedSearch PAUSED = RUNNING.at(SearchStage.PAUSED);
  private static final ActorRef<Answered> USER = TestInbox.<Answered>create().getRef();
  private static final HostProtocol.SearchCommand PAUSE = new HostProtocol.Pause("run", USER);
  private static final HostProtocol.SearchCommand RESUME = new HostProtocol.Continue("run", USER);
  private static final HostProtocol.SearchCommand STOP =
      new HostProtocol.Stop("run", "enough", USER);

  @Test
  void a_running_search_can_be_paused_and_a_paused_one_goes_on() {
    CommandEffect pause = CommandEffect.of(PAUSE, RUNNING, Hosting.WORKING, true);

    assertThat(pause.search()).contains(PAUSED);
    assertThat(pause.forward()).contains(new ControllerProtocol.PauseSearch());
    assertThat(pause.answer()).isEqualTo(new Answered(true, "run is paused"));
    assertThat(CommandEffect.of(RESUME, PAUSED, Hosting.WORKING, true).search()).contains(RUNNING);
  }

  @Test
  void impossible_commands_are_rejected_with_the_reason() {
    assertThat(CommandEffect.of(PAUSE, PAUSED, Hosting.WORKING, true).answer())
        .isEqualTo(new Answered(false, "search run is paused already"));
    assertThat(CommandEffect.of(RESUME, RUNNING, Hosting.WORKING, true).answer())
        .isEqualTo(new Answered(false, "search run is not paused"));
  }

  @Test
  void a_search_is_stopped_at_once_if_it_has_no_results_or_cannot_save_them() {
    HostedSearch over = RUNNING.over(SearchStage.STOPPED, "enough");
    assertThat(CommandEffect.of(STOP, RUNNING, Hosting.WAITING, true).search()).contains(over);
    assertThat(CommandEffect.of(STOP, RUNNING, Hosting.QUEUED, false).search()).contains(over);
    for (Hosting now : List.of(Hosting.WORKING, Hosting.QUEUED)) {
      assertThat(CommandEffect.of(STOP, RUNNING, now, true).search())
          .contains(RUNNING.stopping("enough"));
    }
  }

  @Test
  void a_search_is_stopped_once() {
    for (CommandEffect again :
        List.of(
            CommandEffect.of(STOP, RUNNING.stopping("enough"), Hosting.WORKING, true),
            CommandEffect.of(STOP, RUNNING, Hosting.ENDING, true))) {
      assertThat(again.search()).isEmpty();
      assertThat(again.answer()).isEqualTo(new Answered(true, "run is ending already"));
    }
  }
}
