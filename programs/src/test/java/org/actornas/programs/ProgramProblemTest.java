package org.actornas.programs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.UnaryOperator;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.Presentation;
import org.junit.jupiter.api.Test;

class ProgramProblemTest {
  private final ProgramProblem problem =
      new ProgramProblem(
          ProgramSearches.of(100, false, UnaryOperator.identity()),
          Architecture::text,
          new Presentation() {},
          () -> {
            throw new AssertionError("a reader of runs needs no program");
          });

  @Test
  void a_program_has_no_shared_training_and_no_final_candidates_whatever_the_keys_say() {
    assertThat(problem.schedule().shared().minibatches()).isZero();
    assertThat(problem.schedule().candidates().count()).isZero();
    assertThat(problem.finals()).isEmpty();
  }

  @Test
  void without_objectives_the_reward_of_the_command_counts() {
    assertThat(problem.objectives()).isEqualTo(Objectives.REWARD);
    assertThat(problem.identity()).containsOnlyKeys("nas.evaluation.command");
  }
}
