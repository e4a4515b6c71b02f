package org.actornas.deploy.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.search.InMemory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Readers either accept damaged bytes or reject them with a documented exception. They never fail
 * in any other way, and their memory use is proportional to the input size.
 */
class FuzzTest {
  @TempDir(factory = InMemory.class)
  private static Path folder;

  private static ActorTestKit kit;
  private static List<Target> targets;

  @BeforeAll
  static void open() throws Exception {
    kit = ActorTestKit.create("Fuzz");
    targets =
        List.of(
            Targets.wire(kit.system()),
            Targets.text(room("text")),
            Targets.records(room("records")),
            Targets.lexicon(room("lexicon")),
            Targets.history(room("history")),
            Targets.namedHistory(room("named-history")),
            Targets.epochs(room("epochs")),
            Targets.weightsLog(room("weights-log")),
            Targets.checkpoint(room("checkpoint")));
  }

  private static Path room(String name) throws IOException {
    return Files.createDirectory(folder.resolve(name));
  }

  @AfterAll
  static void close() {
    kit.shutdownTestKit();
  }

  static List<Target> targets() {
    return targets;
  }

  @ParameterizedTest
  @MethodSource("targets")
  void valid_bytes_are_read_and_damaged_ones_as_documented(Target target) throws Exception {
    assertThat(new Fuzzing(target).run(2_000)).as("rejected of 2,000").isGreaterThan(200);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("targets")
  void a_hundred_thousand_damaged_samples_are_read_or_rejected_as_documented(Target target)
      throws Exception {
    assertThat(new Fuzzing(target).run(100_000)).as("rejected of 100,000").isGreaterThan(10_000);
  }
}
