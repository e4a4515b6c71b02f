package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.BindException;
import java.nio.channels.UnresolvedAddressException;
import org.junit.jupiter.api.Test;

class ListenFailureTest {
  @Test
  void a_name_without_an_address_is_an_unknown_host() {
    assertThat(
            ListenFailure.text(
                new IllegalStateException("bind failed", new UnresolvedAddressException())))
        .contains("unknown host");
  }

  @Test
  void other_failures_have_the_message_of_their_first_cause() {
    assertThat(
            ListenFailure.text(
                new IllegalStateException("failed", new BindException("Address already in use"))))
        .isEqualTo("Address already in use");
  }
}
