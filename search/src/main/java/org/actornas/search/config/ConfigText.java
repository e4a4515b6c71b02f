package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import java.util.Comparator;
import java.util.List;

/** Writes a configuration as HOCON. The comments and key order come from reference.conf. */
final class ConfigText {
  private static final String ROOT = "nas";

  private final StringBuilder text = new StringBuilder();
  private final Config values;

  private ConfigText(Config values) {
    this.values = values;
  }

  /** Writes all keys of {@code nas} that have a value. */
  static String of(Config values) {
    ConfigText writer = new ConfigText(values);
    writer.write(ROOT, ROOT, Reference.VALUES.getValue(ROOT), "");
    return writer.text.toString();
  }

  private void write(String name, String path, ConfigValue reference, String indent) {
    if (!values.hasPath(path)) {
      return;
    }
    boolean isGroup = reference instanceof ConfigObject;
    if (isGroup && !text.isEmpty() && !text.toString().endsWith("{\n")) {
      text.append('\n');
    }
    // omit the comment above the top-level "nas" group, because it describes reference.conf itself
    List<String> comments = text.isEmpty() ? List.of() : reference.origin().comments();
    for (String comment : comments) {
      text.append(indent).append('#').append(comment).append('\n');
    }
    text.append(indent).append(name);
    if (!isGroup) {
      text.append(" = ").append(WrittenValue.hocon(values.getValue(path))).append('\n');
      return;
    }
    text.append(" {\n");
    ((ConfigObject) reference)
        .entrySet().stream()
            .sorted(Comparator.comparingInt(entry -> entry.getValue().origin().lineNumber()))
            .forEach(
                entry ->
                    write(
                        entry.getKey(),
                        path + "." + entry.getKey(),
                        entry.getValue(),
                        indent + "  "));
    text.append(indent).append("}\n");
  }
}
