package org.actornas.controller.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.actornas.controller.search.ScriptedSearch;
import org.actornas.controller.search.SearchSnapshot;
import org.actornas.protocol.trial.Phase;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Format10Test {
  @ParameterizedTest
  @ValueSource(strings = {"controller", "derivation", "retraining"})
  void a_search_that_was_saved_in_the_middle_of_a_phase_has_the_state_that_it_would_have_now(
      String phase) throws IOException {
    try (InputStream saved = getClass().getResourceAsStream("/format-10/" + phase + ".json")) {
      SearchSnapshot read =
          Format10.reader(SavedSearchFormat.JSON, Map.of("nas.search.reward-scale", "80.0"))
              .readValue(saved, SearchSnapshot.class);

      assertThat(read.point().phase().label()).isEqualTo(phase);
      assertThat(read).isEqualTo(ScriptedSearch.midway(Phase.labelled(phase)));
    }
  }
}
