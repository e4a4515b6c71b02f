package org.actornas.analysis.report.figure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CsvTest {

  @Test
  void a_text_that_begins_like_a_formula_stays_text() {
    List<String> row = List.of("@SUM(A1)", "--lr", "-1+2", " =1", "\tx", "=a,b", "a=b");

    assertThat(Csv.text(List.of(row))).isEqualTo("'@SUM(A1),'--lr,'-1+2,' =1,'\tx,\"'=a,b\",a=b\n");
  }

  @Test
  void a_signed_number_stays_a_number() {
    List<String> row =
        List.of(Csv.number(-3), Csv.number(-0.5), Csv.number(-1e-7), "+0.570", "-1.235e+04", "-");

    assertThat(Csv.text(List.of(row))).isEqualTo("-3,-0.5,-1.0E-7,+0.570,-1.235e+04,-\n");
  }

  @Test
  void a_number_with_its_spread_or_its_p_value_has_no_apostrophe() {
    List<String> row =
        List.of(
            "-0.57 ± 0.02",
            "+0.31 (< 0.001)",
            "-0.3 (0.120)",
            "-5 to -1",
            "-1e-3 ± 2, 2 of 3 seeds (1 epoch)",
            "-∞");

    assertThat(Csv.text(List.of(row))).doesNotContain("'");
    assertThat(Csv.text(List.of(List.of("-1 (A1)", "-1 ± 2+SUM(A1)"))))
        .isEqualTo("'-1 (A1),'-1 ± 2+SUM(A1)\n");
  }
}
