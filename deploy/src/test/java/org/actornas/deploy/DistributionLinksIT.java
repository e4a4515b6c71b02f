package org.actornas.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks the documentation of the built distribution, which has no source folders to link to. */
class DistributionLinksIT {
  private static final Path DISTRIBUTION = Path.of("target", "actor-nas");

  @Test
  void each_link_leads_to_a_file_and_a_heading_of_the_distribution() throws IOException {
    assertThat(DISTRIBUTION.resolve("README.md")).exists();
    assertThat(Manual.brokenLinks(DISTRIBUTION)).isEmpty();
  }
}
