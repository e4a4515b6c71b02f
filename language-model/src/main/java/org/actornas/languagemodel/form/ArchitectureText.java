package org.actornas.languagemodel.form;

import static java.util.stream.Collectors.joining;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.protocol.architecture.Architecture;

/**
 * A cell that was read from a text.
 *
 * @param nodeForm the form of the cell's nodes; empty if the text contains only the decisions
 */
public record ArchitectureText(RecurrentCell architecture, Optional<NodeForm> nodeForm) {
  private static final Pattern COMMENT = Pattern.compile("\\s*(#|//)");

  /** The plus before a part. That before a digit is a sign. */
  private static final Pattern PLUS = Pattern.compile("\\+(?=\\s*\\p{L})");

  private static final Pattern LAYER = Pattern.compile("(?is)layer[\\s=]+(\\d.*)");

  /** A byte order mark, and the mark with which DOS programs end a file. */
  private static final String INVISIBLE = "[\\uFEFF\\x1A]";

  /** Every space of Unicode. Editors and web pages put them in place of the plain one. */
  private static final String SPACE = "[\\p{Zs}\\u200B]";

  /**
   * Reads a text in any {@link ArchitectureForm}. The name of the form and a colon may precede the
   * cell, as in {@code fixed-arc: 0 2 1 0} or {@code fixed_arc: 0 2 1 0}. Lines before the cell
   * that begin with {@code #} or {@code //} are comments. {@link Parts} may follow the cell, or the
   * word {@code lstm}.
   *
   * @throws InvalidArchitectureException if the text is not a cell in any of the forms
   */
  public static ArchitectureText parse(String text) {
    String cell =
        text.replaceAll(INVISIBLE, "")
            .replaceAll("\\R", "\n")
            .replaceAll(SPACE, " ")
            .lines()
            .dropWhile(line -> line.isBlank() || COMMENT.matcher(line).lookingAt())
            .collect(joining("\n"))
            .stripLeading();
    // a genotype may have comments with any text
    String[] pieces = cell.contains("#") ? new String[] {cell} : PLUS.split(cell, -1);
    ArchitectureText alone =
        pieces[0].strip().equalsIgnoreCase(Parts.LSTM)
            ? new ArchitectureText(RecurrentCell.lstm(Parts.NONE), Optional.empty())
            : inAnyForm(pieces[0]);
    RecurrentCell model = alone.architecture;
    for (int i = 1; i < pieces.length; i++) {
      Matcher layer = LAYER.matcher(pieces[i].strip());
      model =
          layer.matches() && model.parts().size(PartKind.LAYER) == 0
              ? model.withLayer(Architecture.parse(layer.group(1)))
              : new RecurrentCell(
                  model.architecture(), model.output(), model.parts().plus(pieces[i]));
    }
    return new ArchitectureText(model, alone.nodeForm);
  }

  private static ArchitectureText inAnyForm(String cell) {
    for (ArchitectureForm form : ArchitectureForm.values()) {
      String name = form.label() + ":";
      String start = cell.substring(0, Math.min(cell.length(), name.length())).replace('_', '-');
      if (start.equalsIgnoreCase(name)) {
        return form.read(cell.substring(name.length()));
      }
    }
    return ArchitectureForm.detect(cell).read(cell);
  }
}
