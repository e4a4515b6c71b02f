package org.actornas.runs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.json.ObjectiveRow;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunFactsTest {
  @TempDir Path run;

  @ParameterizedTest
  @CsvSource({"2, true", "-1, false"})
  void an_earlier_file_tells_the_papers_perplexity_from_a_users(int decimals, boolean ofPaper)
      throws IOException {
    String json = json(new Objective("perplexity", Objective.Goal.MIN, decimals));

    assertThat(read(json.replace(",\"of_paper\":false", "")).main().ofPaper()).isEqualTo(ofPaper);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_file_and_an_http_answer_keep_what_the_problem_declared(boolean ofPaper)
      throws IOException {
    Objective declared = new Objective("perplexity", Objective.Goal.MIN, 2, ofPaper);

    Objectives read = read(json(declared));

    assertThat(read.main()).isEqualTo(declared);
    assertThat(ObjectiveRow.of(read).objectives().main()).isEqualTo(declared);
  }

  private static String json(Objective main) throws IOException {
    return RunFacts.JSON.writeValueAsString(
        new RunFacts(
            RunFacts.VERSION,
            "r",
            "enas",
            Optional.of("fixed"),
            1,
            "",
            true,
            1,
            Optional.of(
                new Objectives(main, Objectives.Span.STAGE, List.of(Objective.REWARD), List.of())),
            Optional.empty(),
            new RunFacts.MachineFacts("", 1, "", "", 1, "cpu"),
            "",
            Map.of(),
            Map.of()));
  }

  private Objectives read(String json) throws IOException {
    Files.writeString(RunFile.FACTS.in(run), json);
    return RunFacts.read(run).objectives().orElseThrow();
  }
}
