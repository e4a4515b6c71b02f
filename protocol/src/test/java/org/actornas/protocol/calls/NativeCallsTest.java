package org.actornas.protocol.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NativeCallsTest {
  private final List<String> log = Collections.synchronizedList(new ArrayList<>());
  private final NativeCalls<AutoCloseable> calls =
      callsOn(
          () -> {
            log.add("open");
            return () -> log.add("close");
          });

  @AfterEach
  void stop() {
    join(calls.close());
  }

  @Test
  void calls_run_in_order_between_one_open_and_one_close() {
    List<CompletionStage<Boolean>> results = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      String name = "call " + i;
      results.add(calls.call(resource -> log.add(name)));
    }
    join(calls.close());
    join(calls.close());

    assertThat(results).allSatisfy(result -> assertThat(join(result)).isTrue());
    assertThat(log)
        .hasSize(102)
        .startsWith("open", "call 0", "call 1")
        .endsWith("call 99", "close");
  }

  @Test
  void the_thread_delivers_a_result_before_it_starts_the_next_call() {
    CompletableFuture<Void> allQueued = new CompletableFuture<>();
    CompletionStage<Void> delivered =
        calls.call(resource -> allQueued.join()).thenRun(() -> logWithThread("first result"));
    CompletionStage<Boolean> second = calls.call(resource -> logWithThread("second call"));

    allQueued.complete(null);
    join(delivered);
    join(second);

    assertThat(log).containsExactly("open", "first result on model", "second call on model");
  }

  @Test
  void closing_interrupts_a_call_that_waits_but_not_the_closing_itself() throws Exception {
    CountDownLatch begun = new CountDownLatch(1);
    CompletionStage<Boolean> waiting =
        calls.call(
            resource -> {
              begun.countDown();
              try {
                Thread.sleep(60_000);
                return false;
              } catch (InterruptedException e) {
                return log.add("interrupted");
              }
            });
    begun.await();

    join(calls.close());

    assertThat(join(waiting)).isTrue();
    assertThat(log).containsExactly("open", "interrupted", "close");
  }

  @Test
  void a_call_that_fails_does_not_stop_the_next() {
    CompletionStage<Object> failing =
        calls.call(
            resource -> {
              throw new IllegalArgumentException("bad shape");
            });

    assertThatThrownBy(() -> join(failing)).hasRootCauseMessage("bad shape");
    assertThat(this.<Integer>join(calls.call(resource -> 3))).isEqualTo(3);
  }

  @Test
  void a_call_after_close_fails_without_opening_the_resource() {
    join(calls.close());

    assertThatThrownBy(() -> join(calls.call(resource -> 1)))
        .hasMessageContaining("closed before the call");
    assertThat(log).isEmpty();
  }

  @Test
  void a_resource_that_could_not_be_opened_is_opened_by_the_next_call() {
    AtomicInteger attempts = new AtomicInteger();
    NativeCalls<AutoCloseable> failingOnce =
        callsOn(
            () -> {
              if (attempts.getAndIncrement() == 0) {
                throw new IllegalStateException("no device");
              }
              return () -> log.add("close");
            });

    assertThatThrownBy(() -> join(failingOnce.call(resource -> 1)))
        .hasRootCauseMessage("no device");
    assertThat(this.<Integer>join(failingOnce.call(resource -> 2))).isEqualTo(2);
    join(failingOnce.close());
    assertThat(log).containsExactly("close");
  }

  private boolean logWithThread(String event) {
    return log.add(event + " on " + Thread.currentThread().getName());
  }

  private static NativeCalls<AutoCloseable> callsOn(Supplier<AutoCloseable> open) {
    return NativeCalls.onOwnThread("model", UnaryOperator.identity(), open);
  }

  private <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
