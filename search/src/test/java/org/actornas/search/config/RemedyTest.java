package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.actornas.protocol.status.Remedy;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RemedyTest {
  private static final Pattern KEY = Pattern.compile("nas\\.[a-z.-]*[a-z]");

  @ParameterizedTest
  @EnumSource
  void every_key_that_users_are_told_to_change_exists(Remedy remedy) {
    assertThat(KEY.matcher(remedy.text()).results().map(MatchResult::group))
        .isNotEmpty()
        .allMatch(ConfigFactory.parseResources("reference.conf")::hasPath);
  }
}
