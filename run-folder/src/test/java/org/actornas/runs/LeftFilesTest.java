package org.actornas.runs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.runs.LeftFiles.Cause;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeftFilesTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"LIMIT, Too large., false", "UNDELIVERED, In /evaluation.max-files/7., true"})
  void the_cause_does_not_depend_on_the_sentence(Cause cause, String sentence, boolean isDue)
      throws IOException {
    LeftFiles left = new LeftFiles(cause, "a", sentence, List.of("model"));
    left.write(folder);

    assertThat(LeftFiles.in(folder)).contains(left);
    assertThat(LeftFiles.areDue(folder, "a")).isEqualTo(isDue);
    assertThat(LeftFiles.areDue(folder, "b")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"LIMIT, evaluation.max-files is 5.", "UNDELIVERED, No room.", "UNDELIVERED, ''"})
  void a_note_with_only_a_sentence_keeps_its_meaning(Cause cause, String text) throws IOException {
    Files.writeString(folder.resolve(KeptFiles.LEFT), text);

    assertThat(LeftFiles.in(folder)).contains(new LeftFiles(cause, "", text, List.of()));
  }
}
