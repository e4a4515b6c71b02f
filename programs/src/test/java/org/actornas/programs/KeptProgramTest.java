package org.actornas.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import org.actornas.programs.command.ProgramMissingException;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.command.ProgramSettings.Folders;
import org.actornas.programs.command.ProgramSettings.WorkingDirectory;
import org.actornas.programs.process.Launch;
import org.actornas.programs.process.MarkedStream;
import org.actornas.programs.process.PythonPackage;
import org.actornas.programs.trial.EvaluationMethod;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs real processes that use {@code actornas.trials()}. */
@Timeout(60)
class KeptProgramTest {
  private static final String PYTHON = "/usr/bin/python3";
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final String LOOP =
      """
      import actornas, os, sys, time
      data = os.path.abspath('data/file')
      for count, choices in enumerate(actornas.trials(), 1):
          exec(choices['code'])
          actornas.report(reward=count)
      open('farewell', 'w').close()
      """;

  @TempDir private Path dir;

  private Program program(Duration timeout, int attempts, String... command) {
    Folders folders = new Folders(dir, WorkingDirectory.TRIAL, true);
    Program program =
        Programs.of(
            new ProgramSettings(List.of(command), timeout, attempts, 1000, folders),
            dir,
            Map.of("PYTHONPATH", PythonPackage.appendedTo(""), "PYTHONDONTWRITEBYTECODE", "1"),
            () -> {});
    program.keepAlive();
    return program;
  }

  private Program python(String script, Duration timeout, int attempts) {
    assumeTrue(Files.isExecutable(Path.of(PYTHON)), "needs Python");
    return program(timeout, attempts, PYTHON, "-c", script, "data");
  }

  private static String code(String python) {
    return "{\"code\": \"%s\"}".formatted(python);
  }

  @Tag("integration")
  @Test
  void one_process_serves_trials_that_each_have_their_folder_and_output() {
    try (Program program = python(LOOP, LONG, 1)) {
      for (int i = 1; i <= 3; i++) {
        String code = code("sys.stderr.write('no line end %d'); open('mine', 'w')".formatted(i));

        assertThat(program.run("t" + i, code).reward()).isEqualTo((double) i);
        assertThat(dir.resolve("t" + i + "/stdout.txt")).hasContent("{\"reward\": " + i + "}");
        assertThat(dir.resolve("t" + i + "/stderr.txt")).hasContent("no line end " + i);
        assertThat(dir.resolve("t" + i + "/mine")).exists();
      }
    }
    assertThat(dir.resolve("t3/farewell")).exists();
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1 / 0 | ends with: ZeroDivisionError",
        "os.kill(os.getpid(), 9) | killed by SIGKILL",
        "sys.exit(0) | printed no result",
        "time.sleep(60) | ran longer than 2 s"
      })
  void a_failure_is_explained_and_the_next_trial_gets_a_new_process(String code, String reason) {
    try (Program program = python(LOOP, Duration.ofSeconds(2), 1)) {
      program.run("a", code(""));

      assertThat(program.run("b", code(code)).failure()).contains(reason);
      assertThat(program.run("c", code("")).reward()).isEqualTo(1.0);
    }
  }

  @Tag("integration")
  @Test
  void links_serve_further_attempts_and_trials_until_the_process_ends() throws IOException {
    Files.createFile(Files.createDirectory(dir.resolve("data")).resolve("file"));
    String once = "os.path.exists('tried') or (open('tried', 'w'), 1 / 0); open(data)";
    try (Program program = python(LOOP, LONG, 2)) {
      assertThat(program.run("a", code(once)).reward()).isEqualTo(1.0);
      assertThat(program.run("b", code("open(data); open('data/file')")).reward()).isEqualTo(2.0);
    }
    assertThat(dir.resolve("a/data")).doesNotExist();
    assertThat(dir.resolve("b/data")).doesNotExist();
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({"not actornas.stopped(), 2", "True, 1"})
  void a_process_survives_early_stopping_if_it_leaves_the_trial(String goesOn, double count) {
    Thread worker = Thread.currentThread();
    String code = code("actornas.report(loss=1, step=1)\\nwhile " + goesOn + ": time.sleep(0.01)");
    try (Program program = python(LOOP, LONG, 1)) {
      assertThatThrownBy(() -> program.run("a", code, (step, result) -> worker.interrupt()))
          .isInstanceOf(CancellationException.class);

      assertThat(Thread.interrupted()).isTrue();
      assertThat(program.run("b", code("assert not actornas.stopped()")).reward()).isEqualTo(count);
    }
  }

  @Tag("integration")
  @Test
  void a_program_of_another_role_is_rejected() {
    try (Program program =
        python("from actornas._runtime.channel import *; list(Channel('supernet'))", LONG, 1)) {
      assertThatThrownBy(() -> program.run("a", "{}"))
          .isInstanceOf(ProgramMissingException.class)
          .hasMessageContainingAll("role trials", "supernet");
    }
  }

  @Test
  void an_ordinary_program_still_works_and_gets_a_warning() {
    assertThat(doubts("echo '{\"reward\": 1}'"))
        .singleElement()
        .asString()
        .contains("does not loop");
  }

  @Test
  @Tag("slow")
  void a_command_that_redirects_a_stream_still_works_and_gets_a_warning() {
    assumeTrue(Files.isExecutable(Path.of(PYTHON)), "needs Python");

    assertThat(doubts(PYTHON + " -c \"" + LOOP + "\" 2>&1"))
        .singleElement()
        .asString()
        .contains("redirects");
  }

  private List<String> doubts(String script) {
    List<String> doubts = new ArrayList<>();
    EvaluationMethod.StepListener listener =
        new EvaluationMethod.StepListener() {
          @Override
          public void reached(long step, Report result) {}

          @Override
          public void doubted(String reason) {
            doubts.add(reason);
          }
        };
    try (Program program = program(LONG, 1, "sh", "-c", script)) {
      assertThat(program.run("a", code(""), listener).reward()).isEqualTo(1.0);
      assertThat(program.run("b", code(""), listener).reward()).isEqualTo(1.0);
    }
    return doubts;
  }

  @Test
  void only_a_whole_mark_ends_the_output_of_a_trial() throws IOException {
    String first = "x".repeat(8180) + MarkedStream.MARK.substring(0, 5);
    byte[] all = (first + MarkedStream.MARK + "y").getBytes(StandardCharsets.UTF_8);
    try (MarkedStream stream = new MarkedStream(new ByteArrayInputStream(all))) {
      assertThat(new String(stream.readAllBytes(), StandardCharsets.UTF_8)).isEqualTo(first);
      assertThat(stream.read()).isEqualTo((int) 'y');
      assertThat(stream.read()).isEqualTo(-1);
    }
  }

  @Test
  void a_process_gets_no_variables_of_an_outer_trial() {
    Map<String, String> outer =
        Map.of(
            "NAS_ARCHITECTURE",
            "{}",
            "NAS_ARCHITECTURE_FILE",
            "a",
            "NAS_TRIAL_DIRECTORY",
            "b",
            "NAS_CHANNEL",
            "c");
    Folders folders = new Folders(dir, WorkingDirectory.TRIAL, true);
    ProgramSettings settings = new ProgramSettings(List.of("sh"), LONG, 1, 1000, folders);
    Launch launch = new Launch(settings, settings.commandLine(outer), outer);

    assertThat(launch.builder(dir).environment().keySet())
        .doesNotContainAnyElementsOf(outer.keySet());
  }
}
