package org.actornas.deploy.command;

import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.actornas.programs.process.PythonPackage;
import org.actornas.protocol.log.Diagnostic;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Reads the data, and passes it and each option by its name to {@code actornas._shrink.command}.
 */
@Command(
    description = {
      "Make a published model smaller, and write a folder that is ready to use.",
      "",
      "  nas shrink distilbert/distilgpt2 --data book.txt --flops 0.7 --out small",
      "",
      "After Ctrl-C or a crash, the same command continues. NAS_PYTHON names the Python that has PyTorch."
    })
@SuppressWarnings("UnusedVariable") // the options are read through the spec
final class ShrinkCommand implements Callable<Integer> {
  private static final ObjectMapper JSON =
      JsonMapper.builder().disable(StreamWriteFeature.AUTO_CLOSE_TARGET).build();
  private static final List<String> BOUNDS =
      List.of("--flops", "--parameters", "--latency", "--agreement", "--max-loss");
  private static final List<String> COUNTS =
      List.of("--latency-batch-size", "--batch-size", "--max-tokens", "--workers");

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "MODEL",
      description =
          "Name on a model hub, or folder, of a model of transformers, sentence-transformers or timm.")
  private String model = "";

  @Option(
      names = "--revision",
      paramLabel = "NAME",
      description = "Branch, tag or commit of MODEL on the hub (default: main).")
  private @Nullable String revision;

  @Mixin private ShrinkData data = new ShrinkData();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      required = true,
      description = "Folder for the smaller model. With several bounds, each gets a folder in it.")
  private String out = "";

  @Option(
      names = "--flops",
      paramLabel = "SHARE",
      split = ",",
      description = "Bound as a share of the model's FLOPs, such as 0.25 or 0.5,0.25.")
  private List<Double> flops = new ArrayList<>();

  @Option(
      names = "--parameters",
      paramLabel = "SHARE",
      split = ",",
      description = "Bound as a share of its parameters instead.")
  private List<Double> parameters = new ArrayList<>();

  @Option(
      names = "--latency",
      paramLabel = "SHARE",
      split = ",",
      description = "Bound as a share of its measured latency instead.")
  private List<Double> latency = new ArrayList<>();

  @Option(
      names = "--agreement",
      paramLabel = "SHARE",
      description = "In the place of a bound, the least agreement with the model, such as 0.97.")
  private @Nullable Double agreement;

  @Option(
      names = "--max-loss",
      paramLabel = "POINTS",
      description =
          "In the place of a bound, the most that the score on --test may fall, such as 1.")
  private @Nullable Double maxLoss;

  @Option(
      names = "--test",
      paramLabel = "PATH",
      description =
          "Labelled rows, on which the original and each written file get the task's usual score.")
  private @Nullable String test;

  @Option(
      names = "--label-field",
      paramLabel = "NAME",
      description =
          "Column or field of --test that has the label (default: label, or another usual name).")
  private @Nullable String labelField;

  @Option(
      names = "--time",
      paramLabel = "TIME",
      description = "Time for all but loading the model and scoring --test (default: 5m).")
  private String time = "5m";

  @Option(
      names = "--onnx",
      description = "Also write ONNX files with 32 and with 8 bits, and measure them.")
  private boolean onnx;

  @Option(
      names = "--for",
      paramLabel = "RUNTIME",
      split = ",",
      description =
          "Where the model must run: transformers, onnxruntime, optimum, transformers.js, fastembed, djl, llama.cpp, vllm or text-embeddings-inference.")
  private List<String> runtimes = new ArrayList<>();

  @Option(
      names = "--trim-vocabulary",
      description = "Keep only the tokens that the languages of the data need.")
  private boolean trimVocabulary;

  @Option(
      names = "--equal-layers",
      description =
          "Give all layers the same sizes, so that transformers loads the folder without trust_remote_code. The model is usually worse.")
  private @Nullable Boolean equalLayers;

  @Option(names = "--overwrite", description = "Replace a smaller model that --out has already.")
  private boolean overwrite;

  @Option(names = "--force", description = "Write a model that is ruined or misses its goal.")
  private boolean force;

  @Option(
      names = "--no-chat",
      description = "Teach a chat model plain texts. It will forget how to chat.")
  private boolean noChat;

  @Option(
      names = "--trust-remote-code",
      negatable = true,
      description = "Let the model's own Python code run, or use the class of transformers.")
  private @Nullable Boolean trustRemoteCode;

  @Option(
      names = "--latency-batch-size",
      paramLabel = "N",
      description = "Rows with which latency is measured (default: a minibatch).")
  private @Nullable Long latencyBatchSize;

  @Option(
      names = "--latency-runtime",
      paramLabel = "NAME",
      description =
          "Where --latency is measured: pytorch or onnxruntime (default: as --for needs, or pytorch).")
  private @Nullable String latencyRuntime;

  @Option(
      names = "--batch-size",
      paramLabel = "N",
      description = "Rows of a minibatch (default: 16 texts, 8 pictures, or 2 for a decoder).")
  private @Nullable Long batchSize;

  @Option(
      names = "--max-tokens",
      paramLabel = "N",
      description =
          "Most tokens of a row (default: up to 512, 128 for a decoder, or 256 for a chat).")
  private @Nullable Long maxTokens;

  @Option(
      names = "--device",
      paramLabel = "NAME",
      description = "Device of PyTorch, such as cuda (default: cpu).")
  private String device = "cpu";

  @Option(names = "--workers", paramLabel = "N", description = "Processes that work at once.")
  private @Nullable Long workers;

  @Option(
      names = "--strategy",
      paramLabel = "NAME",
      description = "Strategy that proposes the sizes, such as evolution.")
  private @Nullable String strategy;

  @Option(names = "--seed", paramLabel = "N", description = "Seed of all random numbers.")
  private int seed = 1;

  @Option(
      names = "--run-id",
      paramLabel = "NAME",
      description = "Name of the run in runs/. An existing run is continued.")
  private @Nullable String runId;

  @Option(
      names = "--core",
      paramLabel = "URL",
      description = "Web server of a core node whose cluster searches and distils.")
  private @Nullable String core;

  @Option(names = "--quiet", description = "Write only warnings and the result.")
  private boolean quiet;

  @Option(names = "--json", description = "Print the result as one JSON object.")
  private boolean json;

  @Override
  public Integer call() throws CommandException, IOException, InterruptedException {
    check();
    Map<String, @Nullable Object> request = new HashMap<>();
    for (OptionSpec option : spec.options()) {
      request.put(option.longestName().substring(2).replace('-', '_'), option.getValue());
    }
    request.put(
        "given",
        spec.commandLine().getParseResult().matchedOptions().stream()
            .map(option -> option.longestName().substring(2))
            .distinct()
            .toList());
    request.putAll(data.read(this::warn));
    long memory =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    request.putAll(Map.of("model", model, "data", data.name(), "memory", memory));

    Process python = python();
    OutputStream input = python.getOutputStream();
    try (Interruption interruption = Interruption.listen(() -> {})) {
      send(input, request);
      interruption.onInterrupt(cause -> close(input));
      int code = python.waitFor();
      if (code == ExitCode.OUT_OF_MEMORY.code()) {
        throw new CommandException(
            ExitCode.OUT_OF_MEMORY,
            "Python was killed, probably for lack of memory. The same command continues. A lower --batch-size or --max-tokens needs less");
      }
      return code == ExitCode.OK.code() || interruption.cause().isEmpty()
          ? code
          : interruption.exitCode();
    }
  }

  private void check() {
    if (BOUNDS.stream().filter(spec.commandLine().getParseResult()::hasMatchedOption).count()
        != 1) {
      throw wrong("give exactly one of " + String.join(", ", BOUNDS) + ", as in --flops 0.5");
    }
    for (String name : COUNTS) {
      if (spec.findOption(name).getValue() instanceof Long count && count < 1) {
        throw wrong("%s is %d. It must be at least 1".formatted(name, count));
      }
    }
    if (latencyRuntime != null && !List.of("pytorch", "onnxruntime").contains(latencyRuntime)) {
      throw wrong(
          "--latency-runtime is '%s'. It must be pytorch or onnxruntime".formatted(latencyRuntime));
    }
    if (test == null && (maxLoss != null || labelField != null)) {
      throw wrong("--max-loss and --label-field need labelled rows, as in --test labelled.csv");
    }
    if (core != null && workers != null) {
      throw wrong("each node of a cluster has its own workers. Leave out --workers or --core");
    }
    if (out.isEmpty()) {
      throw wrong("--out is empty. It must name a folder");
    }
  }

  private ParameterException wrong(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  private void warn(String message) {
    spec.commandLine().getErr().println(Diagnostic.warning("text-doubtful", message).line());
  }

  /** Starts the user's Python, or else the one in which pip has installed this program. */
  private static Process python() throws CommandException {
    String python =
        Stream.of("NAS_PYTHON", "NAS_INSTALLED_IN")
            .map(System::getenv)
            .filter(name -> name != null && !name.isEmpty())
            .findFirst()
            .orElse("python3");
    ProcessBuilder builder =
        new ProcessBuilder(python, "-B", "-m", "actornas._shrink.command")
            .inheritIO()
            .redirectInput(ProcessBuilder.Redirect.PIPE);
    Map<String, String> variables = builder.environment();
    variables.put("PYTHONPATH", PythonPackage.appendedTo(variables.getOrDefault("PYTHONPATH", "")));
    variables.put("PYTHONSAFEPATH", "1"); // a file in the current folder must not replace a module
    variables.put("NAS_PYTHON", python);
    Optional.ofNullable(System.getProperty("nas.bin"))
        .ifPresent(bin -> variables.put("NAS_HOME", String.valueOf(Path.of(bin).getParent())));
    try {
      return builder.start();
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.UNFIT_MACHINE,
          "%s cannot be started. Set NAS_PYTHON to the path of a Python with PyTorch"
              .formatted(python),
          e);
    }
  }

  /** Python stops when its input ends, and so also if this process is killed. */
  private static void close(OutputStream input) {
    try {
      input.close();
    } catch (IOException ended) {
      // Python is gone
    }
  }

  private static void send(OutputStream input, Map<String, @Nullable Object> request) {
    try {
      JSON.writeValue(input, request);
      input.write('\n');
      input.flush();
    } catch (IOException ended) {
      // Python has printed why, and has an exit code
    }
  }
}
