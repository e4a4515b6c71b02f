package org.actornas.protocol.log;

import static java.util.stream.Collectors.toUnmodifiableMap;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * The events that the product logs, with their names, levels and keys, as listed in docs/logs.md.
 * Programs that read logs may rely on these names and keys. A console shows INFO and above, and a
 * node's log file contains all levels.
 */
public enum LogEvent implements Labelled {
  SEARCH_STARTED(Level.INFO, "strategy", "epochs", "seed", "corpus", "vocabulary", "workers"),
  SEARCH_FINISHED(Level.INFO, "perplexity", "architecture", "seconds", "reward"),
  RESULT_POOR(Level.WARN, "perplexity", "unigram_perplexity", "vocabulary", "remedy"),
  SEARCH_STOPPED(Level.WARN, "epoch", "phase", "reason"),
  SEARCH_FAILED(Level.ERROR, "cause", "reason"),
  DEVICES_FOUND(
      Level.INFO, "devices", "used", "intra_op_threads", "inter_op_threads", "tensorflow"),
  CORPUS_LOADED(
      Level.INFO,
      "corpus",
      "train",
      "valid",
      "test",
      "vocabulary",
      "unigram_perplexity",
      "hash",
      "unknown_train",
      "unknown_valid",
      "unknown_test"),
  WORDS_UNKNOWN(Level.WARN, "corpus", "reason"),
  SEARCH_RESUMED(Level.INFO, "term", "epoch", "phase", "open_tasks"),
  PHASE_STARTED(Level.DEBUG, "epoch", "phase"),
  EPOCH_FINISHED(
      Level.INFO,
      "epoch",
      "train_perplexity",
      "perplexity",
      "best_perplexity",
      "reward",
      "entropy",
      "reconstruction_loss",
      "buffer",
      "seconds"),
  TRAINING_UNSTABLE(Level.WARN, "epoch", "dropped", "minibatches"),
  SEARCH_DIVERGED(Level.WARN, "epoch", "best_perplexity", "vocabulary", "remedy"),
  CELLS_DIVERGED(Level.WARN, "epoch", "infinite", "evaluations"),
  POLICY_COLLAPSED(Level.WARN, "epoch", "entropy", "remedy"),
  LEASE_GRANTED(Level.DEBUG, "task", "attempt", "worker", "work", "architectures"),
  LEASE_REISSUED(Level.INFO, "task", "attempt", "worker"),
  LEASE_DONE(
      Level.DEBUG,
      "task",
      "attempt",
      "worker",
      "work",
      "seconds",
      "wait_seconds",
      "tokens",
      "loss"),
  EVALUATION_PROMOTED(Level.INFO, "task", "worker", "rung", "reward"),
  EVALUATION_STOPPED(Level.INFO, "task", "worker", "rung", "reward"),
  EVALUATION_REPEATED(Level.WARN, "evaluation", "reason"),
  EVALUATION_FAILED(Level.WARN, "evaluation", "reason"),
  EVALUATION_CONTINUED(Level.INFO, "evaluation"),
  FOLDER_NOT_COPIED(Level.WARN, "evaluation", "reason"),
  LEASE_LOST(Level.WARN, "task", "attempt", "worker", "reason"),
  RESULT_REFUSED(Level.INFO, "task", "attempt", "worker", "reason"),
  REWARD_ACCEPTED(Level.DEBUG, "task", "step", "worker", "perplexity", "reward"),
  CANDIDATE_SCORED(Level.DEBUG, "task", "candidate", "worker", "perplexity", "architecture"),
  CANDIDATE_RETRAINED(Level.INFO, "task", "candidate", "worker", "perplexity", "architecture"),
  REWARD_STALE(Level.INFO, "task", "step", "staleness"),
  POLICY_UPDATED(
      Level.DEBUG,
      "epoch",
      "step",
      "version",
      "policy_loss",
      "reconstruction_loss",
      "entropy",
      "baseline",
      "gradient_norm"),
  POLICY_STEP_DROPPED(Level.WARN, "epoch", "step", "gradient_norm"),
  BUFFER_STORED(Level.DEBUG, "epoch", "stored", "size"),
  BUFFER_REPLACED(Level.DEBUG, "epoch", "replaced", "size"),
  WEIGHTS_PUSHED(Level.DEBUG, "task", "worker", "blocks", "version"),
  WEIGHTS_SCALED(Level.DEBUG, "task", "worker", "blocks", "smallest_scale"),
  WEIGHTS_PUSH_IGNORED(Level.INFO, "task", "worker", "reason"),
  WEIGHTS_PULL_REFUSED(Level.WARN, "asker", "reason"),
  WEIGHTS_TRANSFERRED(Level.DEBUG, "store", "request", "bytes", "seconds"),
  TRANSFER_CLOSED(Level.WARN, "peer", "reason"),
  TRANSFER_REPEATED(Level.WARN, "store", "reason"),
  TRANSFER_GIVEN_UP(Level.WARN, "store", "seconds"),
  WORKER_JOINED(Level.INFO, "worker", "device"),
  WORKER_LEFT(Level.INFO, "worker", "leases_lost"),
  WORKER_REFUSED(Level.ERROR, "worker", "reason"),
  WORKER_FAILED(Level.WARN, "worker", "task", "reason"),
  WORKER_RESTARTED(Level.INFO, "worker", "delay_seconds"),
  STEP_DROPPED(Level.WARN, "worker", "task", "dropped", "minibatches"),
  NATIVE_NOT_CLOSED(Level.WARN, "resource", "reason"),
  MEMORY_EXHAUSTED(Level.ERROR, "resource", "reason", "exit_code"),
  TRAINING_STARTED(Level.INFO, "architecture", "parameters", "epochs", "seed"),
  TRAINING_RESUMED(Level.INFO, "epoch", "best_perplexity"),
  TRAINING_EPOCH(
      Level.INFO,
      "epoch",
      "train_perplexity",
      "perplexity",
      "best_perplexity",
      "learning_rate",
      "averaging",
      "tokens_per_second",
      "seconds"),
  TRAINING_DIVERGED(Level.WARN, "epoch", "perplexity", "vocabulary", "remedy"),
  TRAINING_STEP_DROPPED(Level.WARN, "epoch", "step", "loss", "gradient_norm"),
  TRAINING_STOPPED(Level.WARN, "epoch"),
  TRAINING_FINISHED(Level.INFO, "perplexity", "test_perplexity", "epochs", "reason", "seconds"),
  CHECKPOINT_WRITTEN(Level.DEBUG, "file", "seconds"),
  CHECKPOINT_DAMAGED(Level.WARN, "reason"),
  CHECKPOINT_FAILED(Level.WARN, "reason", "age_seconds"),
  LEASING_STOPPED(Level.ERROR, "age_seconds"),
  LEASING_CONTINUED(Level.INFO),
  NODE_STARTED(Level.INFO, "name", "roles", "address", "http", "devices"),
  NODE_JOINED(Level.INFO, "name", "seconds"),
  NODE_ALONE(Level.WARN, "name", "seconds", "seeds", "reason"),
  CERTIFICATE_DOUBTFUL(Level.WARN, "reason"),
  NODE_STUCK(Level.ERROR, "name", "seconds"),
  NODE_DRAINING(Level.INFO, "name"),
  NODE_REJOINS(Level.WARN, "name", "reason"),
  NODE_ENDED(Level.INFO, "name", "reason"),
  COMMAND_ANSWERED(Level.INFO, "command", "by", "accepted", "answer"),
  SEARCH_ACCEPTED(Level.INFO, "search"),
  SEARCH_LED(Level.INFO, "search", "nodes"),
  SEARCH_QUEUED(Level.INFO, "search"),
  SEARCH_BROKEN(Level.ERROR, "search", "reason", "retry_seconds"),
  SEARCH_UNREADABLE(Level.WARN, "file", "reason"),
  RUNS_UNUSABLE(Level.ERROR, "folder", "reason"),
  HOST_OVERTAKEN(Level.WARN, "reason", "retry_seconds"),
  SEARCH_OVER(Level.INFO, "search", "how", "result"),
  SEARCH_ASSIGNED(Level.INFO, "search", "controller"),
  SEARCH_NOT_PREPARED(Level.ERROR, "search", "reason");

