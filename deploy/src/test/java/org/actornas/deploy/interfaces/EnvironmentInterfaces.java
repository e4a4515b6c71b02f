package org.actornas.deploy.interfaces;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigResolver;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.actornas.deploy.command.Nas;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** Finds the environment variables that nas, its scripts and the files in conf/ read. */
final class EnvironmentInterfaces {
  private static final Path ROOT = Path.of("..");
  private static final Pattern IN_SCRIPT = Pattern.compile("\\$\\{?([A-Z][A-Z0-9_]+)");
  private static final Pattern IN_OPTION = Pattern.compile("\\$\\{env:(\\w+)");

  /** Matches bytecode that looks up a name in capitals, with or without a default. */
  private static final Pattern IN_BYTECODE =
      Pattern.compile(
          "// String ([A-Z][A-Z0-9_]+)\\R(?:.*//"
              + " String.*\\R)?.*(?:System\\.getenv:\\(L|Map\\.get)");

  private EnvironmentInterfaces() {}

  static void addTo(Inventory inventory, Path folder) throws Exception {
    addThoseOfNodeFiles(inventory);
    addThoseOfOptions(inventory);
    addThoseOfClasses(inventory);

    Path bin = Files.createDirectories(folder.resolve("bin"));
    Files.writeString(folder.resolve("release"), "JAVA_VERSION=\"17\"\n");
    executable(bin.resolve("java"), "echo \"$@\"; env | sort");
    executable(folder.resolve("mvnw"), "exit 1");
    addThoseOfScript(inventory, folder, "bin/nas", Path.of("src", "main", "sh", "nas"));
    addThoseOfScript(inventory, folder, "./nas", ROOT.resolve("nas"));
  }

  /** Gives each variable its own name as value, which shows the key that the variable sets. */
  private static void addThoseOfNodeFiles(Inventory inventory) throws IOException {
    ConfigResolver names =
        new ConfigResolver() {
          @Override
          public ConfigValue lookup(String name) {
            return ConfigValueFactory.fromAnyRef("$" + name);
          }

          @Override
          public ConfigResolver withFallback(ConfigResolver fallback) {
            return this;
          }
        };
    try (Stream<Path> files = Files.list(ROOT.resolve("conf"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".conf")).toList()) {
        for (Map.Entry<String, ConfigValue> entry :
            ConfigFactory.parseFile(file.toFile())
                .resolve(ConfigResolveOptions.noSystem().appendResolver(names))
                .entrySet()) {
          if (entry.getValue().unwrapped() instanceof String text && text.startsWith("$")) {
            inventory.add("variable conf/" + file.getFileName(), text.substring(1), entry.getKey());
          }
        }
      }
    }
  }

  private static void addThoseOfOptions(Inventory inventory) {
    for (CommandLine command : Nas.commandLine().getSubcommands().values()) {
      for (OptionSpec option : command.getCommandSpec().options()) {
        // picocli's model has only the default in which the variables are already replaced
        if (option.userObject() instanceof AnnotatedElement member) {
          for (String name : names(IN_OPTION, member.getAnnotation(Option.class).defaultValue())) {
            inventory.add("variable nas", command.getCommandName(), name, option.longestName());
          }
        }
      }
    }
  }

  /** Reads the compiled classes, because a JVM cannot change its own environment. */
  private static void addThoseOfClasses(Inventory inventory) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("-c", "-p"));
    try (Stream<Path> modules = Files.list(ROOT)) {
      for (Path module : modules.toList()) {
        Path classes = module.resolve("target").resolve("classes");
        if (Files.isDirectory(classes) && !module.endsWith("benchmarks")) {
          arguments.addAll(classesThatReadTheEnvironment(classes));
        }
      }
    }
    StringWriter bytecode = new StringWriter();
    PrintWriter out = new PrintWriter(bytecode);
    int code =
        ToolProvider.findFirst("javap")
            .orElseThrow()
            .run(out, out, arguments.toArray(String[]::new));
    assertThat(code).as("%s", bytecode).isZero();
    names(IN_BYTECODE, bytecode.toString()).forEach(name -> inventory.add("variable nas", name));
  }

  private static List<String> classesThatReadTheEnvironment(Path folder) throws IOException {
    List<String> readers = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
        if (Files.readString(file, ISO_8859_1).contains("getenv")) {
          readers.add(file.toString());
        }
      }
    }
    return readers;
  }

  /** Finds the variables that change what a script does. Java and Maven are stand-ins. */
  private static void addThoseOfScript(Inventory inventory, Path folder, String name, Path source)
      throws Exception {
    Path script = Files.copy(source, folder.resolve(name));
    List<String> usual = output(folder, script, Map.of());
    for (String variable : names(IN_SCRIPT, Files.readString(source))) {
      // the only value that NAS_BUILD knows; any text serves for the other variables
      List<String> changed = output(folder, script, Map.of(variable, "never"));
      changed.remove(variable + "=never");
      if (!changed.equals(usual)) {
        inventory.add("variable", name, variable);
      }
    }
  }

  private static List<String> output(Path folder, Path script, Map<String, String> variables)
      throws Exception {
    ProcessBuilder builder = new ProcessBuilder("sh", script.toString()).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().put("PATH", folder.resolve("bin") + ":" + System.getenv("PATH"));
    builder.environment().putAll(variables);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    process.waitFor();
    return new ArrayList<>(output.lines().toList());
  }

  private static void executable(Path file, String commands) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + commands + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private static List<String> names(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).distinct().toList();
  }
}
