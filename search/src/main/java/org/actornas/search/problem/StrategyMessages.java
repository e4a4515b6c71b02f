package org.actornas.search.problem;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.actornas.programs.process.ControlSocket;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.results.NamedChoices;
import org.actornas.search.config.SearchConfig;
import org.actornas.strategies.Member;

/** Writes the messages to a Python strategy, which {@code actornas._strategy.server} reads. */
final class StrategyMessages {
  private final SearchConfig config;
  private final SearchSpace space;
  private final Objectives objectives;
  private final NamedChoices names;

  StrategyMessages(SearchConfig config) {
    this.config = config;
    this.space = config.space();
    this.objectives = config.problem().objectives();
    this.names = new NamedChoices(space);
  }

  /** The first message, which describes the search. */
  ObjectNode setup() {
    ObjectNode setup =
        ControlSocket.message("setup")
            .put("seed", config.run().seed())
            .put("timeout", config.run().strategyTimeout().toMillis() / 1e3)
            .put("capacity", OwnStrategy.RESULTS)
            .put("constrained", !objectives.constraints().isEmpty());
    ObjectNode goals = setup.putObject("goals");
    objectives.others().forEach(one -> goals.put(one.name(), one.goal().label()));
    ArrayNode decisions = setup.putArray("decisions");
    for (SearchSpace.Decision one : space.decisions()) {
      ObjectNode decision =
          decisions
              .addObject()
              .put("name", one.name())
              .put("conditional", !one.conditions().isEmpty());
      one.range()
          .ifPresentOrElse(
              range -> decision.putPOJO("range", range.bounds()),
              () -> decision.putPOJO("choices", one.choices()));
    }
    return setup;
  }

  /**
   * Asks for a proposal.
   *
   * @param unsent how many of the newest members the process does not know yet
   * @param rejected the proposals that a bound has changed since the last request
   */
  ObjectNode request(
      List<Member> population,
      int unsent,
      List<Architecture> running,
      List<Architecture> rejected,
      long seed) {
    ObjectNode request =
        ControlSocket.message("propose")
            .put("seed", seed)
            .put("stopped_limit", OwnStrategy.belowComplete(population))
            .putPOJO("rejected", rejected.stream().map(space::choicesOf).toList())
            .putPOJO("running", running.stream().map(space::choicesOf).toList());
    ArrayNode results = request.putArray("results");
    for (Member member :
        population.subList(Math.max(0, population.size() - unsent), population.size())) {
      ObjectNode numbers =
          results
              .addObject()
              .putPOJO("choices", space.choicesOf(member.architecture()))
              .put("reward", member.reward())
              .put("stopped", member.wasStopped())
              .put("violation", member.merit(objectives).violation())
              .putObject("numbers");
      int at = 0;
      for (Objective other : objectives.others()) {
        numbers.put(other.name(), (float) other.cost(member.numbers().get(at++)));
      }
      for (Constraint constraint : objectives.constraints()) {
        numbers.put(constraint.name(), member.numbers().get(at++));
      }
    }
    return request;
  }

  /** Answers a question about the search space, so that Python need not repeat its rules. */
  ObjectNode answer(JsonNode question) {
    ObjectNode answer = ControlSocket.message("answer");
    SplittableRandom random = new SplittableRandom(question.path("seed").asLong());
    try {
      return answer.putPOJO(
          "value",
          switch (question.path("type").asText()) {
            case "draw" -> space.choicesOf(space.draw(random));
            case "mutate" -> space.choicesOf(space.mutate(architecture(question), random));
            case "round" -> space.choicesOf(architecture(question));
            case "active" -> active(question.path("choices"));
            default -> throw new IllegalArgumentException("unknown question " + question);
          });
    } catch (IllegalArgumentException e) {
      return answer.put("error", e.getMessage());
    }
  }

  private boolean[] active(JsonNode choices) {
    int[] levels = new int[space.size()];
    Arrays.setAll(levels, step -> Math.max(0, names.level(step, choices.path(space.name(step)))));
    return space.active(levels);
  }

  /**
   * Reads the choices of a message.
   *
   * @throws IllegalArgumentException if they are no architecture of the space
   */
  Architecture architecture(JsonNode message) {
    String choices = message.path("choices").toString();
    try {
      return config.architecture(choices);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "%.200s is invalid: %s".formatted(choices, e.getMessage()), e);
    }
  }
}
