package org.actornas.deploy.command;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.protocol.log.Labelled;
import org.slf4j.event.Level;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Converts command-line arguments. Error messages list the allowed values as the user would type
 * them.
 */
final class Arguments {
  private Arguments() {}

  static CommandLine register(CommandLine command) {
    return command
        .registerConverter(ExportCommand.Format.class, choice(ExportCommand.Format.values()))
        .registerConverter(NodeForm.class, choice(NodeForm.values()))
        .registerConverter(Level.class, choice(Level.values()))
        .registerConverter(int.class, text -> (int) whole(text, Integer.MAX_VALUE))
        .registerConverter(Long.class, text -> whole(text, Long.MAX_VALUE))
        .registerConverter(GivenRun.class, Arguments::run);
  }

  private static <E extends Enum<E>> ITypeConverter<E> choice(E[] values) {
    return text ->
        Stream.of(values)
            .filter(value -> Labelled.labelOf(value).equalsIgnoreCase(text.replace('_', '-')))
            .findFirst()
            .orElseThrow(
                () ->
                    new TypeConversionException(
                        "expected %s, but found '%s'"
                            .formatted(
                                Stream.of(values)
                                    .map(Labelled::labelOf)
                                    .collect(Collectors.joining(", ")),
                                text)));
  }

  private static long whole(String text, long most) {
    try {
      long value = Long.parseLong(text);
      if (value <= most && value >= -most) {
        return value;
      }
    } catch (NumberFormatException e) {
      // reported below
    }
    throw new TypeConversionException(
        "expected a whole number of at most %,d, but found '%s'".formatted(most, text));
  }

  private static GivenRun run(String text) {
    try {
      var _ = Path.of(text);
      return new GivenRun(text);
    } catch (InvalidPathException e) {
      throw new TypeConversionException("expected a name or a folder, but found '" + text + "'");
    }
  }
}
