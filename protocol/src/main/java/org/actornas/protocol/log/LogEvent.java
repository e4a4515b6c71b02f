package org.actornas.protocol.log;

import static java.util.stream.Collectors.toUnmodifiableMap;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.actornas.protocol.work.Report.NamedNumber;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * The events that the product logs, with their names, levels, keys and meanings. The table in
 * docs/logs.md is generated from them. Programs that read logs may rely on these names and keys. A
 * console shows INFO and above, and a node's log file contains all levels.
 */
public enum LogEvent implements Labelled {
  SEARCH_STARTED(
      Level.INFO,
      List.of(
          "strategy",
          "epochs",
          "seed",
          "corpus",
          "vocabulary",
          "workers",
          "recipe",
          "strategy_name"),
      "A search begins. A program has no `corpus`, no `vocabulary` and no `recipe`. Only a strategy of your own has a `strategy_name`."),

  TRIALS_LIMITED(
      Level.INFO,
      List.of("timeout_seconds", "counts", "attempts"),
      "A trial's program is killed after `evaluation.timeout`, which `counts` its whole `run` or only its `silence`."),
  SEARCH_PLANNED(
      Level.INFO,
      List.of(
          "budget",
          "epochs",
          "minibatches",
          "steps",
          "buffer_from_epoch",
          "candidates",
          "finalists",
          "rounds",
          "finals_minibatches"),
      "The controller's plan. Each epoch has `minibatches` of shared training and `steps` of the controller. Then it scores `candidates`, and trains"
          + " at most `finalists` in `rounds`, the chosen model for `finals_minibatches`. Parts that the search lacks, or that a `budget` decides, are left out."),
  SEARCH_PROGRESS(
      Level.INFO,
      List.of(
          "phase",
          "epoch",
          "round",
          "percent",
          "best",
          "remaining_seconds",
          "workers",
          "useful_workers",
          "advice"),
      "The controller logs this after each epoch, when a later phase or a round of the finals begins, after the number of `workers` has changed, and"
          + " at least once a minute. `percent` is that of the budget, or else of the phase. Another worker helps if `useful_workers` is above `workers`, unless the `advice` says that this is not measured yet."),
  SEARCH_FINISHED(
      Level.INFO,
      List.of("perplexity", "architecture", "seconds", "reward", "choices", "model"),
      "The chosen model is written. The keys describe the best final candidate on the whole validation split. A program has `reward` in the place of `perplexity`, and its `choices` as JSON text. A named objective has a field of its own."),
  SPACE_EXHAUSTED(
      Level.INFO,
      List.of("architectures", "epoch"),
      "A program has evaluated all `architectures` of the search space, so the search ends."),
  NUMBER_READ(
      Level.INFO,
      List.of("trial", "name", "value", "line"),
      "The `value` of an objective or constraint comes from this `line` of the program. It is logged for the first result after a start or resume."),
  BEST_IMPROVED(
      Level.INFO,
      List.of("trial", "objective", "value", "choices"),
      "A program's `trial` meets the constraints, and has the best `value` of the first `objective` so far."),
  BUDGET_REACHED(
      Level.INFO,
      List.of("budget", "limit", "running"),
      "The search has reached the `limit` of its `budget`, which is `evaluations`, `time`,"
          + " `target` or `patience`. It ends when the `running` trials and any confirmations have finished."),
  EPOCHS_SHORTENED(
      Level.INFO,
      List.of("epochs", "planned", "reason"),
      "A budget of time allows only `epochs` of the `planned` ones. The later phases get the rest of the time."),
  CONFIRMATIONS_STARTED(
      Level.INFO,
      List.of("trials"),
      "The last `trials` of the search repeat its best architectures. The best value may get worse."),
  SPACE_WIDENED(
      Level.INFO,
      List.of("results"),
      "A resumed search has a wider search space. Its strategy has learned again from the"
          + " `results` so far."),
  RESULT_POOR(
      Level.WARN,
      List.of("perplexity", "unigram_perplexity", "vocabulary", "remedy"),
      "The chosen model is worse than a model that uses only word frequencies,"
          + " or no better than guessing words at random."
          + ""),
  SEARCH_STOPPED(
      Level.WARN,
      List.of("epoch", "phase", "reason"),
      "The user stopped the search. Its results so far are saved. `reason` is the signal:"
          + " `SIGINT` (Ctrl-C), `SIGTERM` or `SIGHUP`."),
  SEARCH_FAILED(
      Level.ERROR,
      List.of("cause", "reason"),
      "The search could not start or cannot continue. `cause` is `configuration`, `corpus`"
          + " or `search`. This is the last event of the run."),
  DEVICES_FOUND(
      Level.INFO,
      List.of("devices", "used", "intra_op_threads", "inter_op_threads", "tensorflow"),
      "`devices` lists the devices that TensorFlow found, and `used` lists those assigned"
          + " to workers. `intra_op_threads` is the number of threads per operation, and"
          + " `inter_op_threads` the number of operations that a worker runs at once."),
  CORPUS_LOADED(
      Level.INFO,
      List.of(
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
      "`nas` has read the text. `train`, `valid` and `test` count tokens. `unigram_perplexity` is the"
          + " validation perplexity of a model that uses only word frequencies. `hash` is the"
          + " beginning of the text's SHA-256, which must be the same for all workers."
          + " The last three are shares of unknown words."),
  WORDS_UNKNOWN(
      Level.WARN,
      List.of("corpus", "reason"),
      "In at least one split, 30 % of the words or more are not in the vocabulary, so"
          + " perplexities may be misleading."),
  TEXT_READ(
      Level.INFO,
      List.of("corpus", "note"),
      "For a raw text, what was read and which files were left out. For words or characters, what only `--text` would keep."),
  TEXT_DOUBTFUL(
      Level.WARN,
      List.of("corpus", "reason"),
      "The text is probably not read as intended. For example, it has no spaces between its words,"
          + " or it is a table. Or much of its test split repeats its training split."),
  SEARCH_IMPORTED(
      Level.WARN,
      List.of("epoch", "rebuilt", "originals"),
      "A search that has a journal gets a checkpoint, and continues after `epoch`. `rebuilt` names"
          + " what its files did not contain. The folder `originals` keeps the replaced files."),
  SEARCH_RESUMED(
      Level.INFO,
      List.of("term", "epoch", "phase", "open_tasks"),
      "A search continues from its last checkpoint. `term` is the leadership term,"
          + " `open_tasks` the number of unfinished tasks."),
  SEARCH_RESTARTED(
      Level.WARN,
      List.of("reason"),
      "A search was interrupted before its first checkpoint, so it starts from the beginning."),
  WARM_STARTED(
      Level.INFO,
      List.of("history", "used", "results"),
      "A new search has learned from the file `history`. It could use `used` of its `results`."),
  SETTING_DOUBTFUL(
      Level.WARN,
      List.of("setting", "reason"),
      "A setting has no effect, or an effect that is easy to overlook. `reason` says which, and"
          + " what to change. A process logs it once, or once for each worker."),
  PHASE_STARTED(
      Level.DEBUG,
      List.of("epoch", "phase"),
      "An epoch enters a phase: `shared`, `controller`, `memory` (if the epoch stores"
          + " architectures) or `epoch-end`. At the end of the search, the phases are `derivation`,"
          + " `retraining` (if `search.retrained-cells` is above 0), `finals` (if `finals.budget` is above 0) and `done`."),
  EPOCH_FINISHED(
      Level.INFO,
      List.of(
          "epoch",
          "train_perplexity",
          "perplexity",
          "best_perplexity",
          "reward",
          "entropy",
          "policy_loss",
          "reconstruction_loss",
          "buffer",
          "seconds",
          "favourite",
          "agreement"),
      "An epoch is over. The values are those of its row in epochs.csv, with four digits."
          + " Empty columns are omitted. `perplexity` is the mean over the architectures evaluated in the"
          + " controller phase. `reconstruction_loss` is `none` if no update used that loss."
          + " `favourite` has the choice of each decision that the controller has sampled most often in this epoch, and `agreement` is the mean share of the samples that have these choices."),
  EPOCH_LIMITED(
      Level.DEBUG,
      List.of("epoch", "cause", "computing"),
      "What limits the speed of the search at the end of an epoch. `computing` is the share of their"
          + " time that the workers compute."),
  LEASES_RESIZED(
      Level.INFO,
      List.of("epoch", "minibatches"),
      "From now on, a lease of shared training has this many minibatches, so that moving the weights"
          + " is a small part of it."),
  TRAINING_UNSTABLE(
      Level.WARN,
      List.of("epoch", "dropped", "minibatches"),
      "In the shared training of the epoch, more than half of the minibatches were dropped,"
          + " because the loss or the gradient was not finite. The search is about to diverge."),
  SEARCH_DIVERGED(
      Level.WARN,
      List.of("epoch", "best_perplexity", "vocabulary", "remedy"),
      "The epoch's best architecture is no better than guessing words at random. The warning is not"
          + " repeated while this remains true. `remedy`"
          + " lists the settings to lower."),
  CELLS_DIVERGED(
      Level.WARN,
      List.of("epoch", "infinite", "evaluations"),
      "Some architectures of the epoch (`infinite` out of `evaluations`) have no finite perplexity."
          + " The epoch's mean leaves them out."),
  POLICY_COLLAPSED(
      Level.WARN,
      List.of("epoch", "entropy", "remedy"),
      "The policy samples the same architecture in at least nine of ten cases: its entropy is below"
          + " 0.1 nats per architecture."),
  LEASE_GRANTED(
      Level.DEBUG,
      List.of("task", "attempt", "worker", "work", "architectures"),
      "The controller leased a task to a worker. `work` is `train-shared`, `evaluate`,"
          + " `score`, `train-from-scratch` or `train-finalist`; `architectures` counts the architectures."),
  LEASE_REISSUED(
      Level.INFO,
      List.of("task", "attempt", "worker"),
      "The controller leased a task again, because an earlier lease of this task was lost."),
  LEASE_DONE(
      Level.DEBUG,
      List.of("task", "attempt", "worker", "work", "seconds", "wait_seconds", "tokens", "loss"),
      "A worker finished a leased task. `seconds` is the computation time. `wait_seconds`"
          + " is the time the device was idle beforehand, waiting for a task or for weights."
          + " `loss` is in nats per token. A program has 0 `tokens` and the `loss` `none`. A trial that is stopped early"
          + " also ends with this event. The worker's node logs it."),
  EVALUATION_PROMOTED(
      Level.INFO,
      List.of("task", "worker", "rung", "reward"),
      "The controller compared a program with other programs that had reached the same"
          + " training step. The program continues, because its reward is among the best third."
          + " `rung` is the number of the comparison, from 0."),
  EVALUATION_STOPPED(
      Level.INFO,
      List.of("task", "worker", "rung", "reward"),
      "The controller has stopped a program, because other architectures were better at the"
          + " same training step. If the program has already ended when the worker tries to stop"
          + " it, its final result counts. `rung` is the number of the comparison, from 0."),
  EVALUATION_REPEATED(
      Level.WARN,
      List.of("evaluation", "reason"),
      "An attempt of the program failed, and the program runs again. `evaluation` is the"
          + " name of the program's folder in `evaluations/`. The worker's node logs it."),
  EVALUATION_FAILED(
      Level.WARN,
      List.of("evaluation", "reason", "choices"),
      "The program failed on every attempt for one architecture. `evaluation` is the name"
          + " of the program's folder in `evaluations/`, and `choices` is the text of its"
          + " architecture.json. The worker's node logs it."),
  EVALUATION_CONTINUED(
      Level.INFO,
      List.of("evaluation"),
      "This node takes over an evaluation from another node. It receives a copy of the"
          + " evaluation's folder, so the program can resume. The worker's node logs it."),
  FOLDER_NOT_COPIED(
      Level.WARN,
      List.of("evaluation", "reason"),
      "The folder of a program could not be copied between the worker's node and the core"
          + " node. The program runs anyway. But if the worker is lost, the program cannot resume"
          + " from its latest files. The worker's node logs it."),
  FILES_LEFT(
      Level.WARN,
      List.of("folder", "reason"),
      "Files that a program has written are not on the core node. They stay in `folder` until that"
          + " node has room, or the run is deleted. The worker's node logs it."),
  FILES_DELIVERED(
      Level.INFO,
      List.of("evaluation"),
      "The core node has taken files for which it had no room before. The worker's node logs it."),
  SNAPSHOT_RECEIVED(
      Level.INFO,
      List.of("kind", "snapshot", "bytes"),
      "A worker node has downloaded the `code`, `text` or `data` of a search, and checked its hash."),
  FILES_KEPT(
      Level.INFO,
      List.of("folder"),
      "A search is over, and a worker node keeps files that the core node lacks until the run is"
          + " deleted."),
  FOLDER_NOT_TIDIED(
      Level.WARN,
      List.of("folder", "reason"),
      "A worker node cannot update or delete its files of a run, or evaluation.keep-files cannot delete those of a trial."),
  WORKER_SET_ASIDE(
      Level.WARN,
      List.of("worker", "seconds", "reason"),
      "A worker fails at tasks that other nodes complete. Its failures do not count, and it gets"
          + " its next task after `seconds`."),
  WORKER_RECOVERED(
      Level.INFO,
      List.of("worker"),
      "A worker that was set aside has completed a task, and works as before."),
  LEASE_LOST(
      Level.WARN,
      List.of("task", "attempt", "worker", "reason"),
      "The controller revoked a lease, because the worker did not renew it in time, failed,"
          + " left, or asked for other work. The task will be leased again, ahead of any new"
          + " tasks."),
  LEASE_OVERTAKEN(
      Level.INFO,
      List.of("task", "attempt", "worker"),
      "The worker is slow or silent, and others wait for its task. An idle worker gets the task"
          + " too, and the first result counts."),
  RESULT_REFUSED(
      Level.INFO,
      List.of("task", "attempt", "worker", "reason"),
      "The controller rejected a result, for example a second one for the same task."),
  REWARD_ACCEPTED(
      Level.DEBUG,
      List.of("task", "step", "worker", "perplexity", "reward", "choices"),
      "One architecture of a controller step was evaluated on a validation minibatch. `step` counts"
          + " the controller steps of the whole search, from 0. A program has its `choices` as JSON text."),
  CANDIDATE_SCORED(
      Level.DEBUG,
      List.of("task", "candidate", "worker", "perplexity", "architecture", "model"),
      "A final candidate was scored on the validation split. `candidate` counts from 0. `model` names it, as in `lstm + copying 6400`, or has its choices as JSON text."),
  CANDIDATE_RETRAINED(
      Level.INFO,
      List.of("task", "candidate", "worker", "perplexity", "architecture", "model"),
      "A worker trained a final candidate from scratch for a short time."),
  TEAMS_RESIZED(
      Level.INFO,
      List.of("workers"),
      "From now on, this many workers train each model together after the search. At first it is one. On a cluster, spare workers join some of the last models."),
  AVERAGING_CHANGED(
      Level.INFO,
      List.of("averages", "steps"),
      "From now on, a team `averages` its `gradients` or its `weights`, every so many `steps`. It changes to weights if its link is too slow for gradients."),
  WORKER_SLOW(
      Level.INFO,
      List.of("worker", "slowness", "action"),
      "A worker takes `slowness` times as long for a step as the others, and so delays a model's training. On a cluster, it sits out some leases."),
  TRAINING_PROGRESS(
      Level.INFO,
      List.of(
          "finalist",
          "minibatches",
          "total",
          "loss",
          "learning_rate",
          "tokens_per_second",
          "minibatches_per_second"),
      "A model has had `minibatches` of its `total`. The training `loss` and the speed of its whole team cover the time since the last such line, about ten seconds."),
  FINALIST_TRAINED(
      Level.INFO,
      List.of(
          "task",
          "candidate",
          "worker",
          "minibatches",
          "perplexity",
          "round",
          "rounds",
          "round_minibatches",
          "settings",
          "finalist",
          "architecture",
          "model"),
      "A lease of the training after the search is done. `candidate` is -1 for the baseline model. `minibatches` counts from the"
          + " start of its training, and the `round` ends at `round_minibatches`. `settings` appears if the finals try several."
          + " `finalist` is a name that no other model of the run has."),
  FINALIST_DIVERGED(
      Level.INFO,
      List.of("task", "candidate", "minibatches", "restarts"),
      "A model has diverged in its training, or a language model is no better than guessing. It starts again with a lower learning rate, unless it"
          + " has had three `restarts`. `candidate` is -1 for the baseline model."),
  WINNER_MISSING(
      Level.WARN,
      List.of("reason"),
      "The search ends without a trained model, because no final candidate meets the constraints or none could be trained."),
  REWARD_STALE(
      Level.INFO,
      List.of("task", "step", "staleness"),
      "The controller dropped a controller step. The policy has had more than"
          + " `policy.max-staleness` updates since it sampled the step's architectures; `staleness` says"
          + " how many. A new step replaces the dropped one."),
  POLICY_UPDATED(
      Level.DEBUG,
      List.of(
          "epoch",
          "step",
          "version",
          "policy_loss",
          "reconstruction_loss",
          "entropy",
          "baseline",
          "gradient_norm"),
      "The policy took a step of Adam. `step` is the zero-based index of this update."
          + " `version` counts the updates applied so far. The losses and the entropy (in nats per"
          + " architecture) are measured before the update. `baseline` is the reward baseline after the update."
          + ""),
  POLICY_STEP_DROPPED(
      Level.WARN,
      List.of("epoch", "step", "gradient_norm"),
      "A loss or the gradient of an update was not finite. The policy did not change."),
  BUFFER_STORED(
      Level.DEBUG,
      List.of("epoch", "stored", "size"),
      "Architectures were added to the memory buffer at the end of an epoch. `size` is the new"
          + " number of architectures."),
  BUFFER_REPLACED(
      Level.DEBUG,
      List.of("epoch", "replaced", "size"),
      "Random architectures of the full memory buffer were replaced at the end of an epoch."),
  BUFFER_UPDATED(
      Level.INFO,
      List.of("epoch", "stored", "replaced", "handed_out", "size"),
      "The memory buffer's account of an epoch: the architectures that it `stored` in free places, `replaced`, and `handed_out` for the reconstruction loss."),
  WEIGHTS_PUSHED(
      Level.DEBUG,
      List.of("task", "worker", "blocks", "version"),
      "The store took the deltas of a task. `blocks` is the number of changed blocks,"
          + " and `version` the number of pushes applied so far. A push of a round is applied when the"
          + " round ends."),
  WEIGHTS_SCALED(
      Level.DEBUG,
      List.of("task", "worker", "blocks", "smallest_scale"),
      "Some blocks changed after this worker pulled them; `blocks` says how many. So the store"
          + " takes only a part of each delta. `smallest_scale` is the smallest of these parts."),
  ROUND_MERGED(
      Level.DEBUG,
      List.of("pushes", "rate", "momentum", "version"),
      "The store applied the pushes of a round in one step of its outer optimizer. `version` is the"
          + " number of pushes applied so far."),
  MOMENTUM_LOWERED(
      Level.WARN,
      List.of("loss", "best_loss", "strength"),
      "The loss of shared training has risen far above its best value. The store has cleared its"
          + " momentum, and goes on with less. `strength` is the share of the usual momentum that is"
          + " left. If the warning repeats, lower `search.learning-rate.initial`."),
  WEIGHTS_PUSH_IGNORED(
      Level.INFO,
      List.of("task", "worker", "reason"),
      "The store did not apply a push: the task's deltas were already pushed, the deltas"
          + " do not match the blocks, or a block with new values has changed since the pull."),
  WEIGHTS_PULL_REFUSED(
      Level.WARN,
      List.of("asker", "reason"),
      "A worker asked for blocks that do not exist. The store rejected the request. `asker`"
          + " is the worker's actor path."),
  WEIGHTS_TRANSFERRED(
      Level.DEBUG,
      List.of("store", "request", "bytes", "seconds"),
      "A worker on another node pulled or pushed weights (`request`: `pull`, `push`)."
          + " `seconds` is the time from the request to the"
          + " answer."),
  TRANSFER_CLOSED(
      Level.WARN,
      List.of("peer", "reason"),
      "A core node closed a weight transfer connection because of a wrong key, a timeout,"
          + " damaged data or a disconnected peer. A wrong key is logged once for each host."),
  TRANSFER_REPEATED(
      Level.WARN,
      List.of("store", "reason"),
      "A worker's request did not reach the weights store, or the answer did not arrive."
          + " The worker repeats the request on a new connection."),
  TRANSFER_GIVEN_UP(
      Level.WARN,
      List.of("store", "seconds"),
      "The worker could not reach the store and gives its lease back. `seconds` is how long"
          + " it tried."),
  WORKER_JOINED(
      Level.INFO, List.of("worker", "device"), "A worker asked for work for the first time."),
  WORKER_PROGRESS(
      Level.INFO,
      List.of("worker", "doing", "tasks", "busy", "tokens_per_second", "seconds_per_task", "loss"),
      "What a worker is `doing`, every 30 seconds. The other values cover the time since its last such line: `tasks` are those finished, `busy` is the share"
          + " of the time in which it computes and does not wait for its team, and `loss` is that of the latest task. The worker's node logs it."),
  WORKER_COMPILED(
      Level.INFO,
      List.of("worker", "seconds"),
      "A worker has waited for the compiler, or for its cache. That time counts in no measured speed. The worker's node logs it."),
  WORKER_LEFT(
      Level.INFO,
      List.of("worker", "leases_lost"),
      "A worker ended. `leases_lost` is the number of leases that it still held. Their"
          + " tasks go to other workers. At the end of a search, this event is logged for every"
          + " worker."),
  WORKER_REFUSED(
      Level.ERROR,
      List.of("worker", "reason"),
      "The controller rejected a worker whose corpus does not match the search's corpus."),
  WORKER_FAILED(
      Level.WARN,
      List.of("worker", "task", "reason"),
      "A worker's computation failed, or the store rejected its message or did not answer."
          + " The worker gives the lease back, discards its weights and asks for work again later."
          + " The line includes the stack trace."),
  WORKER_RESTARTED(
      Level.INFO,
      List.of("worker", "delay_seconds"),
      "A worker ended before the end of the search. A new worker replaces it after"
          + " `delay_seconds`."),
  STEP_DROPPED(
      Level.WARN,
      List.of("worker", "task", "dropped", "minibatches"),
      "A shared training task dropped some minibatches (`dropped` out of `minibatches`),"
          + " because the loss or the gradient was not finite."),
  NATIVE_NOT_CLOSED(
      Level.WARN,
      List.of("resource", "reason"),
      "At the end of a search, a worker's model or the policy could not be closed: a call"
          + " is still running, or closing failed."),
  MEMORY_EXHAUSTED(
      Level.ERROR,
      List.of("resource", "reason", "exit_code"),
      "The process has no memory left for `resource`: a worker's model, the policy or the"
          + " command. It ends at once with `exit_code`. The line includes the stack trace. The"
          + " event is missing if the JVM or the kernel ends the process first. If a GPU runs out"
          + " of memory, the event is `worker-failed`."),
  TRAINING_EPOCH(
      Level.INFO,
      List.of(
          "epoch",
          "train_perplexity",
          "perplexity",
          "best_perplexity",
          "learning_rate",
          "averaging",
          "tokens_per_second",
          "seconds"),
      "An epoch of a training run has ended. `perplexity` is measured on the whole"
          + " validation split, with averaged weights if `averaging` is true. `seconds` counts"
          + " from the start of the training run."),
  MODEL_SET_ASIDE(
      Level.INFO,
      List.of("folder", "reason"),
      "The chosen model has moved to `folder`, because the search gets more epochs."),
  CHECKPOINT_WRITTEN(
      Level.DEBUG,
      List.of("file", "seconds"),
      "A checkpoint is on disk. `file` is its manifest, and `seconds` is how long it took"
          + " to save the checkpoint."),
  CHECKPOINT_DAMAGED(
      Level.WARN,
      List.of("reason"),
      "A checkpoint or a finalist's state is damaged or lost, so the search continues from the"
          + " one before. `reason` names the file."),
  CHECKPOINT_FAILED(
      Level.WARN,
      List.of("reason", "age_seconds"),
      "A checkpoint could not be saved. The last saved checkpoint is `age_seconds` old. The"
          + " search continues and tries again."),
  LEASING_STOPPED(
      Level.ERROR,
      List.of("age_seconds"),
      "The last checkpoint is older than `checkpoint.max-age`. The controller leases no"
          + " tasks until a new checkpoint is saved."),
  LEASING_CONTINUED(
      Level.INFO, List.of(), "A checkpoint was saved, and the controller leases tasks again."),
  NODE_STARTED(
      Level.INFO,
      List.of("name", "roles", "address", "http", "devices"),
      "A node listens for other nodes at `address` and for HTTP at `http`. `devices` lists"
          + " its workers' devices. The node has not joined the cluster yet."),
  PAGE_SERVED(
      Level.INFO,
      List.of("address", "token_in"),
      "A core node serves its page, which asks for the token in this file, variable or key."),
  NODE_JOINED(
      Level.INFO,
      List.of("name", "seconds"),
      "The node became a member of the cluster. `seconds` is the time since the node"
          + " started."),
  NODE_ALONE(
      Level.WARN,
      List.of("name", "seconds", "seeds", "reason"),
      "The node has not found a cluster yet. `seconds` is how long it has been looking."
          + " `seeds` are the addresses where it looks (empty on Kubernetes), and `reason` says"
          + " what to check. The event appears after 10 seconds, then once a minute."),
  NODE_UNREACHABLE(
      Level.WARN,
      List.of("name", "address"),
      "The heartbeats of another node have stopped. Each core node logs it."),
  NODE_REACHABLE(
      Level.INFO,
      List.of("name", "address"),
      "An unreachable node answers again. Each core node logs it."),
  NODE_LOST(
      Level.WARN,
      List.of("name", "address"),
      "The cluster removed another node, which was killed or cut off. Each core node logs it."),
  NODE_LEFT(
      Level.INFO,
      List.of("name", "address"),
      "Another node left the cluster after `nas drain` or a signal. Each core node logs it."),
  VERSION_REFUSED(
      Level.WARN,
      List.of("name", "version", "own_version"),
      "The node `name` has another version than this node, so they cannot be in one cluster. The"
          + " node that tried to join exits. A value is `unknown` if the other node does not send it."),
  CERTIFICATE_DOUBTFUL(
      Level.WARN,
      List.of("reason"),
      "A certificate of this node expires soon, or every user of the machine can read its"
          + " key."),
  NODE_STUCK(
      Level.ERROR,
      List.of("name", "seconds"),
      "A node is ending, but its actors did not stop in time. The process exits anyway."
          + " `seconds` is how long it waited."),
  NODE_DRAINING(
      Level.INFO,
      List.of("name"),
      "A user has drained the node. It finishes its leases and leaves the cluster."),
  NODE_IDLE(
      Level.INFO,
      List.of("name", "seconds"),
      "The node has had no task for `cluster.leave-when-idle`, and leaves the cluster."),
  NODE_REJOINS(
      Level.WARN,
      List.of("name", "reason"),
      "The cluster removed this worker node, or the core node is gone. The node looks for"
          + " the cluster again."),
  NODE_ENDED(
      Level.INFO, List.of("name", "reason"), "The last event of a node. `reason` is why it ends."),
  COMMAND_ANSWERED(
      Level.INFO,
      List.of("command", "by", "accepted", "answer"),
      "A user sent this node a command: `submit`, `pause`, `resume`, `stop`, `priority`,"
          + " `weight` or `drain NODE`. `by` identifies the sender: the client program, the user"
          + " name and the network address. The client and user names are not verified. For `submit`, the `answer` is the name of the search."),
  SEARCH_ACCEPTED(
      Level.INFO,
      List.of("search"),
      "A submitted search is saved to disk. The cluster will run it, even if nodes fail"
          + " from now on."),
  SEARCH_LED(
      Level.INFO,
      List.of("search", "nodes"),
      "This node has become the leader of the search. It starts the search or resumes it"
          + " from the last checkpoint. `nodes` is the number of nodes that offer devices."),
  SEARCH_QUEUED(
      Level.INFO,
      List.of("search"),
      "The search yields to another search. It saves its state and waits in the queue."),
  SEARCH_PAUSED(
      Level.INFO, List.of("search"), "A user has paused the search. Workers finish their leases."),
  SEARCH_CONTINUED(Level.INFO, List.of("search"), "A user has ended the pause."),
  SEARCH_SUSPENDED(
      Level.INFO,
      List.of("search", "trials"),
      "The leader's node is ending, and has saved the search. Workers keep this many `trials` running for the next leader."),
  TRIAL_KEPT(
      Level.INFO,
      List.of("trial"),
      "The search has no leader, and this node lets the trial run on."),
  TRIAL_REJOINED(
      Level.INFO,
      List.of("trial"),
      "The new leader has leased a trial to the worker that kept it running."),
  SEARCH_BROKEN(
      Level.ERROR,
      List.of("search", "reason", "retry_seconds"),
      "The cluster cannot continue the search at the moment. The node tries again after"
          + " `retry_seconds`."),
  SEARCH_UNREADABLE(
      Level.WARN,
      List.of("file", "reason"),
      "The file of a submitted search cannot be read. The cluster ignores the search."),
  LOG_INCOMPLETE(
      Level.WARN,
      List.of("log", "lines"),
      "A `log` lacks this many `lines`, because it took none for so long that the node's memory for"
          + " them was full."),
  RUNS_UNUSABLE(
      Level.ERROR,
      List.of("folder", "reason"),
      "This node hosts the cluster's searches, but cannot read the folder of runs or write"
          + " to it. It tries again."),
  HOST_OVERTAKEN(
      Level.WARN,
      List.of("reason", "retry_seconds"),
      "Another node has taken over as host, for example while this node was suspended. This"
          + " node tries to host the searches again after `retry_seconds`."),
  SEARCH_OVER(
      Level.INFO,
      List.of("search", "how", "result"),
      "The search is over. `how` is `finished`, `stopped` or `failed`."),
  SEARCH_ASSIGNED(
      Level.INFO,
      List.of("search", "controller"),
      "This node works on a search. `controller` is the path of its controller."),
  SEARCH_NOT_PREPARED(
      Level.ERROR,
      List.of("search", "reason"),
      "This node cannot work on the search, for example because its text is missing. It"
          + " tries again every 15 seconds.");

  private static final Map<String, LogEvent> BY_LABEL =
      Arrays.stream(values()).collect(toUnmodifiableMap(LogEvent::label, event -> event));

  /** The keys that the line of each event has. */
  private static final Set<String> COMMON_KEYS =
      Set.of("time", "level", "event", "run", "node", "role", "thread", "logger");

  private final Level level;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> keys;

  private final String meaning;

  LogEvent(Level level, List<String> keys, String meaning) {
    this.level = level;
    this.keys = keys;
    this.meaning = meaning;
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

  /** Explains the event and its keys to users, in one line of Markdown. */
  public String meaning() {
    return meaning;
  }

  /**
   * Logs one occurrence.
   *
   * @param values one value for each key, in order. If a value is an empty {@link Optional}, its
   *     key is left out. A {@link NamedNumber} replaces the key with its name, which gets the
   *     prefix {@code objective_} if another key has it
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
      Object value = values[i] instanceof Optional<?> optional ? optional.orElse(null) : values[i];
      if (value instanceof NamedNumber number) {
        boolean isTaken =
            COMMON_KEYS.contains(number.name())
                || (keys.contains(number.name()) && !keys.get(i).equals(number.name()));
        builder =
            builder.addKeyValue((isTaken ? "objective_" : "") + number.name(), number.value());
      } else if (value != null) {
        builder = builder.addKeyValue(keys.get(i), value);
      }
    }
    if (cause != null) {
      builder = builder.setCause(cause);
    }
    builder.log(label());
  }
}
