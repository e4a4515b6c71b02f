package org.actornas.programs.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PythonPackageTest {
  @Test
  void the_build_has_the_package() {
    assertThat(Path.of(PythonPackage.appendedTo(""), "actornas", "__init__.py")).exists();
  }

  @Test
  void a_folder_in_a_jar_follows_the_path_of_the_user() {
    assertThat(PythonPackage.appendedTo("/mine", "jar:file:/a%20b/w.jar!/python/actornas"))
        .isEqualTo("/mine:/a b/w.jar/python");
  }

  @Test
  void a_place_that_python_cannot_read_is_left_out() {
    assertThat(PythonPackage.appendedTo("/mine", "jar:nested:/a.jar/!w.jar!/python/actornas"))
        .isEqualTo("/mine");
  }

  @Test
  void an_unescaped_url_does_not_stop_programs() {
    assertThat(PythonPackage.appendedTo("mine", "jar:file:/a b/w.jar!/python/actornas"))
        .isEqualTo("mine");
  }
}
