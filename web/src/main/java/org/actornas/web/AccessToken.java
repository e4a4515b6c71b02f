package org.actornas.web;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.javadsl.server.Directives;
import akka.http.javadsl.server.Route;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import org.actornas.runs.json.JsonText;

/**
 * The secret that a client presents to a server of runs.
 *
 * <p>It never travels in a cookie, which a browser would send to every port of the host. It never
 * travels in a query either, which proxies log and which browsers store with each download.
 */
public final class AccessToken {
  private static final String BEARER = "Bearer ";
  private static final int BYTES = 24;

  private final String text;

  public AccessToken(String text) {
    this.text = text;
  }

  public static AccessToken random() {
    byte[] bytes = new byte[BYTES];
    new SecureRandom().nextBytes(bytes);
    return new AccessToken(HexFormat.of().formatHex(bytes));
  }

  public String text() {
    return text;
  }

  /** Passes only requests with this token to a route, and answers all others with 401. */
  public Route only(Route inner) {
    return Directives.optionalHeaderValueByName(
        "Authorization",
        header ->
            header
                .filter(value -> value.startsWith(BEARER))
                .map(value -> checked(value.substring(BEARER.length()), inner))
                .orElseGet(() -> byForm(inner).orElse(refusal("this needs the server's token"))));
  }

  /**
   * A browser adds no header when it follows a link. So the page posts the token as a form, which
   * counts as a GET request and thus changes nothing.
   */
  private Route byForm(Route inner) {
    Route reading =
        Directives.mapRequest(request -> request.withMethod(HttpMethods.GET), () -> inner);
    return Directives.post(() -> Directives.formField("token", given -> checked(given, reading)));
  }

  /** Compares in constant time, so that the response time reveals nothing about the token. */
  private Route checked(String given, Route inner) {
    boolean isRight =
        MessageDigest.isEqual(
            given.getBytes(StandardCharsets.UTF_8), text.getBytes(StandardCharsets.UTF_8));
    return isRight ? inner : refusal("the token is not this server's");
  }

  private static Route refusal(String message) {
    return Directives.complete(
        Requests.file("application/json", JsonText.write(Map.of("message", message)))
            .withStatus(StatusCodes.UNAUTHORIZED)
            .addHeader(RawHeader.create("WWW-Authenticate", "Bearer")));
  }
}
