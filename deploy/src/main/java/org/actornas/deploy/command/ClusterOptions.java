package org.actornas.deploy.command;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.cluster.HttpToken;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.Token;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.search.text.FailureText;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of commands that send requests to a cluster. */
final class ClusterOptions {
  private static final String TOKEN = HttpToken.VARIABLE;
  private static final Duration START = Duration.ofSeconds(30);
  private static final Path DEFAULT_TOKEN = Path.of("cluster", HttpToken.FILE);

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--core",
      paramLabel = "URL",
      defaultValue = "${env:NAS_CORE:-http://127.0.0.1:8558}",
      description = "Web server of a core node (${DEFAULT-VALUE}). NAS_CORE sets it too.")
  private String core = ""; // checked on use, so that a wrong variable fails no local command

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = "File with the cluster's token (default: NAS_TOKEN, else cluster/http-token).")
  private @Nullable Path tokenFile;

  /** Creates a client for the core node. Without a token, it learns only whether that is ready. */
  ClusterClient client() throws CommandException {
    return client(token());
  }

  private ClusterClient client(Token token) throws CommandException {
    return new ClusterClient(
        uri(), token, reason -> spec.commandLine().getErr().println("still waiting: " + reason));
  }

  private URI uri() throws CommandException {
    try {
      URI uri = new URI(core);
      if (uri.getHost() != null && String.valueOf(uri.getScheme()).startsWith("http")) {
        return uri;
      }
    } catch (URISyntaxException e) {
      // the message below covers it
    }
    boolean isOption = spec.commandLine().getParseResult().hasMatchedOption("--core");
    throw new CommandException(
        ExitCode.USAGE,
        "%s: expected http://HOST:PORT, but found '%s'"
            .formatted(isOption ? "'--core'" : "NAS_CORE", core));
  }

  /** Waits for a core node that is starting, and only then reads the token that it creates. */
  ClusterClient clientOnceStarted() throws CommandException, InterruptedException {
    client(new Token(Optional.empty(), TOKEN)).awaitStart(START);
    return client();
  }

  /** Whether the command line has the address or the token of a cluster. */
  boolean isOnCommandLine() {
    return tokenFile != null || spec.commandLine().getParseResult().hasMatchedOption("--core");
  }

  /** Whether the command line or the environment has the address or the token of a cluster. */
  boolean isNamed() {
    return isOnCommandLine()
        || Stream.of("NAS_CORE", TOKEN)
            .map(System::getenv)
            .anyMatch(value -> value != null && !value.isBlank());
  }

  /** Whether the default file has a token, with which a script may command a cluster. */
  static boolean hasDefaultToken() {
    return Files.exists(DEFAULT_TOKEN);
  }

  String address() {
    return core;
  }

  /**
   * Whether a command that also takes local runs must ask the cluster. The environment alone never
   * redirects a path, or the name of a run on this machine.
   */
  boolean holds(GivenRun run) {
    Path folder = Path.of(run.text());
    return isOnCommandLine()
        || (isNamed()
            && run.isSearchName()
            && !folder.equals(GivenRun.RUNS)
            && !Files.exists(GivenRun.RUNS.resolve(folder), LinkOption.NOFOLLOW_LINKS)
            && !GivenRun.isRun(folder)
            && !GivenRun.hasSearches(folder));
  }

  /** Formats a command about a search, with the options by which the user named this cluster. */
  String suggest(String command, String run, String... options) {
    return suggestion(false, command, run, options);
  }

  /** Formats a command that also takes local runs, so that it means the search on this cluster. */
  String suggestRemote(String command, String run, String... options) {
    return suggestion(!holds(new GivenRun(run)), command, run, options);
  }

  private String suggestion(boolean needsAddress, String command, String run, String... options) {
    List<String> words = new ArrayList<>(List.of(command, run));
    words.addAll(List.of(options));
    if (needsAddress || spec.commandLine().getParseResult().hasMatchedOption("--core")) {
      words.addAll(List.of("--core", core));
    }
    if (tokenFile != null) {
      words.addAll(List.of("--token-file", tokenFile.toString()));
    }
    return SuggestedCommand.of(words.toArray(String[]::new));
  }

  private Token token() throws CommandException {
    String given = System.getenv(TOKEN);
    if (tokenFile == null && given != null && !given.isBlank()) {
      return checked(given, TOKEN);
    }
    Path file = tokenFile == null ? DEFAULT_TOKEN : tokenFile;
    try {
      return checked(Files.readString(file), file.toString());
    } catch (NoSuchFileException missing) {
      if (tokenFile == null) {
        // the node's answer says whether it is missing, or only the token
        return new Token(Optional.empty(), file.toAbsolutePath().toString());
      }
      throw new CommandException(
          ExitCode.USAGE, "--token-file %s: there is no such file".formatted(file), missing);
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.USAGE, "the token can't be read: %s".formatted(FailureText.of(e)), e);
    }
  }

  /** A header cannot carry other characters, and Java's error would quote the token. */
  private static Token checked(String text, String source) throws CommandException {
    String token = text.strip();
    if (!token.matches("[ -~]*")) {
      throw new CommandException(
          ExitCode.USAGE, "%s has no token. A token is one line of ASCII".formatted(source));
    }
    return new Token(Optional.of(token), source);
  }
}
