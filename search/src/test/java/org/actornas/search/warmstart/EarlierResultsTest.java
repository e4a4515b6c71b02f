package org.actornas.search.warmstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchParts;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.strategies.proposal.SearchStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EarlierResultsTest {
  private static final String OPTIMIZER = "{name=optimizer, choices=[adam, sgd]}";
  private static final String RATE = "{name=rate, choices=[0.1, 1]}";

  @TempDir private Path folder;

  private static String line(String choices, double reward, boolean stopped) {
    return """
        {"stage":"controller","epoch":1,"step":0,"decisions":[1,0],%s"reward":%s,"numbers":{},\
        "entropy":1,"worker":"1","policy_version":0,"time":"","stopped":%s}
        """
        .formatted(choices.isEmpty() ? "" : "\"choices\":{" + choices + "},", reward, stopped);
  }

  private static String line(String optimizer, String rate, double reward) {
    return line("\"optimizer\":\"%s\",\"rate\":%s".formatted(optimizer, rate), reward, false);
  }

  private Path history(String lines) throws IOException {
    return Files.writeString(folder.resolve("history.jsonl"), lines);
  }

  private Path history() throws IOException {
    return history(line("adam", "0.1", 4) + line("sgd", "1.0", 1) + line("adam", "0.1", 2));
  }

  private SearchConfig config(String decisions, String strategy) throws InvalidConfigException {
    return new ConfigSources()
        .assignment("evaluation.kind=command")
        .assignment("evaluation.command=[sh]")
        .assignment("search-space.decisions=[" + decisions + "]")
        .assignment("run.strategy=" + strategy)
        .assignment("run.warm-start=" + folder.resolve("history.jsonl"))
        .resolve()
        .on(1)
        .settings();
  }

  private SearchSpace space(String decisions) throws InvalidConfigException {
    return config(decisions, "random").space();
  }

  private static Map<String, Double> rewards(EarlierResults results, SearchSpace space) {
    return results.bestFirst().stream()
        .collect(
            Collectors.toMap(
                entry -> space.json(entry.architecture()), entry -> entry.report().reward()));
  }

  @Test
  void a_reordered_and_widened_space_gets_the_mean_of_each_architecture() throws Exception {
    SearchSpace space =
        space(
            """
            {name=rate, choices=[5, 1, 0.1]}, {name=optimizer, choices=[lion, sgd, adam]},
            {name=beta, choices=[1, 2], when={optimizer=[lion]}}""");

    EarlierResults results = read(history(), space, space);

    assertThat(rewards(results, space))
        .isEqualTo(
            Map.of(
                "{\"rate\":0.1,\"optimizer\":\"adam\"}",
                3.0,
                "{\"rate\":1,\"optimizer\":\"sgd\"}",
                1.0));
    assertThat(results.warnings(false)).isEmpty();
  }

  @Test
  void a_narrowed_space_says_how_many_results_fit() throws Exception {
    SearchSpace space = space("{name=optimizer, choices=[sgd]}," + RATE);

    assertThat(read(history(), space, space).warnings(true))
        .singleElement()
        .asString()
        .contains("only 1 of 3 results", "optimizer has no choice \"adam\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {name=schedule, choices=[a, b]}                       | which choice of schedule
          {name=rate, choices=[0.1, 1]}                         | depend on optimizer
          {name=rate, choices=["0.1", "1.0"]}                   | rate has no choice 0.1
          """)
  void a_foreign_space_is_rejected(String decisions, String reason) {
    assertThatThrownBy(() -> read(history(), space(decisions), space(decisions)))
        .hasMessageContainingAll("another search space", reason);
  }

  @Test
  void a_line_without_names_gets_them_from_the_space_of_its_run_or_else_a_warning()
      throws Exception {
    SearchSpace space = space(RATE + "," + OPTIMIZER);

    EarlierResults results =
        read(history(line("", 1, false)), space(OPTIMIZER + "," + RATE), space);

    assertThat(rewards(results, space)).containsOnlyKeys("{\"rate\":0.1,\"optimizer\":\"sgd\"}");
    assertThat(results.warnings(true)).isEmpty();
    assertThat(results.warnings(false)).singleElement().asString().contains("by position");
  }

  private List<String> best(String strategy, int count) throws Exception {
    SearchConfig config = config(RATE + "," + OPTIMIZER, strategy);
    try (SearchStrategy warm =
        new SearchParts(config, folder, config.problem().load())
            .strategy(WarmStart.policy(config))) {
      return warm.best(0, count).stream()
          .map(SampledArchitecture::architecture)
          .map(config.space()::json)
          .toList();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"evolution", "predictor"})
  void the_early_reward_of_a_stopped_trial_does_not_win(String strategy) throws Exception {
    history(line("\"optimizer\":\"adam\",\"rate\":1", 99, true) + line("sgd", "1", -5));

    assertThat(best(strategy, 1)).containsExactly("{\"rate\":1,\"optimizer\":\"sgd\"}");
  }

  @Test
  void a_policy_learns_from_results_by_name() throws Exception {
    String sgdWins = line("adam", "0.1", 0) + line("sgd", "0.1", 1);
    history((sgdWins + sgdWins.replace("0.1", "1")).repeat(10));

    assertThat(best("enas", 200).stream().filter(json -> json.contains("sgd")))
        .hasSizeGreaterThan(140);
  }

  private static EarlierResults read(Path history, SearchSpace earlier, SearchSpace space)
      throws IOException {
    return EarlierResults.read(history, earlier, space, Objectives.REWARD);
  }

  @Test
  void a_range_takes_the_results_within_its_bounds() throws Exception {
    SearchSpace space = space(OPTIMIZER + ",{name=rate, min=0.01, max=0.5, log=true}");

    assertThat(rewards(read(history(), space, space), space))
        .isEqualTo(Map.of("{\"optimizer\":\"adam\",\"rate\":0.1}", 3.0));
    assertThat(EarlierResults.isSame(space, space)).isTrue();
    assertThat(EarlierResults.isSame(space, space(OPTIMIZER + ",{name=rate, min=0.01, max=0.6}")))
        .isFalse();
  }

  @Test
  void results_count_by_the_new_objective_and_only_if_they_have_it() throws Exception {
    SearchSpace space = space(OPTIMIZER + "," + RATE);
    Objectives size =
        new Objectives(new Objective("size", Objective.Goal.MIN, -1), Objectives.Span.SEARCH);
    Path history =
        history(line("sgd", "1", 9).replace("{}", "{\"size\":7}") + line("adam", "1", 1));

    EarlierResults results = EarlierResults.read(history, space, space, size);

    assertThat(rewards(results, space).values()).containsExactly(-7.0);
    assertThat(results.warnings(true)).singleElement().asString().contains("no number size");
  }
}
