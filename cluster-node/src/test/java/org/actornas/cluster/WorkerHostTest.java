package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.HostProtocol.Enlist;
import org.actornas.protocol.NodeProtocol;
import org.actornas.protocol.cluster.NodeDescription;
import org.actornas.protocol.cluster.NodeLoad;
import org.actornas.protocol.weights.WeightsAddress;
import org.actornas.search.WorkerCrew;
import org.actornas.search.kept.KeptTrials;
import org.actornas.tensorflow.NativeResources;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 2, unit = TimeUnit.MINUTES)
class WorkerHostTest {
  private static final NodeDescription NODE =
      new NodeDescription("node", "127.0.0.1:1", List.of("cpu"), false, 0);

  private static final NodeLoad LOAD = new NodeLoad(List.of(0.5), 1e6);

  /**
   * The fake worker crews that the host has started. A crew stops when it is drained, and fails
   * when it receives {@code SearchOver}.
   */
  private final BlockingQueue<ActorRef<WorkerCrew.Command>> crews = new LinkedBlockingQueue<>();

  private final BlockingQueue<ActorRef<WorkerCrew.Command>> drained = new LinkedBlockingQueue<>();

  private final BlockingQueue<ActorRef<WorkerCrew.Rejection>> rejections =
      new LinkedBlockingQueue<>();
  private final BlockingQueue<String> departures = new LinkedBlockingQueue<>();
  private volatile boolean isTextMissing;
  private volatile boolean hasLongLeases;
  private ActorTestKit kit;
  private ManualTime time;
  private TestProbe<HostProtocol> host;
  private ActorRef<WorkerHost.Command> workers;

