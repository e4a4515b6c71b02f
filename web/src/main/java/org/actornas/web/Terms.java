package org.actornas.web;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.actornas.runs.Presentation;
import org.actornas.runs.json.ObjectiveRow;

/**
 * The terms in which the page speaks of a run.
 *
 * @param noun the word for an architecture
 * @param words key-text pairs that replace the page's general texts
 */
record Terms(ObjectiveRow objective, String noun, List<List<String>> words) {
  static Terms of(ObjectiveRow objective, Presentation presentation) {
    return new Terms(objective, presentation.noun(), pairs(new TreeMap<>(presentation.words())));
  }

  static List<List<String>> pairs(Map<String, String> texts) {
    return texts.entrySet().stream().map(text -> List.of(text.getKey(), text.getValue())).toList();
  }
}
