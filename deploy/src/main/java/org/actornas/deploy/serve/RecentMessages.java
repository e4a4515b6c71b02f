package org.actornas.deploy.serve;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The latest answers and conversations, because a client may send only their ids. Thread-safe. */
final class RecentMessages {
  private final Map<String, List<JsonNode>> byId = new LinkedHashMap<>(16, 0.75f, true);
  private long room;

  /**
   * @param room the most characters of all messages
   */
  RecentMessages(long room) {
    this.room = room;
  }

  static long length(List<JsonNode> messages) {
    return messages.stream().mapToLong(one -> one.toString().length()).sum();
  }

  synchronized void add(String id, List<JsonNode> messages) {
    byId.put(id, messages);
    room -= length(messages);
    for (var oldest = byId.values().iterator(); room < 0; oldest.remove()) {
      room += length(oldest.next());
    }
  }

  synchronized Optional<List<JsonNode>> find(String id) {
    return Optional.ofNullable(byId.get(id));
  }
}
