package org.actornas.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.programs.command.ProgramMissingException;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.process.ProcessFamily;
import org.actornas.programs.process.Watchdog;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Report.NamedNumber;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Starts real processes. */
@Timeout(60)
class ProgramTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration SHORT = Duration.ofMillis(400);
  private static final String ARCHITECTURE = "{\"layers\": 2}";

  @TempDir private Path dir;

  private static ProgramSettings settings(String script, Duration timeout, int attempts) {
    return new ProgramSettings(List.of("sh", "-c", script), timeout, attempts, 1000);
  }

  private Report run(ProgramSettings settings) {
    try (Program program = Programs.of(settings, dir, Map.of("GIVEN", "yes"), () -> {})) {
      return program.run("task-1", ARCHITECTURE);
    }
  }

  private Report run(String script) {
    return run(settings(script, LONG, 1));
  }

  private Path file(String name) {
    return dir.resolve("task-1").resolve(name);
  }

  /** Whether the process named in a PID file is still running. A zombie counts as terminated. */
  private boolean runs(String fileWithPid) throws IOException {
    return runs(Long.parseLong(Files.readString(file(fileWithPid)).strip()));
  }

  private static boolean runs(long pid) throws IOException {
    Path stat = Path.of("/proc", Long.toString(pid), "stat");
    return Files.exists(stat) && !Files.readString(stat).contains(") Z ");
  }

  @Tag("integration")
  @Test
  void a_limit_on_silence_spares_a_program_that_prints_and_ends_one_that_does_not() {
    String dots = "for i in 1 2 3 4 5 6; do printf . >&2; sleep 0.5; done; echo '{\"reward\": 1}'";
    List<Report> reports = new ArrayList<>();
    for (String script : List.of(dots, "sleep 60")) {
      try (Program program =
          Programs.of(settings(script, Duration.ofSeconds(2), 1), dir, Map.of(), () -> {})) {
        program.limitOnlySilence();
        reports.add(program.run("task-1", ARCHITECTURE));
      }
    }

    assertThat(reports.get(0).failure()).isEmpty();
    assertThat(reports.get(1).failure()).contains("printed nothing for 2 s");
  }

  @Test
  void a_program_that_ends_normally_without_a_result_is_not_repeated() {
    assertThat(run(settings("echo once >>count", LONG, 3)).lacksResult()).isTrue();
    assertThat(file("count")).hasContent("once");
  }

  @Test
  void the_last_line_with_a_reward_counts() {
    Report result =
        run(
            """
            echo training
            echo '{"step": 1, "reward": 0.2}'
            echo '{"reward": 0.75, "accuracy": 0.9, "epochs": 3, "device": "cpu", "spread": NaN}'
            echo '{"step": 2} and {other text}'
            """);

    assertThat(result)
        .isEqualTo(
            Report.of(
                0.75, List.of(new NamedNumber("accuracy", 0.9), new NamedNumber("epochs", 3.0))));
  }

  @Test
  void a_loss_is_a_negative_reward() {
    assertThat(run("printf '{\"loss\": 0.5}'"))
        .isEqualTo(Report.of(-0.5, List.of(new NamedNumber("loss", 0.5))));
  }

  @Test
  void the_result_of_each_step_is_reported_even_if_the_training_has_diverged() {
    List<String> steps = new ArrayList<>();
    String script =
        """
        echo '{"step": 1, "loss": 0.5}'
        echo '{"step": 2, "loss": null}'
        echo '{"step": 3, "loss": NaN}'
        echo '{"step": 4, "loss": Infinity}'
        echo '{"loss": 0.25}'
        """;

    try (Program program = Programs.of(settings(script, LONG, 1), dir, Map.of(), () -> {})) {
      program.run(
          "task-1", ARCHITECTURE, (step, result) -> steps.add(step + ": " + result.reward()));
    }

    assertThat(steps).containsExactly("1: -0.5", "2: NaN", "3: NaN", "4: NaN");
  }

  @Test
  void python_prints_each_line_at_once() {
    assertThat(run("echo \"{\\\"reward\\\": $PYTHONUNBUFFERED}\"").reward()).isEqualTo(1);
  }

  @Test
  void the_program_finds_the_architecture_in_its_folder_and_environment() throws IOException {
    run("cat - architecture.json; echo; echo \"$NAS_ARCHITECTURE $NAS_ARCHITECTURE_FILE $GIVEN\"");

    assertThat(Files.readString(file("stdout.txt")))
        .isEqualTo(
            "%s\n%s %s yes\n".formatted(ARCHITECTURE, ARCHITECTURE, file("architecture.json")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"no-such-program", "./no-such-program"})
  void a_missing_program_is_an_error_that_names_it(String name) {
    ProgramSettings settings = new ProgramSettings(List.of(name), LONG, 3, 1000);

    assertThatThrownBy(() -> run(settings))
        .isInstanceOf(ProgramMissingException.class)
        .hasMessageStartingWith("The program '" + name + "' does not exist.");
  }

  @Test
  void an_object_without_a_result_is_quoted() {
    assertThat(run("echo \"{'accuracy': 0.3}\"").failure())
        .startsWith("The program printed no result. The line {'accuracy': 0.3} has no number");
  }

  @Test
  void a_result_on_stderr_counts_only_if_stdout_has_none() {
    String logged = "echo 'INFO:root:{\"reward\": 1}' >&2";

    assertThat(run(logged).reward()).isEqualTo(1);
    assertThat(run("echo '{\"reward\": 2}'; " + logged).reward()).isEqualTo(2);
    assertThat(run("echo '{\"reward\": ?}'; " + logged).hasFailed()).isTrue();
  }

  @Test
  void garbage_is_no_result() {
    assertThat(run("echo 0.9; echo '[1]'").failure())
        .isEqualTo(
            "The program printed no result. Its last line must be like {\"reward\": 0.9}. Its"
                + " output is in "
                + file("stdout.txt")
                + ".");
  }

  @ParameterizedTest
  @CsvSource({
    "{\"reward\": NaN}, reward NaN",
    "{\"reward\": -Infinity}, reward -Infinity",
    "{\"loss\": Infinity}, loss Infinity",
    "{\"loss\": 1e999}, loss Infinity",
    "{\"reward\": null}, reward null"
  })
  void a_reward_must_be_a_finite_number(String line, String value) {
    assertThat(run("echo '" + line + "'").failure())
        .startsWith("The program printed the " + value + ", which is not a finite number. ");
  }

  @Tag("integration")
  @Test
  void a_program_that_ignores_signals_is_killed_with_its_children_when_its_time_is_up()
      throws IOException {
    String script = "trap '' TERM INT; sleep 1000 & echo $! > child; echo $$ > parent; wait";

    Report result = run(settings(script, SHORT, 1));

    assertThat(result.failure())
        .startsWith(
            "The program was killed because it ran longer than 0.4 s, the evaluation.timeout. ");
    assertThat(settings(script, SHORT, 1).allowsMoreTime(result)).isFalse();
    assertThat(settings(script, SHORT.plusMillis(1), 1).allowsMoreTime(result)).isTrue();
    assertThat(runs("parent")).isFalse();
    assertThat(runs("child")).isFalse();
  }

  @Test
  void children_that_outlive_the_program_are_killed() throws IOException {
    Report result =
        run(
            """
            sleep 1000 & echo $! > child
            setsid sh -c 'echo $$ > daemon; exec sleep 1000' &
            env -i sh -c 'sleep 1000 & echo $! > bare'
            until [ -s daemon ]; do :; done
            echo '{"reward": 1}'
            """);

    assertThat(result.reward()).isEqualTo(1);
    assertThat(runs("child")).isFalse();
    assertThat(runs("daemon")).isFalse();
    assertThat(runs("bare")).isFalse();
  }

  @Test
  void children_are_killed_where_setsid_is_not_installed() throws IOException {
    Path programs = Files.createDirectory(dir.resolve("programs"));
    for (String name : List.of("sh", "sleep")) {
      Files.createSymbolicLink(programs.resolve(name), Path.of("/bin", name));
    }
    String script = "sleep 1000 & echo $! > child; echo '{\"reward\": 1}'";
    Map<String, String> path = Map.of("PATH", programs.toString());

    try (Program program = Programs.of(settings(script, LONG, 1), dir, path, () -> {})) {
      assertThat(program.run("task-1", ARCHITECTURE).reward()).isEqualTo(1);
    }
    assertThat(runs("child")).isFalse();
  }

  @Test
  void only_programs_whose_worker_has_crashed_are_killed_before_an_evaluation() throws Exception {
    Process crashed = new ProcessBuilder("true").start();
    crashed.waitFor();
    Process orphan = evaluationOf(crashed.pid());
    Process other = evaluationOf(ProcessHandle.current().pid());

    run("true");

    assertThat(runs(orphan.pid())).isFalse();
    assertThat(runs(other.pid())).isTrue();
    other.destroyForcibly();
  }

  /** Starts a process that looks like an evaluation launched by the nas process {@code owner}. */
  private Process evaluationOf(long owner) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("sleep", "1000");
    builder.environment().put("NAS_MARK", owner + " 1-2-3");
    return builder.start();
  }

  @Test
  void a_program_finds_its_earlier_files_only_if_they_are_of_the_same_architecture()
      throws IOException {
    assertThat(run("echo 5 > saved; exit 1").reward()).isNaN();
    assertThat(run("echo '{\"reward\":' $(cat saved) '}'").reward()).isEqualTo(5);

    Files.writeString(file("architecture.json"), "{\"layers\": 3}");

    assertThat(run("cat saved").failure()).contains("No such file");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "yes",
        "tr '\\0' x < /dev/zero",
        "yes & until grep -q missing stdout.txt; do :; done; exit 3"
      })
  void endless_output_is_cut(String script) throws IOException {
    assertThat(run(settings(script, SHORT, 1)).failure()).isNotEmpty();

    assertThat(Files.readString(file("stdout.txt")))
        .contains("\n[The middle is missing. Only 1000 bytes are kept.]\n")
        .hasSizeLessThan(1100);
  }

  @Test
  void a_long_output_keeps_its_beginning_and_its_end() throws IOException {
    String all =
        IntStream.rangeClosed(1, 30_000).mapToObj(i -> i + "\n").collect(Collectors.joining());
    String kept =
        all.substring(0, 500)
            + "\n[The middle is missing. Only 1000 bytes are kept.]\n"
            + all.substring(all.length() - 500);

    run(settings("seq 30000; exit 1", LONG, 2));

    assertThat(Files.readString(file("stdout.txt")))
        .isEqualTo(kept + "\n[The program starts again.]\n" + kept);
  }

  @Test
  void a_program_and_its_children_can_clean_up_before_they_end() throws IOException {
    String script =
        """
        sh -c 'trap "sleep 0.2; : > child-saved; exit" TERM; : > ready; sleep 1000 & wait' &
        trap ': > saved; echo "{\\"reward\\": 1}"; exit' TERM
        until [ -e ready ]; do :; done
        echo '{"step": 1, "reward": 0}'
        wait
        """;
    Thread worker = Thread.currentThread();
    try (Program program = Programs.of(settings(script, LONG, 1), dir, Map.of(), () -> {})) {
      assertThatThrownBy(
              () -> program.run("task-1", ARCHITECTURE, (step, result) -> worker.interrupt()))
          .isInstanceOf(CancellationException.class);
    }

    assertThat(Thread.interrupted()).isTrue();
    assertThat(file("saved")).exists();
    assertThat(file("child-saved")).exists();
  }

  @Tag("integration")
  @Test
  void the_watchdog_ends_a_program_when_its_pipe_closes() throws Exception {
    ProcessBuilder builder = new ProcessBuilder("setsid", "sleep", "1000");
    ProcessFamily family = ProcessFamily.create(builder.environment());
    Process program = builder.start();
    Process daemon = builder.start();
    Process watchdog = new ProcessBuilder(Watchdog.COMMAND).start();

    try (OutputStream pipe = watchdog.getOutputStream()) {
      pipe.write((program.pid() + " " + family.mark() + "\n").getBytes(StandardCharsets.UTF_8));
    }

    assertThat(program.waitFor()).as("ended by SIGTERM").isEqualTo(143);
    assertThat(daemon.waitFor()).as("ended by SIGKILL").isEqualTo(137);
  }

  @Test
  void a_reward_after_the_kept_output_counts() {
    assertThat(run("head -c 1000000 /dev/zero | tr '\\0' x; echo; echo '{\"reward\": 1}'").reward())
        .isEqualTo(1);
  }

  @Test
  void a_failed_attempt_is_repeated() {
    String script = "echo >> attempts; [ $(wc -l < attempts) = 3 ] && echo '{\"reward\": 1}'";

    assertThat(run(settings(script, LONG, 2)).reward()).isNaN();
    assertThat(run(settings(script, LONG, 2)).reward()).isEqualTo(1);
  }

  @Test
  void the_log_has_each_failure_that_another_attempt_follows() {
    ListAppender<ILoggingEvent> logged = new ListAppender<>();
    logged.start();
    Logger log = (Logger) LoggerFactory.getLogger(Program.class);
    log.addAppender(logged);
    try {
      run(settings("echo >> attempts; exit $(wc -l < attempts)", LONG, 3));
    } finally {
      log.detachAppender(logged);
    }

    assertThat(logged.list)
        .extracting(ILoggingEvent::getMessage)
        .containsExactly("evaluation-repeated", "evaluation-repeated");
    assertThat(logged.list.get(1).getKeyValuePairs())
        .extracting(pair -> String.valueOf(pair.value))
        .satisfiesExactly(
            evaluation -> assertThat(evaluation).isEqualTo("task-1"),
            reason -> assertThat(reason).contains("exit code 2"));
  }

  @Test
  void the_output_of_each_attempt_is_kept() throws IOException {
    run(settings("echo >> attempts; wc -l < attempts; exit 1", LONG, 2));

    assertThat(Files.readString(file("stdout.txt")))
        .isEqualToIgnoringNewLines("1[The program starts again.]2");
    assertThat(file("stderr.txt")).isEmptyFile();
  }

  @Test
  void a_failure_names_the_signal_that_killed_the_program() {
    assertThat(run("kill -KILL $$").failure())
        .startsWith(
            "The program was killed by SIGKILL, perhaps because memory ran out (exit code 137)");
    assertThat(run("kill -SEGV $$").failure())
        .startsWith("The program was killed by SIGSEGV (exit code 139)");
  }

  @Test
  void a_failure_quotes_the_last_line_of_stderr() {
    String script =
        """
        echo '{"reward": 1}'
        printf 'Traceback\\n\\033[31mValueError: no layers\\033[0m\\n\\n' >&2
        exit 2
        """;

    assertThat(run(script).failure())
        .isEqualTo(
            "The program failed with exit code 2 (%s ends with: ValueError: no layers)."
                .formatted(file("stderr.txt")));
  }

  @Test
  void close_kills_a_running_program() throws Exception {
    CountDownLatch running = new CountDownLatch(1);
    String script = "sleep 1000 & echo $! > child; wait";
    Program program = Programs.of(settings(script, LONG, 3), dir, Map.of(), running::countDown);
    CompletableFuture<Report> result =
        CompletableFuture.supplyAsync(() -> program.run("task-1", ARCHITECTURE));
    running.await();

    program.close();

    assertThat(runs("child")).isFalse();
    assertThatThrownBy(result::join).hasCauseInstanceOf(CancellationException.class);
    assertThatThrownBy(() -> program.run("task-2", ARCHITECTURE))
        .isInstanceOf(CancellationException.class);
  }

  @Test
  void an_interrupt_kills_the_program() throws IOException {
    String script = "echo $$ > parent; exec sleep 1000";
    Program program =
        Programs.of(settings(script, LONG, 3), dir, Map.of(), Thread.currentThread()::interrupt);

    assertThatThrownBy(() -> program.run("task-1", ARCHITECTURE))
        .isInstanceOf(CancellationException.class);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(runs("parent")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"setsid", "env -i"})
  void the_only_child_of_a_brief_program_is_killed(String wrapper) throws IOException {
    run(wrapper + " sh -c 'echo $$ > child; exec sleep 100' & until [ -s child ]; do :; done");

    assertThat(runs("child")).isFalse();
  }

  @Test
  void a_brief_program_without_children_needs_no_search_of_all_processes() throws Exception {
    ProcessBuilder builder = new ProcessBuilder("true");
    ProcessFamily family = ProcessFamily.create(builder.environment());
    boolean isAlone = false;
    // other tests may start many threads at the same moment
    for (int i = 0; i < 20 && !isAlone; i++) {
      Process program = builder.start();
      program.waitFor();
      isAlone = family.hasEndedWith(program);
    }

    assertThat(isAlone).isTrue();
  }
}
