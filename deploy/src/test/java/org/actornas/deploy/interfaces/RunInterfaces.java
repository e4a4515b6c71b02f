package org.actornas.deploy.interfaces;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.actornas.deploy.command.SmallSearch;
import org.actornas.programs.supernet.SupernetResult;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Course;
import org.actornas.protocol.work.Remarks;
import org.actornas.protocol.work.Report;
import org.actornas.runs.json.JsonText;
import org.actornas.runs.results.HistoryFile;
import org.actornas.search.SmallRuns;
import org.actornas.text.subword.TokenizerFile;

/** Runs small searches and trainings, and finds what they print, write and pass to programs. */
final class RunInterfaces {
  /** The name of the run that searches recurrent cells. Its best cell is trained. */
  static final String CELLS = "cells";

  /** The name of the run whose architectures a program evaluates. */
  static final String PROGRAM = "program";

  static final List<String> RUNS = List.of(CELLS, PROGRAM);

  private static final JsonMapper JSON = new JsonMapper();

  /** The folders of a run whose files have names that vary, or that only nas reads. */
  private static final Set<String> OPAQUE =
      Set.of("checkpoints", "leader", "tensorboard", "evaluations", "logs", "saved_model");

  private static final Set<String> SET_BY_SHELL = Set.of("PWD", "OLDPWD", "SHLVL", "_");

  private RunInterfaces() {}

  static void addTo(Inventory inventory, Path folder) throws IOException {
    Files.createDirectories(folder);
    String cells = folder.resolve(CELLS).toString();
    addLines(
        inventory,
        "json nas run " + CELLS,
        SmallSearch.nas(
            folder,
            "run",
            "--json",
            "--strategy",
            "enas-memory",
            "--set=finals.budget=3",
            "--parameters=1k",
            "--set=from-scratch.hidden-size=0",
            "--run-id",
            CELLS));
    addLines(inventory, "json nas train", SmallSearch.plain("train", "--json", "--run", cells));
    addLines(inventory, "json nas generate", SmallSearch.plain("generate", "--json", cells));
    String text = SmallRuns.corpus(folder).resolve("test.txt").toString();
    addLines(
        inventory,
        "json nas score",
        SmallSearch.plain("score", "--json", "--per-line", cells, text));
    addLines(
        inventory,
        "json nas run " + PROGRAM,
        SmallSearch.nas(
            folder,
            "run",
            "--json",
            "--config",
            program(folder),
            "--run-id",
            PROGRAM,
            "--workers=2"));
    addLines(
        inventory,
        "json nas show",
        SmallSearch.plain("show", "--json", folder.resolve(PROGRAM).toString()));
    addRawText(inventory, Files.createDirectories(folder.resolveSibling("raw")));
    addOneStage(inventory, Files.createDirectories(folder.resolveSibling("one-stage")));
    addResume(inventory, Files.createDirectories(folder.resolveSibling("resumed")));
    addPlan(inventory, Files.createDirectories(folder.resolveSibling("timed")));
    // a real supernet needs NumPy, so SupernetCommandsTest checks that its training prints this
    // record
    inventory.addKeys(
        "json nas train supernet",
        JSON.readTree(JsonText.write(new SupernetResult(1, Map.of("my_loss", 0.5), 1))));
    inventory.addKeys("file program history.jsonl", doubtfulLine());
    addLines(inventory, "json nas validate", SmallSearch.plain("validate", "--json"));
    // the exit code depends on the machine
    inventory.addKeys(
        "json nas doctor", JSON.readTree(SmallSearch.nas(folder, "doctor", "--json").out()));

    for (String run : RUNS) {
      addFiles(inventory, "file " + run + " ", folder.resolve(run));
    }
    addKeysOfEveryEvent(inventory, folder.resolve(PROGRAM).resolve("logs"));
    addVariables(inventory, folder.resolve("environment"));
  }

