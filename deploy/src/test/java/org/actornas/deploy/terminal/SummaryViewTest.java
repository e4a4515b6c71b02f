package org.actornas.deploy.terminal;

import static java.lang.Double.NaN;
import static org.actornas.protocol.trial.Phase.CONTROLLER;
import static org.actornas.protocol.trial.Phase.DERIVATION;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.RunDiagnostics;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.RunState;
import org.actornas.runs.ShownPhase;
import org.actornas.runs.Snapshots;
import org.actornas.runs.Summary;
import org.actornas.runs.TrialsCsv;
import org.actornas.search.text.Style;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SummaryViewTest {
  private static final Map<ShownPhase, Duration> PHASES = new LinkedHashMap<>();
  private static final Map<String, Path> FILES = new LinkedHashMap<>();

  private static final String CELLS = "search-space.nodes=2";

  private static final Path RUN = Path.of("runs/a");

  private static final Summary.Cost COST = new Summary.Cost(Map.of(), Map.of());

  static {
    PHASES.put(ShownPhase.SHARED, Duration.ofSeconds(150));
    PHASES.put(ShownPhase.CONTROLLER, Duration.ofSeconds(100));
    PHASES.put(ShownPhase.MEMORY, Duration.ZERO);
    PHASES.put(ShownPhase.FINAL, Duration.ofSeconds(50));
    FILES.put("best cell", Path.of("runs/a/best/architecture.json"));
    FILES.put("history", Path.of("runs/a/history.jsonl"));
  }

  private static Optional<Trial> best(double perplexity, Phase stage) {
    return Optional.of(
        new Trial(
            new Trial.Position(stage, 15, 0),
            Architecture.parse("0 0 1 0 2"),
            Objective.PERPLEXITY.report(perplexity, 0),
            new Trial.Origin(0, "w", 0, 0)));
  }

  private static Summary summary(Optional<Trial> best, int samples) {
    RunSnapshot result = cells(best.stream().toList(), 100, false);
    return new Summary(
        new Summary.Run("a", 15, samples == 100, RUN, FILES),
        result,
        samples == 0
            ? Summary.Samples.of(result)
            : new Summary.Samples(
                samples, 100, samples, 0, samples, new Summary.Values(44.1, 43, 41.27, 58.91)),
        new Summary.Cost(Map.of("tokens", 12_345_678L), PHASES),
        List.of());
  }

  @Test
  void the_best_cell_is_shown_beside_its_baselines() {
    assertThat(
            SummaryView.lines(summary(best(41.27, DERIVATION), 100), new Style(80, false, false)))
        .containsExactly(
            "",
            "Search finished in 5m 00s   enas-memory, 15 epochs, seed 7",
            "",
            "  best cell             0 0 1 0 2",
            "",
            "  Perplexity of the whole validation split",
            "  best cell                 41.27  ##########",
            "  mean of 100 sampled       44.10  ###########  41.27 to 58.91",
            "  median                    43.00  ###########",
            "  word frequencies only    100.10  #########################",
            "",
            "  Time",
            "  shared weights           2m 30s   50 %",
            "  controller               1m 40s   33 %",
            "  final candidates            50s   17 %",
            "  tokens                    12.3M  41.2k a second",
            "",
            "  Files",
            "  picture               runs/a/best/architecture.json",
            "  history               runs/a/history.jsonl");
  }

  @Test
  void the_best_cell_of_a_finished_search_can_be_trained() {
    assertThat(SummaryView.nextSteps(summary(Optional.empty(), 100), Style.PLAIN))
        .containsExactly(
            "",
            "  Next",
            "  train the best cell   nas train runs/a",
            "  see what it learned   nas report runs/a",
            "  see all details       nas show runs/a");
  }

  @Test
  void the_result_of_programs_is_the_best_architecture_with_its_numbers() {
    Summary summary =
        summary(
            new Summary.Run("a", 10, true, RUN, Map.of()),
            Snapshots.of(
                RunState.FINISHED,
                10,
                List.of(reported(-0.25), reported(Double.NaN)),
                "run.strategy=enas",
                "run.seed=7",
                "evaluation.kind=command",
                "evaluation.command=[train]",
                "search-space.decisions=[{name=layers,choices=[1,2]},{name=units,choices=[8,16]}]"),
            new Summary.Cost(
                Map.of(),
                Map.of(
                    ShownPhase.CONTROLLER,
                    Duration.ofSeconds(8),
                    ShownPhase.FINAL,
                    Duration.ofSeconds(1))));

    assertThat(SummaryView.lines(summary, new Style(80, false, false)))
        .containsExactly(
            "",
            "Search finished in 9s   enas, 2 trials, seed 7",
            "",
            "  Best architecture",
            "  layers                2",
            "  units                 16",
            "",
            "  Loss",
            "  best                     0.2500",
            "  mean of 1                0.2500  0.2500 to 0.2500",
            "",
            "  warning: 1 of 2 trials failed. The log says why.",
            "",
            "  Time",
            "  trials                       9s  100 %");
    assertThat(SummaryView.nextSteps(summary, Style.PLAIN).get(2))
        .startsWith("  compare all results   nas web ");
    assertThat(JsonView.summary(summary).replace('"', '\''))
        .contains(
            "'best_choices':{'layers':2,'units':16},'best_reward':-0.25,'best_loss':0.25,"
                + "'best_numbers':{'loss':0.25},'evaluations':2,'distinct':2,'failed':1,"
                + "'mean_reward':-0.25,'mean_loss':0.25,'best_architectures':[{'choices':{'layers':2,'units':16},"
                + "'reward':-0.25,'loss':0.25,'numbers':{'loss':0.25},'evaluations':1,'stopped':false}],"
                + "'stopped':0,'exhausted':false")
        .doesNotContain("perplexity");
  }

  private static Trial reported(double reward) {
    return new Trial(
        new Trial.Position(CONTROLLER, 1, 0),
        Architecture.of(1, Double.isNaN(reward) ? 0 : 1),
        Report.of(reward, List.of(new Report.NamedNumber("loss", -reward))),
        new Trial.Origin(0, "w", 0, 0));
  }

  @Test
  void a_stopped_search_says_how_to_continue() {
    Summary stopped =
        summary(
            new Summary.Run("b", 3, false, Path.of("my runs/b"), FILES),
            cells(List.of(), 100, false),
            COST);

    assertThat(SummaryView.nextSteps(stopped, Style.PLAIN))
        .containsExactly(
            "",
            "  Next",
            "  continue the search   nas resume 'my runs/b'",
            "  see all details       nas show 'my runs/b'");
  }

  @Test
  void a_search_stopped_before_it_evaluated_a_cell_has_only_the_baseline() {
    assertThat(SummaryView.lines(summary(Optional.empty(), 0), new Style(80, false, false)))
        .startsWith(
            "",
            "Search stopped after 5m 00s   enas-memory, 15 epochs, seed 7",
            "",
            "  best cell             none: no cell was evaluated yet",
            "",
            "  Perplexity of the whole validation split",
            "  word frequencies only    100.10  #########################",
            "");
  }

  @Test
  void the_best_cell_of_an_unfinished_epoch_was_measured_on_a_minibatch() {
    assertThat(SummaryView.lines(summary(best(48.5, CONTROLLER), 0), new Style(80, false, false)))
        .contains(
            "  best cell             0 0 1 0 2",
            "  Validation perplexity",
            "  best cell                 48.50  ############  on one minibatch",
            "  word frequencies only    100.10  #########################  on the whole split")
        .noneMatch(line -> line.contains("mean of"));
  }

  @Test
  void a_search_stopped_in_the_derivation_says_how_many_cells_were_scored() {
    assertThat(SummaryView.lines(summary(best(41.27, DERIVATION), 7), new Style(80, false, false)))
        .contains(
            "  best cell                 41.27  ##########",
            "  mean of 7 of 100          44.10  ###########  41.27 to 58.91");
  }

  @Test
  void copies_of_a_cell_and_infinite_perplexities_do_not_count_in_the_mean() {
    List<Trial> cells =
        List.of(cell("0 0 1", 40), cell("0 0 1", 40), cell("1 0 1", 70), cell("2 0 1", NaN));

    assertThat(Summary.Samples.of(cells(cells, 4, false)))
        .isEqualTo(new Summary.Samples(4, 4, 3, 1, 2, new Summary.Values(55, 55, 40, 70)));
    assertThat(lines(cells, false))
        .contains(
            "  mean of 2 distinct        55.00  ##############  40.00 to 70.00",
            "  warning: The 4 candidates are 3 distinct cells. Each cell counts once.",
            "  warning: 1 of 3 cells have an infinite perplexity. The mean leaves them out.");
  }

  @Test
  void a_collapsed_policy_is_named() {
    assertThat(lines(Collections.nCopies(7, cell("0 0 1", 40)), false))
        .contains(
            "  warning: All 7 candidates are the same cell, so the policy has collapsed.",
            "    Raise nas.policy.entropy-weight or lower nas.policy.learning-rate.");
  }

  @Test
  void a_diverged_search_is_named_with_the_keys_to_lower() {
    assertThat(lines(List.of(cell("0 0 1", 1.49e39)), false))
        .contains(
            "  best cell              1.49e+39  #########################",
            "  warning: The best cell (perplexity 1.49e+39) is no better than guessing, so",
            "    the search diverged or was too short. Lower nas.search.learning-rate.initial",
            "    or nas.model.initial-range. Or raise nas.search.epochs or",
            "    nas.search.shared-minibatches.");
  }

  @Test
  void a_cell_that_is_worse_than_word_frequencies_is_named() {
    assertThat(String.join(" ", lines(List.of(cell("0 0 1", 101)), false)))
        .contains("(perplexity 101.00) is worse than word frequencies");
  }

  @ParameterizedTest
  @ValueSource(ints = {60, 120})
  void no_word_is_cut(int width) {
    Summary summary =
        summary(
            new Summary.Run("a", 150, true, RUN, FILES),
            cells(Collections.nCopies(7, cell("0 0 1", 1e39)), 7, false, "run.seed=123456789"),
            new Summary.Cost(Map.of("tokens", 12_345_678L), PHASES));

    assertThat(SummaryView.lines(summary, new Style(width, false, false)))
        .allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(width));
  }

  private static List<String> lines(List<Trial> cells, boolean estimated) {
    return SummaryView.lines(
        summary(
            new Summary.Run("a", 15, true, RUN, FILES),
            cells(cells, cells.size(), estimated),
            COST),
        new Style(80, false, false));
  }

  private static Summary summary(Summary.Run run, RunSnapshot result, Summary.Cost cost) {
    return new Summary(run, result, Summary.Samples.of(result), cost, RunDiagnostics.about(result));
  }

  /** A search for cells after 15 epochs. */
  private static RunSnapshot cells(
      List<Trial> history, int planned, boolean estimated, String... settings) {
    return Snapshots.of(
        RunState.STOPPED,
        15,
        history,
        Stream.concat(
                Stream.of(
                    CELLS,
                    "run.strategy=enas-memory",
                    "run.seed=7",
                    "search.final-samples=" + planned,
                    "search.race-size=" + (estimated ? planned : 1)),
                Stream.of(settings))
            .toArray(String[]::new));
  }

  private static Trial cell(String text, double perplexity) {
    return new Trial(
        new Trial.Position(DERIVATION, 15, 0),
        Architecture.parse(text),
        Objective.PERPLEXITY.report(perplexity, 0),
        new Trial.Origin(0, "w", 0, 0));
  }

  @Test
  void as_json_the_summary_is_one_line_and_an_unknown_number_is_null() {
    assertThat(JsonView.summary(summary(best(48.5, CONTROLLER), 0)).replace('"', '\''))
        .isEqualTo(
            "{'type':'summary','run':'a','strategy':'enas-memory','seed':7,'epochs':15,"
                + "'complete':false,'best_cell':'0 0 1 0 2','best_valid_perplexity':48.5,"
                + "'best_measured_on':'minibatch','samples':0,'samples_planned':100,"
                + "'mean_valid_perplexity':null,'min_valid_perplexity':null,"
                + "'max_valid_perplexity':null,'unigram_valid_perplexity':100.1,'tokens':12345678,"
                + "'samples_distinct':0,'samples_infinite':0,'best_quality':'useful',"
                + "'unknown_words':{'train':0.05,'valid':0.06,'test':0.07},'median_valid_perplexity':null,"
                + "'finals':null,'elapsed_seconds':300.0,'phase_seconds':{'shared':150.0,'controller':100.0,"
                + "'memory':0.0,'final':50.0},'files':{'best_cell':'runs/a/best/architecture.json',"
                + "'history':'runs/a/history.jsonl'},'doubts':[]}");
  }

  @Test
  void one_unstable_cell_changes_the_mean_but_not_the_median() {
    Summary.Samples samples =
        Summary.Samples.of(
            cells(List.of(cell("0 0 1", 40), cell("1 0 1", 8910), cell("2 0 1", 50)), 3, false));

    assertThat(samples.values()).isEqualTo(new Summary.Values(3000, 50, 40, 8910));
  }

  @Test
  void only_the_results_of_a_race_are_called_estimates() {
    List<Trial> cells = List.of(cell("0 0 1", 40), cell("1 0 1", 45), cell("2 0 1", 50));
    String note = "  Candidates that could not win have estimated perplexities.";

    assertThat(lines(cells, true)).contains(note);
    assertThat(lines(cells, false)).doesNotContain(note);
  }

  @Test
  void the_front_of_cells_is_that_of_the_candidates_although_the_finals_have_a_winner() {
    RunSnapshot result =
        Snapshots.of(
            RunState.FINISHED,
            15,
            List.of(
                timed(DERIVATION, 0, 50, 9),
                timed(DERIVATION, 1, 60, 5),
                timed(DERIVATION, 2, 70, 6),
                timed(Phase.FINALS, 0, 30, 9)),
            CELLS,
            "objectives=[{name=perplexity,goal=min},{name=microseconds_per_token,goal=min}]");
    Summary summary = summary(new Summary.Run("a", 15, true, RUN, Map.of()), result, COST);

    assertThat(String.join("\n", SummaryView.lines(summary, Style.PLAIN)) + "\n")
        .containsPattern(
            "front of the final candidates.*\n.* cell\n +50.00 +9\\S* +0 0 0\n +60.00 +5\\S* +1 0 0\n(?! +70)");
    assertThat(JsonView.summary(summary)).contains("\"best_cell\":\"0 0 0\"", "\"cell\":\"1 0 0\"");
    assertThat(TrialsCsv.of(result))
        .contains("0,derivation,15,0 0 0,complete,true,", "0,finals,15,0 0 0,complete,false,");
  }

  private static Trial timed(Phase stage, int candidate, double perplexity, double microseconds) {
    return new Trial(
        new Trial.Position(stage, 15, candidate),
        Architecture.of(candidate, 0, 0),
        Report.of(
            0,
            Report.NamedNumber.all(
                Map.of("perplexity", perplexity, "microseconds_per_token", microseconds))),
        new Trial.Origin(0, "w", 0, 0));
  }
}
