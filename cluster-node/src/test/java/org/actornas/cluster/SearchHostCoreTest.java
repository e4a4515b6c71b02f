package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.stream.Stream;
import org.actornas.cluster.SearchHostCore.Action;
import org.actornas.cluster.SearchHostCore.CancelRetry;
import org.actornas.cluster.SearchHostCore.DivideNodes;
import org.actornas.cluster.SearchHostCore.Lead;
import org.actornas.cluster.SearchHostCore.Preempt;
import org.actornas.cluster.SearchHostCore.RetryLater;
import org.actornas.cluster.SearchHostCore.StopLeader;
import org.actornas.cluster.SearchHostCore.TellLeader;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.ControllerProtocol.ContinueSearch;
import org.actornas.protocol.ControllerProtocol.PauseSearch;
import org.actornas.protocol.ControllerProtocol.StopSearch;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.HostProtocol.Answered;
import org.actornas.protocol.NodeProtocol.Assigned;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.weights.WeightsAddress;
import org.actornas.runs.HostedSearch;
import org.actornas.runs.HostedSearch.Hosting;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/** Each test begins with room for one search, and with a leader that opens the search "a". */
class SearchHostCoreTest {
  private static final HostedSearch A = search("a", 0);
  private static final HostedSearch URGENT = search("urgent", 1);
  private static final ActorRef<Answered> USER = TestInbox.<Answered>create().getRef();

  private final SearchQueue searches = new SearchQueue(1);
  private final SearchHostCore core = new SearchHostCore(searches, () -> NOPLogger.NOP_LOGGER);

  private static HostedSearch search(String run, int priority) {
    return HostedSearch.accepted(run, priority, "2026-01-01T00:00:00Z", "nas {}");
  }

  private static Action forward(ControllerProtocol message) {
    return new TellLeader("a", new SearchLeader.Forward(message));
  }

  private LedSearch a() {
    return searches.search("a").orElseThrow();
  }

  /** The new actions, without the divisions of the nodes. */
  private List<Action> actions() {
    return core.actions().stream().filter(action -> !(action instanceof DivideNodes)).toList();
  }

  private void offer() {
    ActorRef<ControllerProtocol> controller = TestInbox.<ControllerProtocol>create().getRef();
    Assigned work =
        new Assigned(
            "session", "a", "nas {}", controller, new WeightsAddress("core", 1, "key"), "run-1");
    core.onOffered(a(), work);
    assertThat(core.actions()).containsExactly(new DivideNodes());
  }

  private void preempt() {
    core.onAccepted(URGENT);
    assertThat(actions()).containsExactly(new Preempt("a"));
  }

  private List<Action> obey(HostProtocol.SearchCommand command) {
    CommandEffect effect = core.effectOf(command, run -> true);
    core.onSaved(effect.search().orElseThrow(), effect.forward());
    return actions();
  }

  @BeforeEach
  void accept() {
    core.onAccepted(A);
    assertThat(actions()).containsExactly(new Lead(A));
  }

  @Test
  void a_new_host_leads_the_first_saved_search_and_those_that_were_being_stopped() {
    HostedSearch stopping = search("b", 0).stopping("enough");
    SearchQueue saved = new SearchQueue(1);
    Stream.of(A, stopping, URGENT, search("c", 2).at(SearchStage.PAUSED)).forEach(saved::add);

    assertThat(new SearchHostCore(saved, () -> NOPLogger.NOP_LOGGER).actions())
        .containsExactly(new Lead(stopping), new Lead(URGENT), new DivideNodes());
  }

  @Test
  void a_search_is_resumed_only_after_it_has_stopped_and_only_by_its_name() {
    HostProtocol.Continue unnamed = new HostProtocol.Continue("", USER);
    assertThat(obey(new HostProtocol.Stop("a", "enough", USER))).hasSize(1);
    assertThat(core.effectOf(unnamed, run -> true).answer().message()).contains("still saving");

    core.onEndSaved(A.over(SearchStage.STOPPED, "enough"));

    assertThat(core.effectOf(unnamed, run -> true).answer().message()).contains("give its name");
    assertThat(core.reopens(new HostProtocol.Continue("a", USER))).isTrue();
  }

  @Test
  void a_command_changes_nothing_until_it_is_saved() {
    assertThat(core.effectOf(new HostProtocol.Pause("a", USER), run -> true).search()).isPresent();

    assertThat(core.actions()).isEmpty();
    assertThat(a().saved()).isEqualTo(A);
  }

