package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.List;
import java.util.Optional;
import org.actornas.cluster.SearchLeader.HandOver;
import org.actornas.cluster.SearchLeaderCore.Confirm;
import org.actornas.cluster.SearchLeaderCore.ReportFailure;
import org.actornas.cluster.SearchLeaderCore.TellController;
import org.actornas.cluster.SearchLeaderCore.WriteFiles;
import org.actornas.controller.Controller.Ended;
import org.actornas.controller.schedule.SearchEnd;
import org.actornas.protocol.ControllerProtocol.ContinueSearch;
import org.actornas.protocol.ControllerProtocol.PauseSearch;
import org.actornas.protocol.ControllerProtocol.StopSearch;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.runs.HostedSearch;
import org.actornas.runs.results.Effort;
import org.junit.jupiter.api.Test;

class SearchLeaderCoreTest {
  private static final HostedSearch SEARCH =
      HostedSearch.accepted("run", 0, "2026-01-01T00:00:00Z", "nas {}");
  private static final Ended STOPPED =
      new Ended(new SearchEnd.Stopped("enough", Optional.empty(), List.of()), 1, Effort.NONE);
  private static final List<String> DEVICES = List.of("cpu");
  private static final TellController PAUSE = new TellController(new PauseSearch());

  private final SearchLeaderCore core = new SearchLeaderCore();
  private final HandOver first = new HandOver(TestInbox.<Done>create("first").getRef());
  private final HandOver second = new HandOver(TestInbox.<Done>create("second").getRef());

  @Test
  void a_running_search_opens_without_a_command() {
    assertThat(core.onOpened(SEARCH)).isEmpty();
  }

  @Test
  void a_new_controller_is_told_of_an_earlier_pause_and_then_of_an_earlier_stop() {
    assertThat(core.onOpened(SEARCH.at(SearchStage.PAUSED).stopping("enough")))
        .containsExactly(PAUSE, new TellController(new StopSearch("enough")));
  }

  @Test
  void commands_are_passed_on_as_long_as_there_is_a_controller() {
    assertThat(core.onForward(new PauseSearch())).isEmpty();
    core.onOpened(SEARCH);
    assertThat(core.onForward(new PauseSearch())).containsExactly(PAUSE);
    core.onOver(STOPPED);
    assertThat(core.onForward(new ContinueSearch()))
        .containsExactly(new TellController(new ContinueSearch()));
  }

  @Test
  void a_search_that_is_not_open_yet_is_handed_over_at_once() {
    assertThat(core.onHandOver(first)).containsExactly(new Confirm(first));
    core.onOpened(SEARCH);
    assertThat(core.onPaused()).isEmpty();
  }

  @Test
  void a_running_search_is_handed_over_when_its_pause_is_saved() {
    core.onOpened(SEARCH);

    assertThat(core.onHandOver(first)).containsExactly(PAUSE);
    assertThat(core.onPaused()).containsExactly(new Confirm(first));
  }

  @Test
  void only_the_latest_of_two_waiting_hand_overs_is_confirmed() {
    core.onOpened(SEARCH);
    core.onHandOver(first);

    assertThat(core.onHandOver(second)).containsExactly(PAUSE);
    assertThat(core.onPaused()).containsExactly(new Confirm(second));
  }

  @Test
  void after_the_end_a_new_hand_over_is_confirmed_at_once_and_an_earlier_one_with_its_pause() {
    core.onOpened(SEARCH);
    core.onHandOver(first);
    core.onOver(STOPPED);

    assertThat(core.onHandOver(second)).containsExactly(new Confirm(second));
    assertThat(core.onPaused()).containsExactly(new Confirm(first));
  }

  @Test
  void the_final_files_wait_for_the_nodes_to_leave() {
    core.onOpened(SEARCH);
    core.onOver(STOPPED);

    assertThat(core.onSaved()).isEmpty();
    assertThat(core.onNodesLeft(DEVICES)).containsExactly(new WriteFiles(STOPPED, DEVICES));
  }

  @Test
  void the_final_files_wait_for_the_last_checkpoint_and_not_for_that_of_a_pause() {
    core.onOpened(SEARCH.at(SearchStage.PAUSED));
    core.onOver(STOPPED);

    assertThat(core.onNodesLeft(DEVICES)).isEmpty();
    assertThat(core.onPaused()).isEmpty();
    assertThat(core.onSaved()).containsExactly(new WriteFiles(STOPPED, DEVICES));
  }

  @Test
  void a_failed_search_gets_no_final_files() {
    core.onOpened(SEARCH);
    core.onOver(new Ended(new SearchEnd.Failed("the policy failed"), 1, Effort.NONE));

    assertThat(core.onSaved()).isEmpty();
    assertThat(core.onNodesLeft(DEVICES)).containsExactly(new ReportFailure("the policy failed"));
  }
}
