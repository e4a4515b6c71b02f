package org.actornas.weights.block;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.ArrayList;
import java.util.List;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.actornas.protocol.WeightsProtocol.Average;
import org.actornas.protocol.WeightsProtocol.Averaged;
import org.actornas.protocol.WeightsProtocol.Meeting;
import org.actornas.protocol.WeightsProtocol.Rejected;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.work.Lease.LeaseId;
import org.junit.jupiter.api.Test;

class AllReduceTest {
  private final List<Answer> answers = new ArrayList<>();
  private final AllReduce allReduce = new AllReduce((request, answer) -> answers.add(answer));

  @Test
  void all_get_the_mean_when_the_last_one_arrives() {
    arrive(1, "winner", 1, 20, 1, deltas(1, 2, 3));
    arrive(2, "yardstick", 1, 20, 0, deltas(9, 9, 9));
    assertThat(answers).isEmpty();

    arrive(3, "winner", 1, 20, 0, deltas(1, 2, 3));

    assertThat(answers)
        .containsExactly(new Averaged(3, deltas(1, 2, 3)), new Averaged(1, deltas(1, 2, 3)));
  }

  @Test
  void a_repeated_request_counts_once_and_gets_the_same_mean() {
    arrive(1, "winner", 1, 20, 0, deltas(4, 0, 0));
    arrive(2, "winner", 1, 20, 0, deltas(4, 0, 0));
    assertThat(answers).isEmpty();
    arrive(3, "winner", 1, 20, 1, deltas(4, 0, 0));
    arrive(4, "winner", 1, 40, 1, deltas(1, 1, 1));

    arrive(5, "winner", 1, 20, 0, deltas(4, 0, 0));

    assertThat(answers).extracting(Answer::request).containsExactly(2L, 3L, 5L);
    assertThat(answers.get(2)).isEqualTo(new Averaged(5, deltas(4, 0, 0)));
  }

  @Test
  void workers_of_different_attempts_never_meet() {
    arrive(1, "winner", 1, 60, 0, deltas(1, 1, 1));
    arrive(2, "winner", 2, 20, 1, deltas(1, 1, 1));
    arrive(3, "winner", 1, 60, 1, deltas(1, 1, 1));

    assertThat(answers).hasOnlyElementsOfType(Rejected.class);
    assertThat(answers).extracting(Answer::request).containsExactly(1L, 3L);
  }

  @Test
  void notes_reach_all_as_they_are() {
    BlockDelta first = BlockDelta.note("a", 0.1f, 3);
    BlockDelta second = BlockDelta.note("b", 1e-9f);
    arrive(1, "winner", 1, 20, 0, List.of(first));
    arrive(2, "winner", 1, 20, 1, List.of(second));

    assertThat(answers)
        .containsExactly(
            new Averaged(1, List.of(first, second)), new Averaged(2, List.of(first, second)));
  }

  @Test
  void all_learn_that_one_has_diverged() {
    arrive(1, "winner", 1, 20, 0, deltas(1, 1, 1));
    arrive(2, "winner", 1, 20, 1, List.of());

    assertThat(answers).containsExactly(new Averaged(1, List.of()), new Averaged(2, List.of()));
  }

  @Test
  void models_of_different_sizes_are_rejected() {
    arrive(1, "winner", 1, 20, 0, deltas(1, 1, 1));
    arrive(2, "winner", 1, 20, 1, deltas(1, 1, 1, 1, 1, 1));

    assertThat(answers).hasSize(2).hasOnlyElementsOfType(Rejected.class);
  }

  private void arrive(
      long request, String training, int attempt, long step, int part, List<BlockDelta> deltas) {
    Meeting meeting = new Meeting(training, new LeaseId(7, attempt, 1), step, part, 2);
    allReduce.take(new Average(request, meeting, deltas, TestInbox.<Answer>create().getRef()));
  }

  private static List<BlockDelta> deltas(float... values) {
    return List.of(new BlockDelta(new BlockName("a"), 0, Bfloat16.pack(values), 3));
  }

  @Test
  void gradients_get_their_plain_mean() {
    arrive(1, "winner", 1, 1, 0, gradient(4, 0, -1));
    arrive(2, "winner", 1, 1, 1, gradient(0, 2, -2));

    assertThat(answers)
        .containsExactly(
            new Averaged(1, gradient(2, 1, -1.5f)), new Averaged(2, gradient(2, 1, -1.5f)));
  }

  private static List<BlockDelta> gradient(float... values) {
    return List.of(new BlockDelta(BlockDelta.GRADIENT, 0, Bfloat16.pack(values)));
  }
}
