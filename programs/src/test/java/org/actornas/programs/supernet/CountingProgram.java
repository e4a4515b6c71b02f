package org.actornas.programs.supernet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A supernet written from docs/protocol.md. A step adds its rate to the chosen block, and one byte
 * to the state. The file {@code fault} makes it misbehave.
 */
final class CountingProgram {

  private final DataInputStream in;
  private final OutputStream out;
  private final Map<String, byte[]> blocks = new TreeMap<>();

  private CountingProgram(SocketChannel socket) {
    this.in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(socket)));
    this.out = Channels.newOutputStream(socket);
  }

  public static void main(String[] arguments) throws Exception {
    if (has("early")) {
      System.err.println("No module named torch");
      System.exit(1);
    }
    String path = Objects.requireNonNull(System.getenv("NAS_CHANNEL"));
    new CountingProgram(SocketChannel.open(UnixDomainSocketAddress.of(path))).serve();
  }

  private static boolean has(String fault) throws IOException {
    return Files.readString(Path.of("fault")).equals(fault);
  }

  private void serve() throws Exception {
    JsonMapper json = new JsonMapper();
    var _ = json.readTree("{}"); // loads the classes before a timeout counts again
    say("{'type':'hello','protocol':%d,'role':'supernet'}".formatted(has("version") ? 2 : 1));
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next >= 0; next = in.read()) {
      line.append((char) next);
      if (next == '\n') {
        answer(json.readTree(line.toString()));
        line.setLength(0);
      }
    }
  }

  private void answer(JsonNode request) throws Exception {
    String type = request.path("type").asText();
    System.out.println((type + " " + request.path("name").asText()).strip());
    switch (type) {
      case "block" ->
          blocks.put(request.path("name").asText(), in.readNBytes(request.path("bytes").asInt()));
      case "reset" -> {
        if (request.path("trial").asBoolean() && request.at("/choices/use").asText().equals("b")) {
          say("{'type':'done','impossible':'too large','numbers':{'size':9}}");
          return;
        }
        blocks.clear();
        blocks.put("a", new byte[24]);
        blocks.put("b", new byte[4_000_000]);
        say(
            "{'type':'done','validation_cost':1,'pass':10,'weights':{'a':%s,'b':[1000000]},'facts':{'data':'%s'}}"
                .formatted(
                    has("transposed") || request.has("choices")
                        ? "[3,2]"
                        : has("negative") ? "[-1]" : "[2,3]",
                    has("data") ? "new" : "old"));
      }
      case "dump" -> {
        send("a");
        send("b");
        say("{'type':'done'}");
      }
      case "train" -> {
        if (has("keeps")) {
          trainAndKeep(request.path("steps"));
        } else {
          train(request.path("steps"));
        }
      }
      case "changes" -> {
        send("a");
        if (!request.path("of").asText().equals("weights")) {
          send("state");
        }
        say("{'type':'done'}");
      }
      case "stop" -> {}
      case "evaluate" -> {
        if (request.has("folder") && !has("")) {
          Files.writeString(
              Path.of(request.path("folder").asText(), "weights.safetensors"),
              "after " + block("state").limit());
        }
        say(
            "{'type':'done','numbers':{'%s':%s,'steps':%d,'batch':%s}}"
                .formatted(
                    has("name") ? "acc" : "accuracy",
                    has("null")
                        ? "null"
                        : has("overfits")
                            ? String.valueOf(-Math.abs(block("state").limit() - 22))
                            : String.valueOf(
                                block(request.at("/choices/use").asText()).getFloat(0)),
                    block("state").limit(),
                    has("averages")
                        ? (Object) request.path("averaged").asInt()
                        : request.path("batch")));
      }
      default -> {
        Files.writeString(Path.of(request.path("folder").asText(), "weights.safetensors"), "model");
        Files.writeString(
            Path.of(request.path("folder").asText(), "steps"),
            block("state").limit() + " " + request.path("trained"));
        say("{'type':'done','numbers':{'test_accuracy':7}}");
      }
    }
  }

  /**
   * The loss of a step is its number. A file such as {@code stop-7} says where the worker's stop
   * arrives.
   */
  private void trainAndKeep(JsonNode steps) throws Exception {
    int taken = 0;
    double sum = 0;
    boolean isStopped = false;
    while (taken < steps.size() && !isStopped) {
      JsonNode step = steps.get(taken++);
      block("a").putFloat(0, block("a").getFloat(0) + step.path("rate").floatValue());
      blocks.put("state", new byte[block("state").limit() + 1]);
      sum += step.path("step").asInt();
      say(
          "{'type':'progress','steps':%d,'loss':%s,'learning_rate':%s}"
              .formatted(taken, sum / taken, step.path("rate")));
      isStopped = Files.exists(Path.of("stop-" + step.path("step")));
    }
    say("{'type':'done','kept':true,'steps':%d,'loss':%s}".formatted(taken, sum / taken));
  }

  private void train(JsonNode steps) throws Exception {
    String name = steps.at("/0/choices/use").asText();
    for (JsonNode step : steps) {
      block(name).putFloat(0, block(name).getFloat(0) + step.path("rate").floatValue());
      blocks.put("state", new byte[block("state").limit() + 1]);
      say("{'type':'progress'}");
    }
    send("state");
    if (has("adam")) {
      blocks.put("optimizer:a", new byte[block("optimizer:a").limit() + 1]);
      send("optimizer:a");
    }
    switch (Files.readString(Path.of("fault"))) {
      case "killed" -> Runtime.getRuntime().halt(137);
      case "silent" -> in.readAllBytes();
      case "error" -> say("{'type':'error','message':'CUDA out of memory'}");
      case "text" -> say("epoch 1");
      case "twice" -> send("state");
      case "nan" -> block(name).putFloat(20, Float.NaN);
      case "grown" -> blocks.put(name, new byte[28]);
      default -> {}
    }
    send(name);
    say(
        "{'type':'done','loss':%s,'dropped':%d}"
            .formatted(
                has("adam")
                    ? String.valueOf(block("optimizer:a").limit())
                    : steps.at(has("overfits") ? "/0/rate" : "/0/step").toString(),
                has("skips") ? 1 : 0));
  }

  private ByteBuffer block(String name) {
    return ByteBuffer.wrap(blocks.getOrDefault(name, new byte[0])).order(ByteOrder.LITTLE_ENDIAN);
  }

  private void send(String name) throws IOException {
    say("{'type':'block','name':'%s','bytes':%d}".formatted(name, block(name).limit()));
    out.write(block(name).array());
  }

  private void say(String line) throws IOException {
    out.write((line.replace('\'', '"') + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
