package org.actornas.tensorflow;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class CompileTest {
  private static final Device GPU = Device.gpu(0);

  @Test
  void a_brief_run_does_not_wait_for_the_compiler() {
    assertThat(Compile.AUTO.within(Duration.ofSeconds(30)).on(GPU)).isFalse();
    assertThat(Compile.AUTO.within(Duration.ofMinutes(1)).on(GPU)).isTrue();
    assertThat(Compile.AUTO.within(Duration.ZERO).on(GPU)).isTrue();
  }

  @Test
  void shared_weights_are_compiled_for_an_epoch_of_the_paper_but_not_for_the_demo() {
    SessionSettings session = new SessionSettings(GPU, 1, 1);

    assertThat(session.forSteps(400 + 2000).compiles()).isTrue();
    assertThat(session.forSteps(200).compiles()).isFalse();
  }

  @Test
  void a_choice_of_the_user_holds_for_any_run() {
    assertThat(Compile.ALWAYS.within(Duration.ofSeconds(1)).forSteps(1).on(Device.CPU)).isTrue();
    assertThat(Compile.NEVER.within(Duration.ofDays(1)).forSteps(60_000).on(GPU)).isFalse();
  }
}
