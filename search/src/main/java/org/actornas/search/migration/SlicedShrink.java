package org.actornas.search.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Lifts the checkpoint of a {@code shrink} whose finalists were slices of the original's tensors.
 * Today each is a model of its own, so the saved tensors have the wrong shapes.
 */
public final class SlicedShrink {
  private SlicedShrink() {}

  /**
   * Drops the original's tensors, and lets each unfinished training begin anew. The trials stay.
   * Only a resume needs this, so the models of a stopped run still load.
   */
  public static void prepareResume(JsonNode state) {
    String command = state.at("/identity/settings").path(StoredConfig.COMMAND).asText();
    ArrayNode blocks = state.withArray("/weights/blocks");
    // With separate models, the only block is their description.
    if (!StoredConfig.isOfShrink(command) || blocks.size() <= 1) {
      return;
    }
    blocks.removeAll();
    JsonNode finals = state.at("/search/phases/finals");
    if (!finals.path("open").isEmpty()) {
      JsonNode rounds = finals.at("/plan/rounds");
      long total = rounds.path(rounds.size() - 1).path("total").asLong();
      for (JsonNode finalist : finals.findParents("restarts")) {
        if (finalist.path("done").asLong() < total) {
          ((ObjectNode) finalist).put("done", 0);
        }
      }
    }
  }
}
