package org.actornas.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.event.Logging;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;

/** An actor system with remoting on its own port, and an actor that accepts remote requests. */
final class RemoteNode implements AutoCloseable {
  private static final String NAME = "nas";
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final ControllerProtocol.Status ANSWER =
      new ControllerProtocol.Status(
          new Standing(
              1,
              1,
              "shared",
              1,
              1,
              1,
              1,
              Objectives.PERPLEXITY,
              Report.NamedNumber.all(
                  Map.of(
                      "mean_perplexity",
                      1.0,
                      "best_perplexity",
                      1.0,
                      "mean_reward",
                      1.0,
                      "baseline",
                      1.0,
                      "mean_entropy",
                      1.0,
                      "buffer_size",
                      1))),
          List.of(),
          "",
          0,
          0,
          false);

  private final ActorTestKit kit;
  private final TestProbe<ControllerProtocol> asked;
  private final TestProbe<ControllerProtocol.Status> answered;
  private final TestProbe<Logging.LogEvent> logged;

  private RemoteNode(ActorTestKit kit) {
    this.kit = kit;
    this.asked = kit.createTestProbe("controller", ControllerProtocol.class);
    this.answered = kit.createTestProbe(ControllerProtocol.Status.class);
    this.logged = kit.createTestProbe(Logging.LogEvent.class);
    Adapter.toClassic(kit.system())
        .eventStream()
        .subscribe(Adapter.toClassic(logged.ref()), Logging.LogEvent.class);
  }

  static RemoteNode start(Config akka) {
    Config base =
        ConfigFactory.parseString(
            """
            akka.actor.provider = remote
            akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
            akka.remote.use-unsafe-remote-features-outside-cluster = on
            akka.remote.warn-about-direct-use = off
            """);
    return new RemoteNode(
        ActorTestKit.create(NAME, akka.withFallback(base).withFallback(ConfigFactory.load())));
  }

  ActorSystem<?> system() {
    return kit.system();
  }

  private Address address() {
    return Adapter.toClassic(kit.system()).provider().getDefaultAddress();
  }

  int port() {
    return (int) address().port().get();
  }

  /** Sends a request to the actor of another node. */
  void ask(RemoteNode other) {
    send(other, new ControllerProtocol.GetStatus(answered.ref()));
  }

  /** Sends a message to the actor of another node. */
  void send(RemoteNode other, ControllerProtocol message) {
    String path = ActorRefResolver.get(other.system()).toSerializationFormat(other.asked.ref());
    ActorRef<ControllerProtocol> controller = ActorRefResolver.get(system()).resolveActorRef(path);
    controller.tell(message);
  }

  /** Expects the request of another node and answers it. */
  void expectAnswerFrom(RemoteNode other) {
    ControllerProtocol.GetStatus question =
        asked.expectMessageClass(ControllerProtocol.GetStatus.class, PATIENCE);
    assertThat(question.replyTo().path().address()).isEqualTo(other.address());
    question.replyTo().tell(ANSWER);
  }

  void expectAnswer() {
    assertThat(answered.receiveMessage(PATIENCE)).isEqualTo(ANSWER);
  }

  /** Requires that no other request has arrived yet. */
  void expectNothingMore() {
    asked.expectNoMessage(Duration.ZERO);
  }

  /** Waits until this node logs that it can't connect to another one. */
  void awaitRejectionBy(RemoteNode other) {
    Pattern failure =
        Pattern.compile(
            "\\[outbound connection to \\[%1$s], .* stream] Upstream failed.*|Outbound control stream to \\[%1$s] failed.*"
                .formatted(other.address()),
            Pattern.DOTALL);
    var _ = awaitLogged(failure);
  }

  /** Waits until Akka logs a message that matches the pattern in full. */
  Logging.LogEvent awaitLogged(Pattern text) {
    return logged
        .fishForMessage(
            PATIENCE,
            event ->
                text.matcher(event.message().toString()).matches()
                    ? FishingOutcomes.complete()
                    : FishingOutcomes.continueAndIgnore())
        .get(0);
  }

  /** Does not wait for termination, because Akka's TLS streams can take many seconds to close. */
  @Override
  public void close() {
    kit.system().terminate();
  }
}
