package org.actornas.search;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorTags;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.ActorContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicReference;
import org.actornas.buffer.MemoryBuffer;
import org.actornas.buffer.state.BufferState;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.controller.Controller;
import org.actornas.controller.RecorderProtocol;
import org.actornas.controller.core.ModelNames;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.KeptFiles;
import org.actornas.runs.KeptModel;
import org.actornas.runs.RunFacts;
import org.actornas.runs.results.HistoryFile;
import org.actornas.search.migration.journal.JournalImport;
import org.actornas.search.problem.SearchParts;
import org.actornas.search.recorder.RunRecorder;
import org.actornas.search.recorder.RunStorage;
import org.actornas.search.recorder.SavedSearch;
import org.actornas.search.warmstart.WarmStart;
import org.actornas.search.warmstart.WiderSpace;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.NativeResources;
import org.actornas.weights.WeightsStore;
import org.actornas.weights.block.SharedWeights;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actors that lead a search: controller, weights store, memory buffer and recorder. If one of
 * them fails, the actor that started them must end too.
 *
 * @param controller leases the tasks
 * @param store stores the shared weights
 */
public record SearchActors(
    ActorRef<ControllerProtocol> controller, ActorRef<WeightsProtocol> store) {
  private static final Logger LOG = LoggerFactory.getLogger(SearchActors.class);

  /**
   * The open resources of a search.
   *
   * @param storage the files of the run; the recorder closes them
   * @param saved the last checkpoint without its weights; empty for a new search
   * @param history the trials up to the checkpoint; empty without a program and without constraints
   * @param policy the strategy's learned state, restored from the checkpoint or an earlier run. It
   *     is empty if the strategy starts untrained
   * @param buffer the content of the memory buffer, from the checkpoint or from an earlier run
   * @param weights the shared weights, either restored or freshly initialized
   * @param natives the models in native memory, such as the policy network. The actor that uses a
   *     model closes it
   */
  public record Resources(
      RunStorage storage,
      Optional<SavedSearch> saved,
      List<Trial> history,
      Optional<PolicySnapshot> policy,
      BufferSnapshot buffer,
      SharedWeights weights,
      NativeResources natives) {

    /**
     * Opens a run and reads its last checkpoint.
     *
     * @param run the run's folder
     * @param host the name of this machine
     * @throws UnfitFilesException if the files of the run are damaged or belong to another search,
     *     or if the search has begun more epochs than the configuration allows
     */
    public static Resources open(SearchParts parts, Path run, String host) throws IOException {
      JournalImport.ifNeeded(parts, run, Disk.local());
      boolean hasBegun = RunFile.hasCheckpoints(run);
      AtomicReference<Optional<WiderSpace>> widened = new AtomicReference<>(Optional.empty());
      RunStorage storage =
          RunStorage.open(
              run,
              parts.identity().changing(Widening.KEY),
              (settings, search) -> {
                widened.set(Widening.sinceCheckpoint(run, parts, settings));
                requireEpochs(parts, search);
              },
              parts.config().space(),
              parts.config().problem().objectives(),
              parts.config().searchSettings(),
              host,
              InstantSource.system(),
              Disk.local(),
              parts.problem().presentation()::picture);
      storage
          .damaged()
          .forEach(
              damage -> LogEvent.CHECKPOINT_DAMAGED.log(LOG, String.valueOf(damage.getMessage())));
      Optional<SavedSearch> saved = storage.takeSaved();
      if (hasBegun && saved.isEmpty()) {
        logRestart();
      }
      try {

        RunFacts.delete(storage.fence());
        if (parts.supernet().isPresent()
            && saved.stream()
                .allMatch(
                    search ->
                        search
                            .search()
                            .allowsAnotherEpoch(
                                parts.problem().schedule(),
                                parts.controllerSettings().subject()))) {
          KeptModel.setAside(run, "the search goes on");
          storage.fence().delete(RunFile.PLAN.in(run));
        }
        if (parts.corpusFacts().isPresent()) {
          parts.corpusFacts().get().write(storage.fence());
          parts.workload().files().write(run, storage.fence());
        }
        List<Trial> history =
            parts.supernet().isEmpty()
                    || !parts.problem().resultRules().hasKnownScale()
                    || !parts.problem().objectives().constraints().isEmpty()
                ? HistoryFile.read(RunFile.HISTORY.in(run), parts.config().space()).lines()
                : List.of();
        OptionalInt keepFiles = parts.config().shipping().keepFiles();
        if (keepFiles.isPresent() && parts.supernet().isEmpty()) {
          KeptFiles kept = new KeptFiles(run, parts.problem().objectives(), keepFiles.getAsInt());
          kept.add(history);
          storage.keepOnly(kept);
        }
        Optional<WiderSpace> wider = Objects.requireNonNull(widened.get());
        if (wider.isPresent()) {
          saved = saved.map(search -> Widening.translated(search, wider.get(), history, parts));
        }
        return new Resources(
            storage,
            saved.map(SavedSearch::withoutWeights),
            history,
            saved.isPresent() ? saved.map(SavedSearch::policy) : WarmStart.policy(parts.config()),
            saved.isPresent() ? saved.get().buffer() : WarmStart.buffer(parts.config()),
            parts.weights(saved.map(SavedSearch::weights)),
            new NativeResources(parts.processEnd()));
      } catch (IllegalArgumentException e) {
        storage.close();
        throw new UnfitFilesException(
            "its last checkpoint does not fit the search: " + e.getMessage(), e);
      } catch (IOException e) {
        storage.close();
        throw e;
      }
    }

    static void requireEpochs(SearchParts parts, SavedSearch saved) throws UnfitFilesException {
      int epochs = parts.problem().schedule().mostEpochs();
      int begun = saved.search().point().epoch();
      if (begun > epochs) {
        throw new UnfitFilesException(
            "nas.search.epochs is %d, but epoch %d has begun. Set it to at least %d"
                .formatted(epochs, begun, begun));
      }
    }
  }

  /** Tells the user that a search that had begun has no checkpoint to continue from. */
  public static void logRestart() {
    LogEvent.SEARCH_RESTARTED.log(
        LOG,
        "the search ended before its first checkpoint, so it starts again from the beginning and"
            + " repeats its evaluations");
  }

  /**
   * Spawns the actors as watched children of {@code parent}.
   *
   * @param listener receives the controller's messages about the progress
   */
  public static SearchActors start(
      ActorContext<?> parent,
      SearchParts parts,
      Resources resources,
      ActorRef<Controller.News> listener) {
    Optional<SavedSearch> saved = resources.saved();
    Props run = ActorTags.create(parts.config().run().id()); // names the run in log lines
    ActorRef<WeightsProtocol> store =
        spawn(parent, WeightsStore.create(resources.weights()), "weights", run);
    BufferState buffer =
        BufferState.empty(parts.config().search().memory().capacity(), parts.random());
    ActorRef<RecorderProtocol> recorder =
        parent.spawn(
            RunRecorder.create(resources.storage(), System::nanoTime),
            "recorder",
            run.withNext(DispatcherSelector.blocking()));
    parent.watch(recorder);
    Device policyDevice = parts.policyDevice();
    Controller.Partners partners =
        new Controller.Partners(
            resources
                .natives()
                .open(
                    "policy", policyDevice, () -> parts.strategy(resources.policy(), policyDevice)),
            store,
            spawn(parent, MemoryBuffer.create(buffer.with(resources.buffer())), "buffer", run),
            recorder,
            listener,
            Optional.of(
                new ModelNames(parts.config().space(), parts.problem().presentation().notation())),
            parts.config().run().strategy().mixesCells());
    ActorRef<ControllerProtocol> controller =
        spawn(
            parent,
            Controller.create(
                parts.controllerSettings(),
                resources.storage().fence().term(),
                saved.map(SavedSearch::search),
                resources.history(),
                partners,
                System::nanoTime),
            "controller",
            run);
    return new SearchActors(controller, store);
  }

  private static <T> ActorRef<T> spawn(
      ActorContext<?> parent, Behavior<T> behavior, String name, Props props) {
    ActorRef<T> child = parent.spawn(behavior, name, props);
    parent.watch(child);
    return child;
  }
}
