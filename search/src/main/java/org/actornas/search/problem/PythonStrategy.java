package org.actornas.search.problem;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.actornas.checkpoint.RunFile;
import org.actornas.programs.command.ProgramMissingException;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.process.ProgramVariables;
import org.actornas.programs.process.Supervisor;
import org.actornas.programs.supernet.SupernetChannel;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.config.StrategyReference;
import org.actornas.strategies.Explorer;
import org.actornas.strategies.Member;
import org.actornas.strategies.proposal.ProposalFailedException;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.tensorflow.Device;
import org.actornas.worker.engine.ExplainedFailureException;
import org.jspecify.annotations.Nullable;

/**
 * Asks a Python process for architectures. The process starts with the first proposal. Calls block,
 * and run on the strategy's own thread.
 */
final class PythonStrategy implements Explorer {
  /** Stands for the script or notebook that has passed an object to {@code actornas.search}. */
  private static final String CALLER = "__main__";

  private static final String RELAY =
      "eval \"${ACTORNAS_STRATEGY:?only actornas.search can continue with the strategy that it was given}\"";

  /** Python notices a timeout first, because only it knows the line that hangs. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  private final SearchConfig config;
  private final StrategyReference reference;
  private final Path run;
  private final StrategyMessages messages;
  private final StrategyFolder code;
  private final List<Architecture> rejected = new ArrayList<>();
  private @Nullable SupernetChannel channel;
  private int unsent = OwnStrategy.RESULTS;

  PythonStrategy(SearchConfig config, Path run) {
    this.config = config;
    this.reference = config.run().ownStrategy().orElseThrow();
    this.run = run;
    this.messages = new StrategyMessages(config);
    this.code = new StrategyFolder(config);
  }

  @Override
  public int capacity() {
    return OwnStrategy.RESULTS;
  }

  @Override
  public List<Member> add(List<Member> population, Member result) {
    unsent++;
    return Explorer.super.add(population, result);
  }

  @Override
  public Function<RandomGenerator, Architecture> explore(List<Member> population) {
    return random -> proposal(population, List.of(), random);
  }

  @Override
  public Optional<Architecture> propose(
      List<Member> population, SearchStrategy.Context context, RandomGenerator random) {
    return Optional.of(proposal(population, context.running(), random));
  }

  @Override
  public void rejected(Architecture proposal) {
    rejected.add(proposal);
  }

  private Architecture proposal(
      List<Member> population, List<Architecture> running, RandomGenerator random) {
    try {
      JsonNode answer =
          ask(
              started(),
              messages.request(population, unsent, running, rejected, random.nextLong()));
      rejected.clear();
      unsent = 0;
      return messages.architecture(answer);
    } catch (ExplainedFailureException
        | CancellationException
        | IllegalArgumentException
        | IOException
        | UncheckedIOException e) {
      throw new ProposalFailedException(reference.name(), String.valueOf(e.getMessage()), e);
    }
  }

  private JsonNode ask(SupernetChannel python, ObjectNode request) {
    python.send(request);
    JsonNode message = python.receive();
    while (!message.path("type").asText().equals("done")) {
      if (message.path("type").asText().equals("failed")) {
        throw python.failure(message.path("message").asText());
      }
      python.send(messages.answer(message));
      message = python.receive();
    }
    return message;
  }

  /** Starts the process unless it runs, and waits until it has loaded the strategy. */
  SupernetChannel started() throws IOException {
    if (channel != null) {
      return channel;
    }
    OwnStrategy.requireAllowed(config);
    Path folder = code.open(run);
    SupernetChannel python =
        new SupernetChannel(
            supervisor(folder),
            Files.createDirectories(RunFile.STRATEGY_OUTPUT.in(run)),
            "strategy",
            "run.strategy-timeout");
    channel = python;
    python.start();
    String source = reference.file().map(code::file).orElse(reference.source());
    var _ = ask(python, messages.setup().put("source", source).put("member", reference.member()));
    return python;
  }

  private Supervisor supervisor(Path folder) {
    String python =
        Optional.ofNullable(System.getenv("NAS_PYTHON"))
            .filter(name -> !name.isEmpty())
            .orElse("python3");
    ProgramSettings settings =
        new ProgramSettings(
            reference.source().equals(CALLER)
                ? List.of("sh", "-c", RELAY)
                : List.of(python, "-B", "-m", "actornas._strategy"),
            config.run().strategyTimeout().plus(GRACE),
            1,
            config.evaluation().program().maxOutput(),
            new ProgramSettings.Folders(folder, ProgramSettings.WorkingDirectory.START, false));
    Map<String, String> variables =
        new HashMap<>(ProgramVariables.environment(List.of(Device.CPU), ""));
    variables.put("PYTHONHASHSEED", "0"); // the order of a set must not change the search
    // one thread unless the user asks for more, because the workers need the cores
    variables.putAll(ProgramVariables.threads(1, 2, System.getenv()));
    try {
      return new Supervisor(settings, variables, () -> {});
    } catch (ProgramMissingException e) {
      throw new IllegalArgumentException(
          "Set NAS_PYTHON to the path of Python 3.14 or newer. " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    if (channel != null) {
      channel.close();
      code.close();
    }
  }
}
