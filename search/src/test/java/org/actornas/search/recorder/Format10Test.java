package org.actornas.search.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import org.actornas.controller.schedule.ScriptedSearch;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.work.Course;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.TrainingFacts;
import org.actornas.search.migration.StoredState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Format10Test {
  private static SearchSnapshot lifted(int format, JsonNode search) {
    ObjectNode state = SavedSearchFormat.JSON.createObjectNode().set("search", search);
    state.withObject("/identity/settings").put("nas.search.reward-scale", "80.0");
    StoredState.lift(state, format, SavedSearchFormat.JSON);
    return SavedSearchFormat.JSON.convertValue(search, SearchSnapshot.class);
  }

  @Test
  void the_format_of_today_keeps_all_of_a_report() throws IOException {
    Report failed =
        Report.failed("late").with(new Course(1, 2, List.of(new Course.Point(1, 3)), "code"));
    for (Report report :
        List.of(
            failed.timedOut(Duration.ofSeconds(5)),
            failed.asInvalid(),
            failed.with(new TrainingFacts(7, true, 2, false)))) {
      String saved = SavedSearchFormat.JSON.writeValueAsString(report);
      assertThat(SavedSearchFormat.JSON.readValue(saved, Report.class)).isEqualTo(report);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"controller", "derivation", "retraining"})
  void a_search_that_was_saved_in_the_middle_of_a_phase_has_the_state_that_it_would_have_now(
      String phase) throws IOException {
    try (InputStream saved = getClass().getResourceAsStream("/format-10/" + phase + ".json")) {
      SearchSnapshot read = lifted(10, SavedSearchFormat.JSON.readTree(saved));

      assertThat(read.point().phase().label()).isEqualTo(phase);
      assertThat(read).isEqualTo(ScriptedSearch.midway(Phase.labelled(phase)));
    }
  }

  @Test
  void a_state_of_format_11_has_no_finals() throws IOException {
    SearchSnapshot now = ScriptedSearch.midway(Phase.DERIVATION);
    String saved = SavedSearchFormat.JSON.writeValueAsString(now).replace(",\"finals\":null", "");

    assertThat(saved).doesNotContain("finals");
    assertThat(lifted(11, SavedSearchFormat.JSON.readTree(saved))).isEqualTo(now);
  }
}
