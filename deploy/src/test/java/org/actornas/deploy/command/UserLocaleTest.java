package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class UserLocaleTest {
  /**
   * Locales that expose locale-dependent code. Turkish does not capitalize "i" as "I", and Egyptian
   * Arabic uses non-ASCII digits.
   */
  private static final String LOCALE =
      "-Duser.language=tr -Duser.country=TR -Duser.language.format=ar -Duser.country.format=EG";

  @TempDir private Path folder;

  @Test
  void commands_do_not_depend_on_the_language_of_the_user() throws Exception {
    run(SmallSearch.arguments(folder, "run", "--run-id", "run"));
    run(List.of("report", folder.resolve("run").toString(), "--permutations", "9"));

    assertThat(Files.readString(folder.resolve("run").resolve("epochs.csv")))
        .matches("\\p{ASCII}+");
  }

  private void run(List<String> arguments) throws Exception {
    Path output = folder.resolve("output.txt");
    Process nas =
        SmallSearch.process(
            output, List.of(), arguments, Path.of(""), Map.of("JAVA_TOOL_OPTIONS", LOCALE));
    assertThat(nas.waitFor()).as(Files.readString(output)).isZero();
  }
}
