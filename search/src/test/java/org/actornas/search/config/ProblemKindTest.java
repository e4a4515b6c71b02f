package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ProblemKindTest {
  @Test
  void an_unknown_kind_is_rejected_with_the_source_of_further_kinds() {
    assertThatThrownBy(() -> new ConfigSources().assignment("evaluation.kind=curve").resolve())
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining(
            "expected one of shared, scratch, command, java, supernet; further kinds come from the class path");
  }
}
