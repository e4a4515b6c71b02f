package org.actornas.deploy.command;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.actornas.cluster.ListenFailure;
import org.actornas.deploy.serve.ModelServer;
import org.actornas.deploy.serve.ServerOptions;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.languagemodel.inference.LineScores;
import org.actornas.search.text.FailureText;
import org.actornas.text.file.TextFile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(
    description = "Serve a trained model with OpenAI's API, and a page to try it. Ctrl-C ends it.")
final class ServeCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private GivenModel given = new GivenModel();

  @Option(
      names = "--port",
      paramLabel = "N",
      description = "Port (${DEFAULT-VALUE}); 0 for any free one.")
  private int port = 8800;

  @Option(
      names = "--host",
      paramLabel = "HOST",
      description =
          "Address to listen at (${DEFAULT-VALUE}: this machine only). Any other needs an API key.")
  private String host = "127.0.0.1";

  @Option(
      names = "--api-key-file",
      paramLabel = "FILE",
      description = "File with the token that clients must send (default: NAS_API_KEY, or none).")
  private @Nullable Path keyFile;

  @Option(
      names = "--allowed-host",
      paramLabel = "NAME",
      description = "Host name under which a proxy forwards requests. May be repeated.")
  private List<String> allowedHosts = new ArrayList<>();

  @Option(
      names = "--allowed-origin",
      paramLabel = "URL",
      description =
          "Origin of a web page that may call the server, such as http://localhost:5173. May be repeated.")
  private List<String> allowedOrigins = new ArrayList<>();

  @Option(
      names = "--threads",
      paramLabel = "N",
      description = "How many requests are computed at once (default: one for each core).")
  private int threads = Runtime.getRuntime().availableProcessors();

  @Option(
      names = "--max-waiting",
      paramLabel = "N",
      description = "How many further requests may wait (${DEFAULT-VALUE}).")
  private int maxWaiting = 64;

  @Option(
      names = "--max-tokens",
      paramLabel = "N",
      description = "Most tokens in all texts of one response (${DEFAULT-VALUE}).")
  private int maxTokens = 16_384;

  @Option(
      names = "--max-request-bytes",
      paramLabel = "N",
      description = "Most bytes in the body of a request (${DEFAULT-VALUE}).")
  private int maxBytes = 1 << 18;

  @Option(
      names = "--until-input-ends",
      description =
          "End when standard input closes, so that the server ends with the program that has started it.")
  private boolean untilInputEnds;

  @Option(names = "--json", description = "Print the address as a line of JSON.")
  private boolean json;

  @Override
  public Integer call() throws CommandException, InterruptedException {
    ServerOptions options = options();
    CountDownLatch end = new CountDownLatch(1);
    try (ExportedModel model = given.open();
        ModelServer server = new ModelServer(model, given.name(), options);
        Interruption interruption = Interruption.listen(() -> {})) {
      interruption.onInterrupt(cause -> end.countDown());
      var _ = LineScores.of(model, List.of("a b")); // prepares both graphs before the first request
      print(
          "http://%s:%d"
              .formatted(
                  host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host,
                  server.listen()));
      if (untilInputEnds) {
        watchInput(end);
      }
      end.await();
    } catch (ExecutionException e) {
      throw cannotListen(e);
    } catch (ArithmeticException e) {
      throw given.diverged();
    }
    return ExitCode.OK.code();
  }

  private ServerOptions options() throws CommandException {
    ServerOptions.Limits limits =
        new ServerOptions.Limits(
            within("--threads", threads, 1, 1024),
            within("--max-waiting", maxWaiting, 0, 100_000),
            within("--max-tokens", maxTokens, 1, Integer.MAX_VALUE),
            within("--max-request-bytes", maxBytes, 1, Integer.MAX_VALUE));
    try {
      InetAddress address = InetAddress.getByName(host);
      Optional<String> key = key();
      if (key.isEmpty() && !address.isLoopbackAddress()) {
        throw new CommandException(
            ExitCode.USAGE,
            "other machines can reach --host %s, so the server needs a token. Set NAS_API_KEY, or give --api-key-file FILE."
                .formatted(host));
      }
      return new ServerOptions(
          address,
          within("--port", port, 0, 65_535),
          Stream.concat(allowedHosts.stream(), Stream.of(host)).toList(),
          allowedOrigins.stream().map(this::origin).toList(),
          key,
          limits);
    } catch (UnknownHostException e) {
      throw cannotListen(e);
    }
  }

  /** A browser sends an origin in lower case, without a slash or a default port. */
  private String origin(String given) {
    String origin = given.toLowerCase(Locale.ROOT).replaceFirst("/$", "");
    if (!origin.matches("[a-z][a-z0-9+.-]*://[\\w.:\\[\\]-]+")) {
      throw new ParameterException(
          spec.commandLine(),
          "--allowed-origin is '%s'. It must be a scheme and a host without a path, such as http://localhost:5173."
              .formatted(given));
    }
    return origin.replaceFirst(origin.startsWith("https:") ? ":443$" : ":80$", "");
  }

  private int within(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw new ParameterException(
          spec.commandLine(),
          "%s is %d. It must be from %,d to %,d.".formatted(option, value, least, most));
    }
    return value;
  }

  private Optional<String> key() throws CommandException {
    try {
      String key =
          (keyFile == null
                  ? System.getenv().getOrDefault("NAS_API_KEY", "")
                  : TextFile.read(keyFile))
              .strip();
      if ((keyFile != null || !key.isEmpty()) && !key.matches("\\p{Graph}+")) {
        throw new CommandException(
            ExitCode.USAGE,
            "%s has no usable API key. It must be one word of ASCII characters."
                .formatted(keyFile == null ? "NAS_API_KEY" : keyFile));
      }
      return Optional.of(key).filter(any -> !key.isEmpty());
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.USAGE, "cannot read --api-key-file: " + FailureText.of(e), e);
    }
  }

  private CommandException cannotListen(Exception e) {
    return new CommandException(
        ExitCode.CONFIGURATION,
        "can't listen at %s:%d: %s. Choose another --host or --port."
            .formatted(host, port, ListenFailure.text(e)),
        e);
  }

  private void print(String url) throws CommandException {
    spec.commandLine()
        .getOut()
        .println(
            json
                ? JsonNodeFactory.instance
                    .objectNode()
                    .put("type", "serving")
                    .put("url", url)
                    .put("model", given.name())
                    .toString()
                : "serving %s%n  try it in a browser   %s%n  OpenAI's API          %s/v1"
                    .formatted(given.name(), url, url));
  }

  private static void watchInput(CountDownLatch end) {
    Thread watcher =
        new Thread(
            () -> {
              try {
                System.in.transferTo(OutputStream.nullOutputStream());
              } catch (IOException e) {
                // an input that fails has ended too
              }
              end.countDown();
            },
            "input");
    watcher.setDaemon(true);
    watcher.start();
  }
}
