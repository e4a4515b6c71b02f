package org.actornas.deploy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the keys, defaults and comments of reference.conf to the Markdown of the manual. */
final class KeyTables {
  private static final Path RESOURCES = Path.of("..", "search", "src", "main", "resources");

  /** Matches an indented comment line that names one value and explains it. */
  private static final Pattern CHOICE = Pattern.compile(" {3}([a-z][a-z0-9-]*) +(.*)");

  private static final Pattern EXAMPLE = Pattern.compile(" {3,}[\\[{].*");
  private static final Pattern PAGE = Pattern.compile("docs/([a-z-]+\\.md)(#[a-z-]+)?");
  private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\{nas\\.(.*)}");

  private final Config bounded = parse("bounded-defaults.conf").toConfig();
  private final Config parts = parse("parts-defaults.conf").toConfig();
  private final Config oneStage = parse("one-stage-defaults.conf").toConfig();
  private final Config supernet = parse("supernet-defaults.conf").toConfig();

  /** A group of keys. Each row has a key, its defaults and its meaning. */
  record Section(String title, String description, List<List<String>> rows) {}

  private KeyTables() {}

  /** Returns a section for each group, and a last one for the keys that belong to no group. */
  static List<Section> read() {
    KeyTables tables = new KeyTables();
    List<Section> sections = new ArrayList<>();
    List<List<String>> ungrouped = new ArrayList<>();
    for (Map.Entry<String, ConfigValue> entry : inOrder(parse("reference.conf"))) {
      if (entry.getKey().equals("facts")) {
        continue;
      }
      if (entry.getValue() instanceof ConfigObject group) {
        sections.add(
            new Section(entry.getKey(), meaning(group), tables.rows(entry.getKey(), group)));
      } else {
        ungrouped.add(tables.row(entry.getKey(), entry.getValue()));
      }
    }
    sections.add(new Section("Top-level keys", "These keys belong to no group.", ungrouped));
    return sections;
  }

  private static ConfigObject parse(String file) {
    return (ConfigObject) ConfigFactory.parseFile(RESOURCES.resolve(file).toFile()).getValue("nas");
  }

  private static List<Map.Entry<String, ConfigValue>> inOrder(ConfigObject group) {
    return group.entrySet().stream()
        .sorted(Comparator.comparingInt(entry -> entry.getValue().origin().lineNumber()))
        .toList();
  }

  private List<List<String>> rows(String path, ConfigObject group) {
    List<List<String>> rows = new ArrayList<>();
    for (Map.Entry<String, ConfigValue> entry : inOrder(group)) {
      String key = path + "." + entry.getKey();
      if (entry.getValue() instanceof ConfigObject inner) {
        if (!inner.origin().comments().isEmpty()) {
          rows.add(List.of("`" + key + "`", "", meaning(inner)));
        }
        rows.addAll(rows(key, inner));
      } else {
        rows.add(row(key, entry.getValue()));
      }
    }
    return rows;
  }

  private List<String> row(String key, ConfigValue value) {
    Matcher otherKey = SUBSTITUTION.matcher(value.render().lines().reduce("", (a, last) -> last));
    String defaults = otherKey.matches() ? "as `" + otherKey.group(1) + "`" : code(value);
    if (bounded.hasPath(key)) {
      defaults += "<br>bounded: " + code(bounded.getValue(key));
    }
    if (parts.hasPath(key)) {
      defaults += "<br>parts: " + code(parts.getValue(key));
    }
    if (oneStage.hasPath(key)) {
      defaults += "<br>one-stage: " + code(oneStage.getValue(key));
    }
    if (supernet.hasPath(key)) {
      defaults += "<br>supernet: " + code(supernet.getValue(key));
    }
    return List.of("`" + key + "`", defaults, brief(meaning(value)));
  }

  /** Keeps a list, or else the first sentence and those that explain a value, a limit or a page. */
  private static String brief(String meaning) {
    return meaning.contains("<br>")
        ? meaning
        : Manual.shortened(meaning, "(\\S+:|At (most|least)) .*|.*\\.md[#)].*");
  }

  private static String code(ConfigValue value) {
    return "`" + hocon(value) + "`";
  }

  private static String hocon(ConfigValue value) {
    if (value instanceof ConfigList list) {
      return list.stream().map(KeyTables::hocon).toList().toString();
    }
    // getString keeps a number as it is written, such as 1e-7
    String text = value.atKey("value").getString("value");
    return text.matches("[\\w .-]+") ? text : '"' + text + '"';
  }

  /** Joins the lines of a comment. Each choice and each example gets a line of its own. */
  private static String meaning(ConfigValue value) {
    StringBuilder text = new StringBuilder();
    boolean inList = false;
    for (String line : value.origin().comments()) {
      Matcher choice = CHOICE.matcher(line);
      boolean isIndented = line.startsWith("   ");
      if (choice.matches()) {
        text.append("<br>`").append(choice.group(1)).append("`: ").append(prose(choice.group(2)));
      } else if (EXAMPLE.matcher(line).matches()) {
        text.append("<br>`").append(line.strip()).append('`');
      } else {
        text.append(inList && !isIndented ? "<br>" : " ").append(prose(line));
      }
      inList = isIndented;
    }
    return text.toString().strip().replace("|", "\\|");
  }

  private static String prose(String line) {
    return PAGE.matcher(line.strip().replace("<", "\\<")).replaceAll("[$1]($1$2)");
  }
}
