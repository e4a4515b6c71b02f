package org.actornas.protocol.work;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a trial says in words.
 *
 * @param doubts why its result may not be what the user meant, each with a remedy
 * @param texts what the program has recorded
 * @param quotes the printed line of each objective and constraint
 * @param units the unit of each of these numbers that a text gave, which may be empty
 */
public record Remarks(
    List<String> doubts, List<NamedText> texts, List<NamedText> quotes, List<NamedText> units) {
  public static final Remarks NONE = new Remarks(List.of(), List.of(), List.of(), List.of());

  public Remarks {
    doubts = List.copyOf(doubts);
    texts = List.copyOf(texts);
    quotes = List.copyOf(quotes);
    units = List.copyOf(units);
  }

  public record NamedText(String name, String text) {}

  public static Remarks of(
      List<String> doubts,
      Map<String, String> texts,
      Map<String, String> quotes,
      Map<String, String> units) {
    return new Remarks(doubts, listed(texts), listed(quotes), listed(units));
  }

  public Map<String, String> textsByName() {
    return byName(texts);
  }

  public Map<String, String> quotesByName() {
    return byName(quotes);
  }

  private static List<NamedText> listed(Map<String, String> texts) {
    return texts.entrySet().stream()
        .map(one -> new NamedText(one.getKey(), one.getValue()))
        .toList();
  }

  private static Map<String, String> byName(List<NamedText> texts) {
    Map<String, String> named = new LinkedHashMap<>();
    texts.forEach(one -> named.put(one.name(), one.text()));
    return named;
  }
}
