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
}