  @BeforeEach
  void start() {
    kit =
        ActorTestKit.create(
            ManualTime.config().withFallback(ConfigFactory.load("application-test")));
    time = ManualTime.get(kit.system());
    host = kit.createTestProbe();
    workers =
        kit.spawn(
            WorkerHost.create(
                new WorkerHost.Partners(
                    NODE,
                    this::prepare,
                    host.ref(),
                    Duration.ZERO,
                    () -> departures.add("left"),
                    new KeptTrials())));
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private WorkerHost.PreparedCrew prepare(NodeProtocol.Assigned search) throws IOException {
    if (isTextMissing) {
      throw new IOException("there is no text");
    }
    return new WorkerHost.PreparedCrew(
        rejected -> {
          rejections.add(rejected);
          return crew();
        },
        () -> 7,
        () -> 0,
        () -> Optional.of(LOAD),
        new NativeResources((resource, failure) -> {}));
  }

  private Behavior<WorkerCrew.Command> crew() {
    return Behaviors.setup(
        context -> {
          crews.add(context.getSelf());
          return Behaviors.receiveMessage(
              message -> {
                if (message instanceof WorkerCrew.Drain) {
                  drained.add(context.getSelf());
                  return hasLongLeases ? Behaviors.same() : Behaviors.stopped();
                }
                throw new IllegalStateException("a crew that fails");
              });
        });
  }

  @Test
  void an_assigned_search_gets_a_crew_and_the_host_learns_what_it_does() throws Exception {
    assertThat(enlisted().session()).isEmpty();

    assign("session-1");
    nextCrew();

    Enlist enlist = awaitEnlisted(next -> next.tokens() == 7);
    assertThat(enlist.node()).isEqualTo(NODE);
    assertThat(enlist.session()).isEqualTo("session-1");
    assertThat(enlist.load()).hasValue(LOAD);
  }

  @Test
  void a_new_leader_gets_a_new_crew_after_the_old_one_has_ended() throws Exception {
    assign("session-1");
    ActorRef<WorkerCrew.Command> old = nextCrew();

    assign("session-2");

    host.expectTerminated(old);
    nextCrew();
    awaitEnlisted(next -> next.tokens() == 14);
  }

  @Test
  void the_host_learns_why_there_are_no_workers_and_the_node_tries_again() throws Exception {
    isTextMissing = true;
    assign("session-1");
    awaitEnlisted(next -> next.failure().contains("there is no text"));

    isTextMissing = false;
    time.timePasses(WorkerHost.RETRY_DELAY);

    nextCrew();
  }

  @Test
  void the_host_learns_why_the_controller_rejects_the_workers() throws Exception {
    assign("session-1");
    nextCrew();

    rejections.take().tell(new WorkerCrew.Rejection("node-1", "another corpus"));

    awaitEnlisted(next -> next.failure().contains("another corpus"));
  }

  @Test
  void a_node_with_another_text_reads_it_again_later() throws Exception {
    assign("session-1");
    ActorRef<WorkerCrew.Command> rejected = nextCrew();
    rejections.take().tell(new WorkerCrew.Rejection("node-1", "another corpus"));
    awaitEnlisted(next -> next.failure().contains("another corpus"));

    time.timePasses(WorkerHost.RETRY_DELAY);

    host.expectTerminated(rejected);
    nextCrew();
    awaitEnlisted(next -> next.failure().isEmpty());
  }

  @Test
  void a_crew_that_has_failed_is_replaced_after_a_while() throws Exception {
    assign("session-1");
    ActorRef<WorkerCrew.Command> failing = nextCrew();

    failing.tell(new WorkerCrew.SearchOver());

    host.expectTerminated(failing);
    while (crews.isEmpty()) {
      enlisted(); // time passes
    }
  }

  @Test
  void a_drained_node_leaves_when_its_crew_has_ended() throws Exception {
    assign("session-1");
    nextCrew();

    enlisted().replyTo().tell(new NodeProtocol.Drain());

    assertThat(departures.poll(30, TimeUnit.SECONDS)).isEqualTo("left");
    assign("session-2");
    assertThat(enlisted().session()).isEqualTo("session-1");
  }

  @Test
  void a_process_that_ends_waits_until_no_worker_is_left() throws Exception {
    assign("session-1");
    ActorRef<WorkerCrew.Command> crew = nextCrew();
    TestProbe<WorkerHost.Ended> process = kit.createTestProbe();

    workers.tell(new WorkerHost.End(process.ref()));

    process.expectMessage(new WorkerHost.Ended());
    host.expectTerminated(crew);
  }

  @Test
  void a_crew_finishes_its_leases_before_the_node_works_on_another_search() throws Exception {
    assign("session-1");
    ActorRef<WorkerCrew.Command> crew = nextCrew();

    assign("session-2", "another run");

    assertThat(drained.poll(30, TimeUnit.SECONDS)).isEqualTo(crew);
    nextCrew();
  }

  @Test
  void a_crew_finishes_its_leases_if_the_node_gets_its_search_back() throws Exception {
    hasLongLeases = true;
    assign("session-1");
    ActorRef<WorkerCrew.Command> crew = nextCrew();
    assign("session-2", "another run");
    assertThat(drained.poll(30, TimeUnit.SECONDS)).isEqualTo(crew);

    assign("session-1");

    assertThat(drained.poll(30, TimeUnit.SECONDS)).as("the crew, which still runs").isEqualTo(crew);
    crew.tell(new WorkerCrew.SearchOver());
    host.expectTerminated(crew);
  }

  private void assign(String session) {
    assign(session, "run");
  }

  private void assign(String session, String run) {
    enlisted()
        .replyTo()
        .tell(
            new NodeProtocol.Assigned(
                session,
                run,
                "nas {}",
                kit.<ControllerProtocol>createTestProbe().ref(),
                new WeightsAddress("core", 1, "key"),
                "run-1"));
  }

  private ActorRef<WorkerCrew.Command> nextCrew() throws InterruptedException {
    ActorRef<WorkerCrew.Command> crew = crews.poll(30, TimeUnit.SECONDS);
    assertThat(crew).as("a crew").isNotNull();
    return crew;
  }

  private Enlist awaitEnlisted(Predicate<Enlist> expected) {
    Enlist next = enlisted();
    while (!expected.test(next)) {
      next = enlisted();
    }
    return next;
  }

  /** Lets time pass until the node offers its devices again. */
  private Enlist enlisted() {
    for (int attempt = 0; ; attempt++) {
      time.timePasses(WorkerHost.ENLIST_INTERVAL);
      try {
        return host.expectMessageClass(Enlist.class, Duration.ofMillis(100));
      } catch (AssertionError notYet) { // the actor may not have started its timer yet
        if (attempt == 300) {
          throw notYet;
        }
      }
    }
  }
}
