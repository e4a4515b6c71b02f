package org.actornas.tensorflow;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KernelCacheTest {
  private static final CudaDriver.Model AMPERE = new CudaDriver.Model("A100", 8, 0);
  private static final CudaDriver.Model HOPPER = new CudaDriver.Model("H100", 9, 0);

  @TempDir Path cache;

  @Test
  void each_compute_capability_has_its_folder_and_a_process_with_two_has_none() {
    KernelCache both = new KernelCache();

    assertThat(both.add(cache, AMPERE)).endsWith("sm_80").isEqualTo(both.add(cache, AMPERE));
    assertThat(new KernelCache().add(cache, HOPPER)).endsWith("sm_90");
    assertThat(both.add(cache, HOPPER)).isEmpty();
  }

  @Test
  void a_torn_kernel_is_deleted_and_a_whole_one_stays() throws Exception {
    Path folder = Path.of(new KernelCache().add(cache, AMPERE));
    Path whole = Files.write(folder.resolve("1"), new byte[] {0x0a, 2, 'a', 'b'});
    Path torn = Files.write(folder.resolve("2"), new byte[] {0x0a, 2, 'a'});

    assertThat(new KernelCache().add(cache, AMPERE)).isEqualTo(folder.toString());
    assertThat(whole).exists();
    assertThat(torn).doesNotExist();
  }

  @Test
  void a_folder_that_cannot_be_created_turns_the_cache_off() throws Exception {
    assertThat(new KernelCache().add(Files.createFile(cache.resolve("file")), AMPERE)).isEmpty();
  }
}