  /** Adds what a model of raw text has besides one of words. */
  private static void addRawText(Inventory inventory, Path folder) throws IOException {
    Path text = SmallRuns.corpus(folder);
    List<String> search = SmallSearch.arguments(folder, "run", "--json", "--set=finals.budget=3");
    search.set(search.indexOf("--data"), "--text");
    for (List<String> options :
        List.of(
            List.of("--run-id=raw", "--set=search-space.parts=false"), List.of("--run-id=parts"))) {
      String[] arguments = Stream.concat(search.stream(), options.stream()).toArray(String[]::new);
      addLines(inventory, "json nas run " + CELLS, SmallSearch.plain(arguments));
    }
    // which parts win depends on the machine
    inventory.addKeys(
        "file " + CELLS + " best/architecture.json",
        JSON.readTree(
            SmallSearch.plain(
                    "export", "--format=json", "lstm + gate + copying 400 + lookup 64 + layer 0")
                .out()));
    inventory.addKeys(
        "file " + CELLS + " best/finals.json",
        JSON.readTree(folder.resolve("parts/best/finals.json").toFile()));
    Path run = folder.resolve("raw");
    addLines(inventory, "json nas train", SmallSearch.plain("train", "--json", run.toString()));
    addLines(
        inventory,
        "json nas generate",
        SmallSearch.plain("generate", "--json", "--tokens=5", run.toString()));
    addLines(
        inventory,
        "json nas score",
        SmallSearch.plain(
            "score", "--json", "--per-line", run.toString(), text.resolve("test.txt").toString()));
    Path records = Files.writeString(folder.resolve("records.jsonl"), "{\"text\": \"a b\"}\n");
    for (String lines : List.of("--per-line=true", "--per-line=false")) {
      addLines(
          inventory,
          "json nas score",
          SmallSearch.plain(
              "score", "--json", "--per-token", lines, run.toString(), records.toString()));
    }
    addFiles(inventory, "file " + CELLS + " ", run);
  }

  /** The only final sample is the default, so the winner has a lookup. */
  private static void addOneStage(Inventory inventory, Path folder) throws IOException {
    addLines(
        inventory,
        "json nas run " + CELLS,
        SmallSearch.plain(
            "run",
            "--json",
            "--recipe=one-stage",
            "--text=" + SmallRuns.corpus(folder),
            "--out=" + folder,
            "--run-id=" + CELLS,
            "--epochs=1",
            "--set=from-scratch.hidden-size=8",
            "--set=from-scratch.batch-size=4",
            "--set=evaluation.batch-size=2",
            "--set=evaluation.split-streams=2",
            "--set=search.final-samples=1",
            "--set=finals.minibatches=2",
            "--set=finals.yardstick=same-time"));
    inventory.addKeys(
        "file " + CELLS + " best/finals.json",
        JSON.readTree(folder.resolve(CELLS).resolve("best/finals.json").toFile()));
  }

  /** Adds the files of settings, of which a search by time has one more. */
  private static void addPlan(Inventory inventory, Path folder) throws IOException {
    SmallSearch.Ended ended =
        SmallSearch.nas(folder, "run", "--time=1s", "--strategy=random", "--run-id=" + CELLS);
    assertThat(ended.code()).as(ended.err()).isZero();
    list(folder.resolve(CELLS)).stream()
        .map(file -> file.getFileName().toString())
        .filter(name -> name.endsWith(".conf"))
        .forEach(name -> inventory.add("file", CELLS, name));
  }

  private static void addResume(Inventory inventory, Path folder) throws IOException {
    assertThat(SmallSearch.nas(folder, "run", "--epochs=1", "--run-id=short").code()).isZero();
    String run = folder.resolve("short").toString();
    addLines(
        inventory, "json nas resume", SmallSearch.plain("resume", "--json", "--epochs=2", run));
  }

