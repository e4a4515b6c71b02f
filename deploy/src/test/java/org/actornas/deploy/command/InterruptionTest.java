package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.actornas.deploy.command.Interruption.Cause;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class InterruptionTest {
  private final List<String> happened = new ArrayList<>();
  private final Interruption interruption =
      new Interruption(() -> happened.add("announced"), code -> happened.add("halt " + code));

  @Test
  void the_first_signal_is_announced_and_asks_the_command_to_stop() {
    interruption.onInterrupt(cause -> happened.add("stop for " + cause));

    interruption.interrupted(Cause.SIGTERM);

    assertThat(happened).containsExactly("announced", "stop for SIGTERM");
    assertThat(interruption.cause()).contains(Cause.SIGTERM);
  }

  @Test
  void only_the_last_action_is_called() {
    interruption.onInterrupt(cause -> happened.add("old"));
    interruption.onInterrupt(cause -> happened.add("new"));

    interruption.interrupted(Cause.SIGHUP);

    assertThat(happened).containsExactly("announced", "new");
    assertThat(interruption.exitCode()).isEqualTo(129);
  }

  @Test
  void the_second_signal_ends_the_process_at_once() {
    interruption.onInterrupt(cause -> happened.add("stop"));

    interruption.interrupted(Cause.SIGINT);
    interruption.interrupted(Cause.SIGINT);

    assertThat(happened).containsExactly("announced", "stop", "halt 130");
  }

  @Test
  void a_signal_before_the_command_is_ready_stops_it_as_soon_as_it_is() {
    interruption.interrupted(Cause.SIGINT);
    interruption.onInterrupt(cause -> happened.add("stop for " + cause));

    assertThat(happened).containsExactly("announced", "stop for SIGINT");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void a_signal_of_the_operating_system_is_received() throws Exception {
    CountDownLatch heard = new CountDownLatch(1);
    // the JVM ignores SIGWINCH by default, so a late signal is harmless
    Signals.Before before = Signals.handle("WINCH", heard::countDown);
    try {
      new ProcessBuilder("kill", "-WINCH", Long.toString(ProcessHandle.current().pid()))
          .inheritIO()
          .start()
          .waitFor();

      assertThat(heard.await(10, TimeUnit.SECONDS)).isTrue();
    } finally {
      before.restore();
    }
  }
}
