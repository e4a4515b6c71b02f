package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.lifecycle.Signature;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopiedRunTest {
  @TempDir private Path project;
  @TempDir private Path homes;
  private final List<String> shown = new ArrayList<>();
  private Signature mine;
  private Path run;

  @BeforeEach
  void create() throws Exception {
    mine = new Signature(homes.resolve("mine"));
    run = Files.createDirectories(project.resolve("runs/r"));
    for (Path script : List.of(project.resolve("a.sh"), run.resolve("b.sh"), run.resolve("s.py"))) {
      Files.createFile(script);
    }
    Files.createFile(run.resolve("history.jsonl"));
  }

  private void resume(String settings, UnaryOperator<String> signing, boolean agrees)
      throws Exception {
    String config =
        """
        nas.search-space.decisions = [{ name = a, choices = [1, 2] }]
        nas.run.start-directory = "%s"
        nas.evaluation.kind = command
        nas { %s }
        """
            .formatted(project, settings);
    Files.writeString(run.resolve("config.conf"), signing.apply(config));
    new CopiedRun(mine, project, programs -> shown.add(programs) && agrees)
        .requireConsent(run, LifeCycle.stored(run));
  }

  @Test
  void the_users_own_run_starts_unasked() throws Exception {
    resume("evaluation.command = [sh, -c, ls]", mine::addedTo, false);
    resume("evaluation.command = [sh, a.sh]", text -> text, false);

    assertThat(shown).isEmpty();
  }

  @Test
  void the_run_of_another_user_starts_only_with_consent() throws Exception {
    Signature theirs = new Signature(homes.resolve("theirs"));

    assertThatThrownBy(() -> resume("evaluation.command = [sh, a.sh]", theirs::addedTo, false))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll("sh a.sh", "NAS_TRUST=1");
    resume("evaluation.command = [sh, a.sh]", theirs::addedTo, true);

    assertThat(shown).hasSize(2);
  }

  @Test
  void an_unsigned_run_with_code_of_its_own_asks() throws Exception {
    resume("evaluation.command = [sh, -c, ls]", text -> text, true);
    resume("evaluation.command = [sh, runs/r/b.sh]", text -> text, true);
    resume(
        "evaluation.command = [sh, a.sh], run { strategy = python, strategy-class = \"runs/r/s.py:f\" }",
        text -> text,
        true);

    assertThat(shown).hasSize(3);
    assertThat(shown.getLast()).contains("runs/r/s.py");
  }
}
