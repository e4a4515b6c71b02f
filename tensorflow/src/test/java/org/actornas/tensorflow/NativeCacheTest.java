package org.actornas.tensorflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NativeCacheTest {
  private final Properties java = new Properties();

  @TempDir private Path folder;

  @Test
  void the_setting_comes_before_home_and_home_before_the_account() throws Exception {
    Path home = Files.createDirectory(folder.resolve("my home"));
    java.setProperty("user.home", folder.toString());

    assertThat(NativeCache.folder(Map.of("HOME", home.toString(), "NAS_CACHE", "/big"), java))
        .hasToString("/big");
    assertThat(NativeCache.folder(Map.of("HOME", home.toString(), "NAS_CACHE", ""), java))
        .isEqualTo(home.resolve(".javacpp/cache"));
    Files.createFile(home.resolve(".javacpp"));
    assertThat(NativeCache.folder(Map.of("HOME", home.toString()), java))
        .isEqualTo(folder.resolve(".javacpp/cache"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ".", "/dev/null", "/no/such/home"})
  void a_user_without_a_home_gets_the_same_private_folder_each_time(String home) throws Exception {
    java.setProperty("user.home", "?");
    java.setProperty("java.io.tmpdir", folder.toString());

    Path cache = NativeCache.folder(Map.of("HOME", home), java);

    assertThat(cache).hasParent(folder).isEqualTo(NativeCache.folder(Map.of(), java));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(cache)))
        .isEqualTo("rwx------");
  }

  @Test
  void a_cache_without_a_place_names_the_setting() {
    java.setProperty("java.io.tmpdir", "/dev/null");

    assertThatThrownBy(() -> NativeCache.folder(Map.of("NAS_CACHE", "~/cache"), java))
        .hasMessageContainingAll("relative path ~/cache", "Set NAS_CACHE");
    assertThatThrownBy(() -> NativeCache.folder(Map.of(), java))
        .hasMessageContainingAll("neither HOME nor /dev/null", "Set NAS_CACHE");
  }
}
