package org.actornas.protocol.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RemarksTest {
  @Test
  void a_copy_of_a_report_keeps_its_remarks_and_its_cause() {
    Remarks remarks =
        Remarks.of(List.of("why"), Map.of("model", "a.pt"), Map.of("loss", "loss=inf"), Map.of());

    Report copy =
        Report.failed("inf")
            .asInvalid()
            .with(Course.untimed("").with(remarks))
            .explained("more")
            .promoted(1)
            .asLast();

    assertThat(copy.remarks().textsByName()).isEqualTo(Map.of("model", "a.pt"));
    assertThat(copy.remarks().quotesByName()).isEqualTo(Map.of("loss", "loss=inf"));
    assertThat(copy.hasMalfunctioned()).isFalse();
  }
}
