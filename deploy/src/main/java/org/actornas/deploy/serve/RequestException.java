package org.actornas.deploy.serve;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/** Rejects a request, in the form of OpenAI's errors. */
final class RequestException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int status;
  private final @Nullable String parameter;

  RequestException(int status, String message) {
    super(message);
    this.status = status;
    this.parameter = null;
  }

  /** Rejects the value of a parameter. */
  RequestException(String parameter, String message) {
    super(message);
    this.status = 400;
    this.parameter = parameter;
  }

  int status() {
    return status;
  }

  ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.putObject("error")
        .put("message", getMessage())
        .put(
            "type",
            status >= 500
                ? "server_error"
                : status == 429 ? "rate_limit_error" : "invalid_request_error")
        .put("param", parameter)
        .put(
            "code",
            switch (status) {
              case 401 -> "invalid_api_key";
              case 413 -> "request_too_large";
              case 429 -> "rate_limit_exceeded";
              default -> null;
            });
    return json;
  }
}
