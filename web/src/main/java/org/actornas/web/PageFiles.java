package org.actornas.web;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.PathMatchers;
import akka.http.javadsl.server.Route;
import org.actornas.web.Requests.MissingException;

/**
 * Serves the web page at {@code /} and its files in {@code /assets/}. They need no token, because
 * they are the same on every server.
 */
public final class PageFiles extends AllDirectives {
  private final Requests requests;

  public PageFiles(ActorSystem<?> system) {
    this.requests = new Requests(system);
  }

  public Route route() {
    return get(
        () ->
            concat(
                pathEndOrSingleSlash(() -> asset("index.html")),
                path(PathMatchers.segment("assets").slash(PathMatchers.segment()), this::asset)));
  }

  private Route asset(String name) {
    return requests.response(
        parameters ->
            Assets.response(name)
                .orElseThrow(() -> new MissingException("the page has no file " + name)));
  }
}