  @Test
  void a_command_for_an_unknown_search_is_refused() {
    assertThat(core.effectOf(new HostProtocol.Pause("b", USER), run -> true).answer())
        .isEqualTo(new Answered(false, "no search b is open"));
  }

  @Test
  void a_leader_that_still_opens_its_search_gets_a_pause_and_a_stop() {
    assertThat(obey(new HostProtocol.Pause("", USER))).containsExactly(forward(new PauseSearch()));
    assertThat(obey(new HostProtocol.Stop("", "enough", USER)))
        .containsExactly(forward(new StopSearch("enough")));
    assertThat(a().hosting()).isEqualTo(Hosting.READING);
  }

  @Test
  void a_queued_search_that_has_begun_gets_a_leader_for_its_stop_although_there_is_no_room() {
    core.onAccepted(search("b", 0));

    assertThat(obey(new HostProtocol.Stop("b", "enough", USER)))
        .containsExactly(new Lead(search("b", 0).stopping("enough")));
  }

  @Test
  void the_next_search_is_led_only_when_the_preempted_leader_is_gone() {
    offer();
    preempt();

    core.onHandedOver(a());
    assertThat(actions()).containsExactly(new StopLeader("a"));
    assertThat(a().hosting()).isEqualTo(Hosting.QUEUED);
    core.onLeaderGone();
    assertThat(actions()).containsExactly(new Lead(URGENT));
  }

  @Test
  void a_preempted_search_continues_if_its_slot_is_no_longer_needed() {
    preempt();
    obey(new HostProtocol.Prioritize("urgent", -1, USER));

    core.onHandedOver(a());

    assertThat(actions()).containsExactly(forward(new ContinueSearch()));
  }

  @Test
  void a_preempted_search_that_a_user_has_paused_stays_paused() {
    preempt();
    obey(new HostProtocol.Pause("a", USER));
    obey(new HostProtocol.Prioritize("urgent", -1, USER));
    obey(new HostProtocol.Pause("urgent", USER));

    core.onHandedOver(a());

    assertThat(actions()).isEmpty();
  }

  @Test
  void a_search_that_ends_while_it_is_preempted_keeps_its_leader() {
    offer();
    preempt();
    core.onOver(a(), List.of());

    core.onHandedOver(a());

    assertThat(actions()).doesNotContain(new StopLeader("a"));
    assertThat(a().hosting()).isEqualTo(Hosting.ENDING);
  }

  @Test
  void the_nodes_leave_a_search_before_its_leader_is_told_to_finish() {
    offer();

    core.onOver(a(), List.of("cpu"));

    assertThat(a().work()).isEmpty();
    assertThat(core.actions())
        .containsExactly(
            new DivideNodes(), new TellLeader("a", new SearchLeader.Finish(List.of("cpu"))));
  }

  @Test
  void a_search_that_ends_while_it_is_paused_is_closed() {
    offer();
    obey(new HostProtocol.Pause("a", USER));
    core.onOver(a(), List.of());
    core.actions();

    core.onEndSaved(a().saved().over(SearchStage.FINISHED, "done"));

    assertThat(actions()).containsExactly(new StopLeader("a"), new CancelRetry("a"));
    assertThat(searches.missing("a")).isEqualTo("search a is over");
  }

  @Test
  void a_broken_search_is_led_again_after_its_delay() {
    core.onBroken(a(), "the disk is full");
    core.onLeaderGone();
    assertThat(actions()).containsExactly(new StopLeader("a"), new RetryLater("a", Retries.FIRST));

    core.onRetry("a");

    assertThat(actions()).containsExactly(new Lead(A));
  }

  @Test
  void a_search_whose_end_cannot_be_saved_is_led_again_only_when_its_leader_is_gone() {
    offer();
    core.onOver(a(), List.of());
    core.onBroken(a(), "its end cannot be saved");
    core.actions();

    core.onRetry("a");
    assertThat(actions()).isEmpty();
    core.onLeaderGone();
    assertThat(actions()).containsExactly(new Lead(A));
  }

  @Test
  void a_broken_search_stops_at_once_and_is_not_tried_again() {
    core.onBroken(a(), "the disk is full");
    core.onLeaderGone();
    core.actions();

    assertThat(obey(new HostProtocol.Stop("a", "enough", USER)))
        .containsExactly(new CancelRetry("a"));
    core.onRetry("a");
    assertThat(actions()).isEmpty();
  }

  @Test
  void a_late_retry_leaves_a_working_search_alone() {
    offer();

    core.onRetry("a");

    assertThat(actions()).isEmpty();
    assertThat(a().hosting()).isEqualTo(Hosting.WORKING);
  }
}
