package org.actornas.web;

import org.actornas.protocol.log.Diagnostic;

/**
 * A note or a warning as the page receives it.
 *
 * @param kind {@code good}, {@code info} or {@code bad}
 */
record DiagnosticView(String kind, String code, String text) {

  static DiagnosticView of(Diagnostic diagnostic) {
    String kind =
        switch (diagnostic.severity()) {
          case SUCCESS -> "good";
          case NOTE -> "info";
          case WARNING -> "bad";
        };
    return new DiagnosticView(kind, diagnostic.code(), diagnostic.text());
  }
}
