package org.actornas.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Validates server responses against {@code docs/openapi.yaml}. */
public final class ApiDescription {
  /** The path is relative to the module's folder, where Surefire runs the tests. */
  private static final Path FILE = Path.of("..", "docs", "openapi.yaml");

  private final ObjectNode document;

  private ApiDescription(ObjectNode document) {
    this.document = document;
  }

  public static ApiDescription read() throws IOException {
    return new ApiDescription((ObjectNode) YAMLMapper.builder().build().readTree(FILE.toFile()));
  }

  /** The paths of GET requests. */
  List<String> paths() {
    List<String> paths = new ArrayList<>();
    document
        .path("paths")
        .properties()
        .forEach(
            path -> {
              if (path.getValue().has("get")) {
                paths.add(path.getKey());
              }
            });
    return paths;
  }

  /** Fails if the answer to a GET request is not as described. */
  public void require(String path, int status, String answer) {
    String response = "/paths/" + path.replace("/", "~1") + "/get/responses/" + status;
    JsonNode described = document.at(response);
    assertThat(described.isMissingNode()).as("%s answers %d: %s", path, status, answer).isFalse();
    if (described.has("$ref")) {
      response = described.path("$ref").asText().substring(1);
    }
    String schema = response + "/content/application~1json/schema";
    if (!document.at(JsonPointer.compile(schema)).isMissingNode()) {
      // the schema refers to others in the same document
      ObjectNode root = document.deepCopy().put("$ref", "#" + schema);
      assertThat(
              SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                  .getSchema(root.toString())
                  .validate(answer, InputFormat.JSON))
          .as(path + ": " + answer)
          .isEmpty();
    }
  }
}
