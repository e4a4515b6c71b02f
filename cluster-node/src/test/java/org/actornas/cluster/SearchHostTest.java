package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.actornas.cluster.disk.RunsDisk;
import org.actornas.cluster.hosting.NodeSettings;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.HostProtocol.Answered;
import org.actornas.protocol.HostProtocol.Overview;
import org.actornas.protocol.NodeProtocol;
import org.actornas.protocol.cluster.NodeDescription;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.runs.HostedSearch;
import org.actornas.runs.SearchBook;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the host with searches whose corpus is missing. */
@Tag("integration")
class SearchHostTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final String SMALL = "nas { run.recipe = fixed, model.hidden-size = 8 }";

  @TempDir private Path runs;
  private final AtomicLong now = new AtomicLong();
  private final RunsDisk disk = new RunsDisk(Path.of("/runs"), now::get);
  private ActorTestKit kit;
  private TestProbe<Answered> answers;

  @BeforeEach
  void start() throws Exception {
    kit =
        ActorTestKit.create(
            ConfigFactory.parseString("akka.actor.testkit.typed.filter-leeway = 30 s")
                .withFallback(ConfigFactory.load("local-akka")));
    answers = kit.createTestProbe();
    Files.createDirectory(runs.resolve("run"));
    SearchBook.open(runs)
        .save(
            HostedSearch.accepted(
                "run",
                0,
                "2026-01-01T00:00:00Z",
                "nas.corpus.path = \"%s\"".formatted(runs.resolve("nowhere"))));
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void the_host_answers_while_its_disk_stalls() {
    ActorRef<HostProtocol> host = host();
    awaitStage(host, SearchStage.BROKEN);
    CompletableFuture<Void> repaired = new CompletableFuture<>();
    CompletableFuture<Void> stalled = new CompletableFuture<>();
    disk.searches()
        .execute(
            () -> {
              stalled.complete(null);
              repaired.join();
            });
    stalled.join();

    host.tell(new HostProtocol.Pause("", answers.ref()));
    assertThat(overview(host).searches()).hasSize(1);
    now.addAndGet(Duration.ofSeconds(20).toNanos());
    host.tell(new HostProtocol.Stop("", "enough", answers.ref()));
    assertThat(answers.receiveMessage(PATIENCE))
        .isEqualTo(
            new Answered(
                false,
                "nothing was changed, because the disk of the folder /runs has not answered for 20 s"));

    repaired.complete(null);
    assertThat(answers.receiveMessage(PATIENCE).done()).as("the pause").isTrue();
  }

  @Test
  void a_command_that_cannot_be_saved_is_rejected() throws Exception {
    ActorRef<HostProtocol> host = host();
    awaitStage(host, SearchStage.BROKEN);
    Path saved = runs.resolve("run").resolve(SearchBook.FILE);
    Path aside = Files.move(saved, runs.resolve("aside"));
    Files.createDirectories(saved.resolve("not empty"));

    host.tell(new HostProtocol.Pause("", answers.ref()));

    assertThat(answers.receiveMessage(PATIENCE))
        .satisfies(answer -> assertThat(answer.done()).isFalse())
        .satisfies(answer -> assertThat(answer.message()).contains("nothing was changed"));
    Files.delete(saved.resolve("not empty"));
    Files.delete(saved);
    Files.move(aside, saved);
    host.tell(new HostProtocol.Continue("", answers.ref()));
    assertThat(answers.receiveMessage(PATIENCE).message()).isEqualTo("search run is not paused");
    host.tell(new HostProtocol.Pause("", answers.ref()));
    assertThat(answers.receiveMessage(PATIENCE).done()).isTrue();
    assertThat(saved).content().contains("\"paused\"");
  }

  @Test
  void a_search_waits_until_there_is_room_and_one_with_a_higher_priority_goes_first() {
    ActorRef<HostProtocol> host = host();
    awaitStage(host, SearchStage.BROKEN);

    for (String run : List.of("second", "third")) {
      host.tell(new HostProtocol.Submit(run, SMALL, 0, 1, "ada", answers.ref()));
      assertThat(answers.receiveMessage(PATIENCE)).isEqualTo(new Answered(true, run));
    }
    host.tell(new HostProtocol.Stop("", "enough", answers.ref()));
    assertThat(answers.receiveMessage(PATIENCE).message())
        .isEqualTo("several searches are open. Name one of them: run, second, third");
    assertThat(stages(host)).containsExactly("run broken", "second queued", "third queued");
    host.tell(new HostProtocol.Prioritize("third", 1, answers.ref()));
    assertThat(answers.receiveMessage(PATIENCE).message()).isEqualTo("third has priority 1");

    assertThat(stages(host))
        .hasSize(3)
        .contains("second queued")
        .first()
        .isIn("third starting", "third running");
    host.tell(new HostProtocol.Stop("second", "enough", answers.ref()));
    assertThat(answers.receiveMessage(PATIENCE).message()).isEqualTo("second is stopped");
    assertThat(stages(host)).endsWith("second stopped");
  }

  @Test
  void a_search_that_makes_room_still_shows_its_epoch() {
    ActorRef<HostProtocol> host = host();
    host.tell(new HostProtocol.Submit("first", SMALL, 1, 1, "ada", answers.ref()));
    answers.receiveMessage(PATIENCE);
    awaitStage(host, SearchStage.RUNNING);

    host.tell(new HostProtocol.Submit("second", SMALL, 2, 1, "ada", answers.ref()));

    Awaitility.await("first makes room")
        .atMost(PATIENCE)
        .until(() -> stages(host).contains("first queued"));
    assertThat(overview(host).searches().get(1).status())
        .hasValueSatisfying(status -> assertThat(status.standing().epoch()).isOne());
  }

  @Test
  void a_preempted_search_is_saved_as_queued_until_a_later_host_leads_it() throws Exception {
    ActorRef<HostProtocol> host = host();
    host.tell(new HostProtocol.Submit("first", SMALL, 1, 1, "ada", answers.ref()));
    answers.receiveMessage(PATIENCE);
    awaitStage(host, SearchStage.RUNNING);

    host.tell(new HostProtocol.Prioritize("run", 2, answers.ref()));
    Awaitility.await().atMost(PATIENCE).until(() -> stages(host).contains("first queued"));
    awaitSaved("first", SearchStage.QUEUED);

    kit.stop(host, PATIENCE);
    ActorRef<HostProtocol> next = host();
    next.tell(new HostProtocol.Pause("run", answers.ref()));
    Awaitility.await().atMost(PATIENCE).until(() -> stages(next).contains("first running"));
    assertThat(overview(next).searches().get(0).waiting()).isTrue();
    awaitSaved("first", SearchStage.QUEUED);
    enlistNodeWithoutPrograms(next);
    assertThat(overview(next).searches().get(0).waiting()).isFalse();
    awaitSaved("first", SearchStage.RUNNING);
  }

  private void enlistNodeWithoutPrograms(ActorRef<HostProtocol> host) {
    host.tell(
        new HostProtocol.Enlist(
            new NodeDescription("a", "a:1", List.of("cpu"), false, 0),
            "",
            0,
            "",
            Optional.empty(),
            kit.<NodeProtocol>createTestProbe().ref(),
            ""));
  }

  /** The host answers while it saves whose turn it is. */
  private void awaitSaved(String run, SearchStage stage) {
    Awaitility.await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(SearchBook.stage(runs.resolve(run))).contains(stage));
  }

  @Test
  void a_queued_search_warns_at_once_if_no_node_may_run_its_program() {
    ActorRef<HostProtocol> host = host();
    String program = "nas.evaluation { kind = command, command = [echo] }";

    host.tell(new HostProtocol.Submit("program", program, -1, 1, "ada", answers.ref()));
    answers.receiveMessage(PATIENCE);

    assertThat(overview(host).searches().get(1).message())
        .as("after a restart, the nodes are only reconnecting")
        .doesNotContain("allow-programs");
    enlistNodeWithoutPrograms(host);
    assertThat(overview(host).searches().get(1).message()).contains("cluster.allow-programs");
  }

  @Test
  void a_stopped_search_is_resumed_even_if_the_status_no_longer_lists_it() throws Exception {
    for (int number = 10; number < 35; number++) {
      saveEnded("s" + number, "2025-01-01T00:00:%dZ".formatted(number), SearchStage.STOPPED);
    }
    ActorRef<HostProtocol> host = host();
    assertThat(stages(host)).contains("s34 stopped").doesNotContain("s10 stopped");

    assertThat(resume(host, "s10")).isEqualTo("s10 is resumed");
    assertThat(resume(host, "s34")).isEqualTo("s34 is resumed");

    assertThat(stages(host)).contains("s10 queued", "s34 queued").doesNotContain("s34 stopped");
    assertThat(SearchBook.search(runs.resolve("s10")))
        .contains(
            HostedSearch.accepted("s10", -1, "2025-01-01T00:00:10Z", SMALL).at(SearchStage.QUEUED));
  }

  @Test
  void a_search_that_cannot_be_resumed_says_why() throws Exception {

    saveEnded("trained", "2025-01-01T00:00:00Z", SearchStage.STOPPED);
    Files.createDirectories(runs.resolve("trained/checkpoints/from-scratch"));
    ActorRef<HostProtocol> host = host();

    host.tell(new HostProtocol.Amend("run", "nas.search.epochs = 99", "", answers.ref()));
    assertThat(answers.receiveMessage(PATIENCE).message()).contains("has not ended", "nas stop");
    assertThat(resume(host, "trained")).contains("cannot be resumed", "nas train");
    assertThat(resume(host, "other")).isEqualTo("there is no search other");
    assertThat(resume(host, "./trained")).isEqualTo("there is no search ./trained");
  }

  private void saveEnded(String run, String accepted, SearchStage stage) throws Exception {
    Files.writeString(Files.createDirectory(runs.resolve(run)).resolve("config.conf"), SMALL);
    SearchBook.open(runs)
        .save(
            HostedSearch.accepted(run, -1, accepted, SMALL).stopping("enough").over(stage, "end"));
  }

  private String resume(ActorRef<HostProtocol> host, String run) {
    host.tell(new HostProtocol.Continue(run, answers.ref()));
    return answers.receiveMessage(PATIENCE).message();
  }

  private List<String> stages(ActorRef<HostProtocol> host) {
    return overview(host).searches().stream()
        .map(search -> search.run() + " " + search.stage().label())
        .toList();
  }

  @Test
  void an_invalid_search_is_rejected() {
    ActorRef<HostProtocol> host = host();

    assertThat(submit(host)).contains("nas.search.epoch");
    assertThat(submit(host)).contains("nas.search.epoch");
  }

  /** Submits an invalid search and returns the reason of the rejection. */
  private String submit(ActorRef<HostProtocol> host) {
    host.tell(new HostProtocol.Submit("next", "nas.search.epoch = 3", 0, 1, "ada", answers.ref()));
    Answered answer = answers.receiveMessage(PATIENCE);
    assertThat(answer.done()).isFalse();
    return answer.message();
  }

  @Test
  void a_former_host_does_not_answer() {
    ActorRef<HostProtocol> old = host();
    awaitStage(old, SearchStage.BROKEN);
    ActorRef<HostProtocol> next = host();
    awaitStage(next, SearchStage.BROKEN);

    LoggingTestKit.warn("host-overtaken")
        .expect(
            kit.system(),
            () -> {
              old.tell(new HostProtocol.Pause("", answers.ref()));
              return null;
            });

    answers.expectNoMessage();
    old.tell(new HostProtocol.Pause("", answers.ref()));
    old.tell(new HostProtocol.Stop("", "enough", answers.ref()));
    answers.expectNoMessage();
    next.tell(new HostProtocol.Pause("", answers.ref()));
    assertThat(answers.receiveMessage(PATIENCE).done()).isTrue();
    next.tell(new HostProtocol.Continue("", answers.ref()));
    assertThat(answers.receiveMessage(PATIENCE).done()).isTrue();
  }

  private ActorRef<HostProtocol> host() {
    try {
      return kit.spawn(
          SearchHost.create(
              new SearchHost.Partners(
                  new SubmittedRuns(
                      new NodeSettings(
                          new ConfigSources()
                              .assignment("run.directory=\"" + runs + "\"")
                              .assignment("cluster.weights-port=0")
                              .resolve()
                              .on(1)
                              .settings(),
                          "core",
                          1,
                          Optional.empty()),
                      "code",
                      Clock.systemUTC()),
                  1,
                  () ->
                      new ClusterView(
                          "127.0.0.1:1",
                          List.of(
                              new ClusterView.Member("a", "a:1", List.of("worker"), "up", true))),
                  Clock.systemUTC(),
                  System::nanoTime,
                  new HashMap<>(),
                  disk)),
          DispatcherSelector.blocking());
    } catch (InvalidConfigException e) {
      throw new AssertionError(e);
    }
  }

  private void awaitStage(ActorRef<HostProtocol> host, SearchStage stage) {
    Awaitility.await(stage.label())
        .atMost(PATIENCE)
        .until(() -> overview(host).searches().get(0).stage(), now -> now == stage);
  }

  private Overview overview(ActorRef<HostProtocol> host) {
    TestProbe<Overview> overview = kit.createTestProbe();
    host.tell(new HostProtocol.GetOverview(overview.ref()));
    return overview.receiveMessage(PATIENCE);
  }

  @Test
  void only_an_ended_search_is_deleted_and_its_successor_has_another_identity() throws Exception {
    ActorRef<HostProtocol> host = host();
    String identity = SearchBook.search(runs.resolve("run")).orElseThrow().identity();
    awaitStage(host, SearchStage.BROKEN);
    assertThat(isDone(host, new HostProtocol.Remove("run", answers.ref()))).isFalse();
    assertThat(isDone(host, new HostProtocol.Remove("..", answers.ref()))).isFalse();
    assertThat(stageOf(host, identity).isOpen()).isTrue();
    assertThat(isDone(host, new HostProtocol.Stop("run", "enough", answers.ref()))).isTrue();
    assertThat(stageOf(host, identity)).isEqualTo(SearchStage.STOPPED);
    assertThat(isDone(host, new HostProtocol.Remove("run", answers.ref()))).isTrue();
    assertThat(stages(host)).isEmpty();
    assertThat(stageOf(host, "of-another-folder-1")).isEqualTo(SearchStage.STOPPED);
    assertThat(isDone(host, new HostProtocol.Submit("run", SMALL, 0, 1, "ada", answers.ref())))
        .isTrue();
    assertThat(stageOf(host, identity)).isEqualTo(SearchStage.NONE);
    assertThat(overview(host).searches().get(0).submitter()).isEqualTo("ada");
  }

  private boolean isDone(ActorRef<HostProtocol> host, HostProtocol command) {
    host.tell(command);
    return answers.receiveMessage(PATIENCE).done();
  }

  private SearchStage stageOf(ActorRef<HostProtocol> host, String identity) {
    TestProbe<HostProtocol.StageOfRun> node = kit.createTestProbe();
    host.tell(new HostProtocol.GetStage(identity, node.ref()));
    return node.receiveMessage(PATIENCE).stage();
  }
}