  private static final Map<String, LogEvent> BY_LABEL =
      Arrays.stream(values()).collect(toUnmodifiableMap(LogEvent::label, event -> event));

  private final Level level;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> keys;

  LogEvent(Level level, String... keys) {
    this.level = level;
    this.keys = List.of(keys);
  }

  /** The event with this name; empty if the message is not the name of an event. */
  public static Optional<LogEvent> named(String message) {
    return Optional.ofNullable(BY_LABEL.get(message));
  }

  public Level level() {
    return level;
  }

  /** The keys in the order in which {@link #log} takes their values. */
  public List<String> keys() {
    return keys;
  }

  /**
   * Logs one occurrence.
   *
   * @param values one value for each key, in order. If a value is an empty {@link Optional}, its
   *     key is left out
   */
  public void log(Logger logger, Object... values) {
    log(logger, null, values);
  }

  /** Logs one occurrence with the failure that caused it. */
  public void log(Logger logger, @Nullable Throwable cause, Object... values) {
    if (values.length != keys.size()) {
      throw new IllegalArgumentException(
          "%s has keys %s, but %d values were given".formatted(label(), keys, values.length));
    }
    LoggingEventBuilder builder = logger.atLevel(level);
    for (int i = 0; i < values.length; i++) {
      if (!(values[i] instanceof Optional<?> optional)) {
        builder = builder.addKeyValue(keys.get(i), values[i]);
      } else if (optional.isPresent()) {
        builder = builder.addKeyValue(keys.get(i), optional.get());
      }
    }
    if (cause != null) {
      builder = builder.setCause(cause);
    }
    builder.log(label());
  }
}
