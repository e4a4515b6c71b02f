package org.actornas.deploy.interfaces;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the list of interfaces that users rely on with the program. {@code .ci/lint} checks that
 * the list only gets longer. {@code python/tests/test_interfaces.py} checks the lines of the Python
 * package.
 */
@Tag("integration")
class InterfaceListTest {
  private static final Path LIST = Path.of("src", "test", "released", "interfaces.txt");

  /** Python writes these keys, and test_shrink_command.py compares them with the list. */
  private static final String KEYS_OF_SHRINK = "json nas shrink ";

  private static Inventory inventory;

  @BeforeAll
  @Timeout(300)
  static void find_the_interfaces_of_the_program(@TempDir Path folder) throws Exception {
    inventory =
        new Inventory(
            Files.readAllLines(LIST).stream()
                .filter(line -> !line.startsWith("python ") && !line.startsWith(KEYS_OF_SHRINK))
                .toList());
    DeclaredInterfaces.addTo(inventory);
    ConfigurationInterfaces.addTo(inventory);
    EnvironmentInterfaces.addTo(inventory, folder.resolve("scripts"));
    MetricInterfaces.addTo(inventory, folder.resolve("metrics"));
    RunInterfaces.addTo(inventory, folder.resolve("runs"));
    ServerInterfaces.addTo(inventory, folder);
    HttpInterfaces.addTo(inventory, folder.resolve("runs"), folder.resolve("node"));
  }

  @Test
  void the_program_has_every_listed_interface() {
    requireNone(inventory.lost(), "Users rely on these interfaces. Restore them in the program");
  }

  @Test
  void every_interface_of_the_program_is_listed() {
    requireNone(inventory.unlisted(), "Add these lines to deploy/" + LIST);
  }

  @Test
  void the_keys_of_every_command_with_json_are_listed() throws IOException {
    List<String> lines = Files.readAllLines(LIST);
    List<String> commands =
        inventory.listed("option").stream()
            .filter(option -> option.endsWith(" --json"))
            .map(option -> option.replace(" --json", ""))
            .toList();

    assertThat(commands).isNotEmpty();
    requireNone(
        commands.stream()
            .filter(
                command ->
                    lines.stream().noneMatch(line -> line.startsWith("json " + command + " ")))
            .toList(),
        "Run these commands with --json in RunInterfaces or HttpInterfaces");
  }

  private static void requireNone(List<String> lines, String remedy) {
    assertThat(lines).withFailMessage("%s:%n%s%n", remedy, String.join("\n", lines)).isEmpty();
  }
}