  /**
   * Writes a program that saves its environment and times out once. Returns its configuration file.
   */
  private static String program(Path folder) throws IOException {
    Path script =
        Files.writeString(
            folder.resolve("program.sh"),
            """
            saved=$(dirname "$0")/environment
            [ -f "$saved" ] || { env -0 >environment; mv environment "$saved"; exec sleep 60; }
            [ -f architecture.json ] && echo '{"reward": 1, "my_cost": 0.5, "texts": {"my_note": "a"}}'
            """);
    String config =
        """
        nas {
          search-space.decisions = [
            { name = my_layers, choices = [1, 2] }
            { name = my_rate, choices = [0.1, 1], when = { my_layers = [2] } }
          ]
          evaluation { kind = command, attempts = 1, timeout = 2s, command = [sh, "%s"] }
        }
        """;
    return Files.writeString(folder.resolve("program.conf"), config.formatted(script)).toString();
  }

  /**
   * Adds the keys of the JSON lines that a command has printed, separately for each type of line.
   */
  static void addLines(Inventory inventory, String owner, SmallSearch.Ended command)
      throws IOException {
    assertThat(command.code()).as("%s: %s", owner, command.err()).isZero();
    for (String text : command.out().lines().toList()) {
      JsonNode line = JSON.readTree(text);
      String type = line.has("step") ? "step" : line.path("type").asText();
      inventory.addKeys((owner + " " + type).strip(), line);
    }
  }

  private static void addFiles(Inventory inventory, String prefix, Path folder) throws IOException {
    for (Path file : list(folder)) {
      String name = file.getFileName().toString();
      if (name.startsWith(".")) {
        continue;
      }
      String owner = prefix + name;
      inventory.add(owner);
      if (Files.isDirectory(file) && !OPAQUE.contains(name)) {
        addFiles(inventory, owner + "/", file);
      } else if (name.endsWith(".json")
          && !name.equals(TokenizerFile.NAME)
          && !name.endsWith("config.json")) { // their keys are Hugging Face's
        inventory.addKeys(owner, JSON.readTree(file.toFile()));
      } else if (name.endsWith(".jsonl")) {
        for (String line : Files.readAllLines(file)) {
          inventory.addKeys(owner, JSON.readTree(line));
        }
      } else if (name.endsWith(".csv")) {
        for (String column : Files.readAllLines(file).get(0).split(",")) {
          inventory.add(owner, column);
        }
      }
    }
  }

  private static void addKeysOfEveryEvent(Inventory inventory, Path logs) throws IOException {
    List<JsonNode> events = new ArrayList<>();
    for (String text : Files.readAllLines(list(logs).get(0))) {
      JsonNode line = JSON.readTree(text);
      if (line.has("event")) {
        events.add(line);
      }
    }
    events.get(0).properties().stream()
        .filter(entry -> events.stream().allMatch(event -> event.has(entry.getKey())))
        .forEach(entry -> inventory.add("event *", entry.getKey()));
  }

  private static void addVariables(Inventory inventory, Path saved) throws IOException {
    for (String variable : Files.readString(saved).split("\0")) {
      String[] parts = variable.split("=", 2);
      if (SET_BY_SHELL.contains(parts[0]) || parts[1].equals(System.getenv(parts[0]))) {
        inventory.addIfListed("variable program", parts[0]);
      } else {
        inventory.add("variable program", parts[0]);
      }
    }
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    }
  }

  /** A line with the keys that a healthy program does not cause. */
  private static JsonNode doubtfulLine() throws IOException {
    Remarks remarks = Remarks.of(List.of("why"), Map.of(), Map.of(), Map.of("my_cost", "ms"));
    Report report = Report.failed("inf").asInvalid().with(new Course(1, 1, List.of(), "", remarks));
    SearchSpace space =
        new SearchSpace(List.of(new SearchSpace.Decision("my_layers", List.of(1, 2), List.of())));
    return JSON.readTree(
        HistoryFile.line(
            new Trial(
                new Trial.Position(Phase.CONTROLLER, 1, 0),
                Architecture.of(0),
                report,
                new Trial.Origin(0, "", 0, 0, true)),
            space,
            Objectives.REWARD,
            Instant.EPOCH));
  }
}
