package org.actornas.deploy.serve;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.Route;
import java.util.List;
import java.util.Optional;

/** Lets the pages of some other origins call the server (CORS). */
final class AllowedOrigins extends AllDirectives {
  private final List<String> origins;

  AllowedOrigins(List<String> origins) {
    this.origins = origins;
  }

  Route around(Route inner) {
    return optionalHeaderValueByName(
        "Origin",
        origin -> origin.filter(origins::contains).map(own -> allowing(own, inner)).orElse(inner));
  }

  private Route allowing(String origin, Route inner) {
    return respondWithHeaders(
        List.<HttpHeader>of(
            RawHeader.create("Access-Control-Allow-Origin", origin),
            RawHeader.create("Vary", "Origin")),
        () ->
            concat(
                options(
                    () ->
                        optionalHeaderValueByName(
                            "Access-Control-Request-Headers", this::preflight)),
                inner));
  }

  /** A browser asks without the key. Clients add many headers of their own. */
  private Route preflight(Optional<String> headers) {
    return respondWithHeaders(
        List.<HttpHeader>of(
            RawHeader.create("Access-Control-Allow-Methods", "GET, POST"),
            RawHeader.create("Access-Control-Allow-Headers", headers.orElse(""))),
        () -> complete(StatusCodes.NO_CONTENT));
  }
}
