package org.actornas.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.transfer.FolderCopier;
import org.actornas.protocol.transfer.TransferSettings;
import org.actornas.protocol.transfer.WeightsServer;
import org.actornas.protocol.weights.WeightsAddress;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests evaluations that move between worker nodes without a shared folder. */
@Timeout(60)
class PortableProgramTest {
  /**
   * A program that counts to 30 and reports the count at which it started. It saves its count in a
   * file and resumes from there.
   */
  private static final String COUNTING =
      """
      from=$(cat count || echo 0)
      for i in $(seq $((from + 1)) 30); do
        sleep 0.05
        echo $i > new && mv new count
        echo "{\\"step\\": $i, \\"reward\\": 1}"
      done
      echo "{\\"reward\\": $from}"
      """;

  private final ActorTestKit kit = ActorTestKit.create();

  @TempDir private Path dir;
  private WeightsServer leader;
  private FolderCopier copier;

  @BeforeEach
  void listen() throws IOException {
    Duration patience = Duration.ofSeconds(20);
    TransferSettings settings =
        new TransferSettings(1 << 20, 1 << 20, patience, patience, patience, Optional.empty());
    leader =
        WeightsServer.listen(
            kit.system(),
            kit.<WeightsProtocol>createTestProbe().ref(),
            new WeightsAddress("localhost", 0, "key"),
            settings,
            dir.resolve("copies"));
    copier = new FolderCopier(leader.address(), settings);
  }

  @AfterEach
  void close() throws IOException {
    leader.close();
    kit.shutdownTestKit();
  }

  private PortableProgram on(String node, Duration interval) {
    ProgramSettings settings =
        new ProgramSettings(List.of("sh", "-c", COUNTING), Duration.ofMinutes(1), 1, 100_000);
    return new PortableProgram(
        Programs.of(settings, dir.resolve(node), Map.of(), () -> {}),
        copier,
        interval,
        () -> {},
        System::nanoTime);
  }

  /** Runs the program and simulates the loss of its node at the given step. */
  private void lose(String node, int step) {
    PortableProgram lost = on(node, Duration.ZERO);
    assertThatThrownBy(
            () ->
                lost.run(
                    "7",
                    "{}",
                    (reached, report) -> {
                      if (reached == step) {
                        lost.close();
                      }
                    }))
        .isInstanceOf(CancellationException.class);
  }

  private Report end(String node) {
    try (PortableProgram program = on(node, Duration.ofMinutes(1))) {
      return program.run("7", "{}", (step, report) -> {});
    }
  }

  @Test
  void a_program_continues_on_another_node() {
    lose("node-1", 10);
    lose("node-2", 20);

    // node-1 still has an outdated folder
    assertThat(end("node-1").reward()).isBetween(11.0, 20.0);
  }

  @Test
  void without_a_copy_it_begins_again() throws IOException {
    lose("node-1", 10);
    leader.close();

    assertThat(end("node-2").reward()).isZero();
    assertThat(dir.resolve("node-2")).isDirectoryNotContaining("glob:**.copy");
  }
}
