package org.actornas.deploy.command;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.actornas.search.text.FailureText;
import org.actornas.text.file.Table;
import org.actornas.text.file.TextFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Prints the rows of a labelled file as JSON, each with its line. The Python package reads such
 * files through it, so that they follow the rules of all other texts.
 */
@Command(hidden = true)
final class RecordsCommand implements Callable<Integer> {
  static final String NAME = "records";
  private static final long MOST_BYTES = 200_000_000;
  private static final Pattern JSON_NAME = Pattern.compile("(?i).*\\.(jsonl|ndjson|json)(\\.gz)?");
  private static final Pattern JSON_START = Pattern.compile("\\s*+(\\[\\s*+)?\\{\\s*+\"");
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .disable(JsonWriteFeature.WRITE_NAN_AS_STRINGS)
          .build();

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters private Path file = Path.of("");

  /** Whether a file that is not JSON has lines, even if they look like a table. */
  @Option(names = "--lines")
  private boolean lines;

  private final List<List<Object>> rows = new ArrayList<>();

  @Override
  public Integer call() throws CommandException, JsonProcessingException {
    String kind;
    try {
      kind = read();
    } catch (JsonProcessingException e) {
      throw new CommandException(
          ExitCode.CORPUS,
          "%s line %d is no valid JSON: %s"
              .formatted(file, e.getLocation().getLineNr(), e.getOriginalMessage()),
          e);
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.CORPUS, "cannot read %s: %s".formatted(file, FailureText.of(e)), e);
    }
    spec.commandLine().getOut().println(JSON.writeValueAsString(Map.of(kind, rows)));
    return ExitCode.OK.code();
  }

  private String read() throws IOException, CommandException {
    if (Files.size(file) > MOST_BYTES) {
      throw new CommandException(
          ExitCode.CORPUS, "%s has over 200 MB. A few thousand rows are enough".formatted(file));
    }
    try (BufferedReader characters = TextFile.open(file, false, false)) {
      String start = TextFile.beginning(characters);
      if (JSON_NAME.matcher(file.toString()).matches() || JSON_START.matcher(start).lookingAt()) {
        readJson(characters);
        return "json";
      }
      Optional<Table> table = lines ? Optional.empty() : tableIn(start);
      if (table.isPresent()) {
        readTable(table.get(), characters);
        return "table";
      }
      characters.readAllLines().forEach(line -> rows.add(List.of(rows.size() + 1, line)));
      return "lines";
    }
  }

  private Optional<Table> tableIn(String start) {
    return Table.find(start, one -> one.isRegular() && one.hasTabs())
        .or(() -> Table.find(start, Table::isRegular))
        .or(() -> Table.find(start, any -> Table.isNamed(file.toString())));
  }

  /** The header is the first row. */
  private void readTable(Table table, BufferedReader characters) throws IOException {
    int width = table.columns().size();
    rows.add(List.of(1, table.columns()));
    table
        .fittedTo(file, width, any -> {})
        .readNumbered(
            file.toString(), characters, width, (line, cells) -> rows.add(List.of(line, cells)));
  }

  private void readJson(BufferedReader characters) throws IOException {
    try (JsonParser json = JSON.createParser(characters)) {
      for (JsonToken token; (token = json.nextToken()) != null; ) {
        if (token != JsonToken.START_ARRAY && token != JsonToken.END_ARRAY) {
          int line = json.currentTokenLocation().getLineNr();
          rows.add(List.of(line, JSON.<JsonNode>readTree(json)));
        }
      }
    }
  }
}
