package org.actornas.search.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.actornas.controller.schedule.ScriptedSearch;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.protocol.trial.Phase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Format10Test {
  @ParameterizedTest
  @ValueSource(strings = {"controller", "derivation", "retraining"})
  void a_search_that_was_saved_in_the_middle_of_a_phase_has_the_state_that_it_would_have_now(
      String phase) throws IOException {
    try (InputStream saved = getClass().getResourceAsStream("/format-10/" + phase + ".json")) {
      SearchSnapshot read =
          SavedSearchFormat.reader(10, Map.of("nas.search.reward-scale", "80.0"))
              .readValue(saved, SearchSnapshot.class);

      assertThat(read.point().phase().label()).isEqualTo(phase);
      assertThat(read).isEqualTo(ScriptedSearch.midway(Phase.labelled(phase)));
    }
  }

  @Test
  void a_state_of_format_11_has_no_finals() throws IOException {
    SearchSnapshot now = ScriptedSearch.midway(Phase.DERIVATION);
    String saved = SavedSearchFormat.JSON.writeValueAsString(now).replace(",\"finals\":null", "");

    assertThat(saved).doesNotContain("finals");
    assertThat(SavedSearchFormat.reader(11, Map.of()).readValue(saved, SearchSnapshot.class))
        .isEqualTo(now);
  }
}
