package org.actornas.programs.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.programs.Program;
import org.actornas.programs.process.Supervisor;
import org.actornas.programs.trial.Scoring;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandTemplateTest {
  private static final String TEXT = "a 'b' \"c\"; $(echo d) * {lr}";
  private static final String JSON =
      """
      {"lr":1e-3,"low":-1e-3,"sizes":[64,3.10],"group":{"a":[1]},"none":null,"use_bn":true,
       "amp":false,"extra":"","file":"data/a.csv","text":"%s"}
      """
          .formatted(TEXT.replace("\"", "\\\""));
  private static final List<Decision> DECISIONS =
      Stream.concat(
              Stream.of("lr", "low", "sizes", "group", "none", "off", "file", "text")
                  .map(name -> new Decision(name, List.of(1, 2))),
              Stream.of(
                  new Decision("use_bn", List.of(true, false)),
                  new Decision("amp", List.of(true, false)),
                  new Decision("extra", List.of("--fast", ""))))
          .toList();

  @TempDir private Path start;
  @TempDir private Path trials;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          p --lr {lr} --lr={lr} {low}                | p --lr 1e-3 --lr=1e-3 -0.001
          p ${lr} {} {lr_} {{lr}} {{x}} {"a":{lr}}   | p ${lr} {} {lr_} {lr} {{x}} {"a":1e-3}
          p --m {off} --m={off} m={none} run{off}    | p run
          p {epoch:02d}-{lr} {low}-{lr}              | p {epoch:02d}-{lr} -0.001-1e-3
          p --betas {off} {lr} --b {off} {none} -x   | p --betas  1e-3 -x
          p --b {off} {none} --off {off} --x         | p --x
          p --off {off} {lr} --m {off} {--use-bn}    | p 1e-3 --use-bn
          p {off} {lr} {off}                         | p  1e-3
          p -v {--amp} {--use-bn} {amp} -w {extra}   | p -v --use-bn false -w
          p --s {sizes} s={sizes} {group}            | p --s 64 3.10 s=[64,3.10] {"a":[1]}
          env /bin/python3 -u -c print({lr}) {lr}    | env /bin/python3 -u -c print({lr}) 1e-3
          python3 t.py -c {lr}                       | python3 t.py -c 1e-3
          sh -e t.sh -c {sizes}                      | sh -e t.sh -c 64 3.10
          awk -v x={lr} {lr} {lr}                    | awk -v x=1e-3 {lr} 1e-3
          awk -f p.awk {lr} {lr}                     | awk -f p.awk 1e-3 1e-3
          gawk -F{lr} --file=p.awk {lr}              | gawk -F1e-3 --file=p.awk 1e-3
          awk -v a=1 -fp.awk -- {lr}                 | awk -v a=1 -fp.awk -- 1e-3
          jq -nf p.jq --args {lr}                    | jq -nf p.jq --args 1e-3
          julia -p {lr} t.jl                         | julia -p 1e-3 t.jl
          gawk -f p.awk -e {lr} {lr}                 | gawk -f p.awk -e {lr} 1e-3
          jq -c --arg a {lr} {lr}                    | jq -c --arg a 1e-3 {lr}
          sh -c {lr}<architecture.json               | sh -c {lr}<architecture.json
          """)
  void only_the_names_of_decisions_outside_of_code_are_replaced(String written, String expected) {
    assertThat(
            new CommandTemplate(List.of(written.split(" ", -1)), DECISIONS)
                .filled(JSON, new HashMap<>()))
        .containsExactly(expected.split(" ", -1));
  }

  private List<String> output(String... command) throws IOException {
    ProgramSettings settings =
        new ProgramSettings(
            List.of(command),
            Duration.ofMinutes(1),
            1,
            10_000,
            new ProgramSettings.Folders(start, ProgramSettings.WorkingDirectory.TRIAL, true));
    try (Program program =
        new Program(
            new Supervisor(settings, Map.of(), () -> {}), DECISIONS, Scoring.DEFAULT, trials)) {
      program.run("0", JSON);
    }
    return Files.readAllLines(trials.resolve("0/stdout.txt"));
  }

  @Test
  void a_shell_gets_each_value_as_data() throws IOException {
    String script =
        """
        # it's a comment
        if [ -z "{off}" ]; then m={off}; echo off; fi
        printf '%s\\n' {text} "{text}" '{text}' "$(printf %s {text})" --off \\
          "{off}" {sizes} "print(f'{lr}')"
        """;
    assertThat(output("sh", "-ec", script))
        .containsExactly("off", TEXT, TEXT, TEXT, TEXT, "64", "3.10", "print(f'{lr}')");
  }

  @Test
  void a_value_can_name_a_file_of_the_start_folder() throws IOException {
    Files.writeString(Files.createDirectory(start.resolve("data")).resolve("a.csv"), "1,2");
    assertThat(output("dd", "if={file}")).containsExactly("1,2");
    assertThat(new CommandPaths(List.of("sh", "{file}"), start, true).missingScript()).isEmpty();
  }

  @Test
  void braces_that_stay_are_listed() {
    CommandTemplate template =
        new CommandTemplate(List.of("perl", "-e", "{lr}{low}{x}", "{lr}", "{lr_}"), DECISIONS);
    assertThat(template.unknown()).containsExactly("lr_");
    assertThat(template.onlyInCode()).containsExactly("low");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cd . && python3 -c 'print({text})'",
        "p | awk '{print {text}}'",
        "sh -c 'p {text}'",
        "cat <<EOF\na: {text}\nEOF",
        "p '{epoch}-{text}'"
      })
  void code_and_format_strings_in_a_shell_text_stay(String text) {
    CommandTemplate template = new CommandTemplate(List.of("sh", "-c", text), DECISIONS);
    assertThat(template.filled(JSON, new HashMap<>())).endsWith(text);
    assertThat(template.onlyInCode()).containsExactly("text");
  }

  @Test
  void removing_an_option_of_another_name_gets_a_warning() {
    List<String> command = List.of("sh", "-c", "p --none {none} --verbose {off}");
    assertThat(new CommandTemplate(command, DECISIONS).doubts(JSON))
        .singleElement()
        .asString()
        .contains("--verbose is left out");
  }

  @Test
  void the_folder_of_the_trial_arrives_whole_whatever_its_name() throws IOException {
    trials = trials.resolve("it's a \"$b\" c");
    String own = trials.resolve("0").toString();
    String script =
        "printf '%s\\n' @ \"@\" '@' @/{epoch} {@} \"$0\" >@/out; cat out"
            .replace("@", DirectoryPlaceholder.TEXT);

    assertThat(output("sh", "-c", script + " # architecture.json", "-o={nas.trial-directory}/{lr}"))
        .containsExactly(
            own, own, own, own + "/{epoch}", DirectoryPlaceholder.TEXT, "-o=" + own + "/1e-3");
    assertThat(output("sh", "-c", "printf %s {nas.trial-directory}/{text}"))
        .endsWith(own + "/" + TEXT);
  }
}
