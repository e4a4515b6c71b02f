package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeCommandTest {
  @TempDir Path folder;

  @Test
  void certificates_are_checked_before_devices() {
    SmallSearch.Ended ended =
        SmallSearch.plain(
            "node",
            "--role=worker",
            "--set=cluster.directory=" + folder,
            "--set=cluster.tls.enabled=true",
            "--set=cluster.tls.key=" + folder.resolve("n.key"),
            "--set=cluster.tls.certificate=" + folder.resolve("n.crt"),
            "--set=cluster.tls.authority=" + folder.resolve("ca.crt"));

    assertThat(ended.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(ended.err()).contains("nas.cluster.tls.authority", "ca.crt");
    assertThat(ended.out()).doesNotContain("devices-found");
  }

  @Test
  void a_node_needs_an_address_of_its_machine() {
    SmallSearch.Ended ended =
        SmallSearch.plain(
            "node",
            "--set=cluster.directory=" + folder,
            "--set=cluster.host=192.0.2.7"); // a reserved address that no machine has

    assertThat(ended.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(ended.err()).contains("can't listen to nas.cluster.host and port, 192.0.2.7");
  }

  @Test
  void a_core_node_cannot_leave_when_idle() {
    SmallSearch.Ended ended =
        SmallSearch.plain("node", "--role=core,worker", "--set=cluster.leave-when-idle=5m");

    assertThat(ended.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(ended.err()).contains("nas.cluster.leave-when-idle", "without the role core");
  }

  @Test
  void an_idle_time_needs_its_unit() {
    SmallSearch.Ended ended =
        SmallSearch.plain("node", "--role=worker", "--set=cluster.leave-when-idle=600");

    assertThat(ended.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(ended.err()).contains("nas.cluster.leave-when-idle", "with its unit");
  }

  @Test
  void a_pod_that_leaves_when_idle_is_warned_of_its_deployment() {
    SmallSearch.Ended ended =
        SmallSearch.plain(
            "node",
            "--role=worker",
            "--set=cluster.directory=" + folder,
            "--set=cluster.discovery=kubernetes",
            "--set=cluster.leave-when-idle=5m",
            "--set=cluster.tls.enabled=true", // the missing files end the node before it joins
            "--set=cluster.tls.key=" + folder.resolve("n.key"),
            "--set=cluster.tls.certificate=" + folder.resolve("n.crt"),
            "--set=cluster.tls.authority=" + folder.resolve("ca.crt"));

    assertThat(ended.out()).contains("A Deployment starts the node again");
  }
}
