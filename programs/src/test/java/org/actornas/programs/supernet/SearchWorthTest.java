package org.actornas.programs.supernet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.FinalsResult;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchWorthTest {
  @ParameterizedTest
  @CsvSource({
    "1, 0, search-worth, it had loss 0.5000",
    "-1, 0, search-worth shared-weights-misleading, it had loss 0.5000",
    "1, 1, search-worth, the best finalist had loss 0.5100"
  })
  void each_lead_is_from_the_last_round_of_the_rival(
      int sharedSign, int winnersFirstRound, String codes, String lead) {
    List<Trial> history = new ArrayList<>();
    List<FinalsResult.Entrant> entrants = new ArrayList<>();
    for (int rank = 0; rank < 6; rank++) {
      int rounds = Math.max(1, 3 - rank);
      history.add(line(Phase.DERIVATION, rank, 0, sharedSign * rank));
      for (int round = rank == 0 ? winnersFirstRound : 0; round < rounds; round++) {
        history.add(line(Phase.FINALS, rank, round, 0.5 + 0.01 * rank - 0.1 * round));
      }
      String name =
          rank == 0 ? FinalsResult.SAMPLE : rank == 5 ? FinalsResult.GIVEN : FinalsResult.DESIGN;
      entrants.add(
          new FinalsResult.Entrant(
              Integer.toString(rank),
              name,
              0,
              rank == 0 ? "best" : "",
              100L * rounds,
              Map.of(),
              0.51));
    }

    List<Diagnostic> notes =
        new SearchWorth(
                SupernetModelsTest.finished(history),
                new FinalsResult(6, 300, Map.of(), Map.of(), List.of(), entrants, Map.of()))
            .notes();

    assertThat(notes).map(Diagnostic::code).containsExactly(codes.split(" "));
    assertThat(notes.get(0).text())
        .contains(
            "6 finalists: strategy's proposal.",
            "100 minibatches, " + lead + " against 0.5500 (your design)",
            "200 minibatches, it had loss 0.4000 against 0.4100 (best simple design)");
  }

  private static Trial line(Phase stage, int number, int round, double loss) {
    return new Trial(
        new Trial.Position(stage, 1, number),
        Architecture.of(number),
        Report.of(-loss, Report.NamedNumber.all(Map.of("loss", loss, "size", 1))).promoted(round),
        new Trial.Origin(0, "w", 0, 0));
  }
}
