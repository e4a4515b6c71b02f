package org.actornas.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The JVM ignores a pattern of bin/nas that matches nothing. */
class LauncherTest {
  private static final Pattern COMMAND =
      Pattern.compile("CompileThresholdScaling,([\\w.*]+::[\\w*]+),");

  static Stream<String> patterns() throws IOException {
    return COMMAND
        .matcher(Files.readString(Path.of("src/main/sh/nas")))
        .results()
        .map(found -> found.group(1));
  }

  @ParameterizedTest
  @MethodSource("patterns")
  void each_pattern_for_the_optimizing_compiler_names_code_that_exists(String pattern)
      throws ClassNotFoundException {
    String owner = pattern.split("::")[0];
    if (!owner.endsWith(".*")) {
      assertThat(Class.forName(owner).getDeclaredMethods())
          .extracting(Method::getName)
          .contains(pattern.split("::")[1]);
    } else if (owner.startsWith("org.actornas.")) {
      assertThat(getClass().getClassLoader().getResource(owner.replace("*", "").replace('.', '/')))
          .isNotNull();
    } else {
      assertThat(Object.class.getModule().getPackages()).contains(owner.replace(".*", ""));
    }
  }
}
