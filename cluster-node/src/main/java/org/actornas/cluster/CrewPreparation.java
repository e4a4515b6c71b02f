package org.actornas.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import org.actornas.cluster.hosting.NodeSettings;
import org.actornas.cluster.hosting.WeightsLinks;
import org.actornas.protocol.NodeProtocol;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.WorkerCrew;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.kept.KeptTrials;
import org.actornas.search.lifecycle.WorkFolders;
import org.actornas.search.notes.SettingNotes;
import org.actornas.search.problem.FoundDevices;
import org.actornas.search.problem.OutOfMemoryEnd;
import org.actornas.search.problem.SearchParts;
import org.actornas.tensorflow.NativeResources;
import org.actornas.transfer.FolderCopier;
import org.actornas.transfer.TransferSettings;

/**
 * Prepares the workers of this node for a search. That reads files and takes seconds, so callers
 * use a dispatcher for blocking calls.
 */
record CrewPreparation(NodeSettings node, WorkFolders work) {
  /**
   * Fetches the code, the data and the text of a search, and loads its problem.
   *
   * @param transferred a function that returns the number of bytes of weights that workers have
   *     pulled and pushed
   * @throws SearchFailedException if the configuration or the corpus is invalid
   */
  WorkerHost.PreparedCrew crew(
      NodeProtocol.Assigned search, DoubleSupplier transferred, KeptTrials trials)
      throws SearchFailedException, IOException {
    trials.prepare(search);
    boolean isShared = node.folder().identified(search.identity()).isPresent();
    Path folder = isShared ? node.folder().directory(search.run()) : work.of(search.identity());
    SearchConfig sent = node.of(search.run(), search.config());
    requireAllowed(sent);
    WeightsLinks links = new WeightsLinks(node);
    FolderCopier leader = new FolderCopier(search.weights(), links.ofFiles(sent), node.name());
    String program = work.prepare(sent, search.identity(), folder, leader);
    SearchConfig prepared =
        sent.hasCommand() ? node.of(search.run(), search.config() + "\n" + program) : sent;
    SearchConfig settings = work.withText(prepared, search.identity(), folder, leader);
    SearchParts own = new SearchParts(settings, folder, settings.problem().load());
    SettingNotes.onNode(own.config()).forEach(SettingNotes::log);
    if (node.own().cluster().access().allowPrograms() && own.config().text().isPresent()) {
      FoundDevices.open(own.config());
    }
    own.workload().logLoaded();
    TransferSettings transfer = links.transfer(own);
    SearchParts parts = isShared ? own : own.copying(leader);
    NativeResources natives = new NativeResources(OutOfMemoryEnd.ofThisProcess());
    LoadMeter meter = new LoadMeter();
    return new WorkerHost.PreparedCrew(
        rejections ->
            WorkerCrew.create(
                parts,
                new WorkerCrew.Partners(
                    node.name(),
                    search.controller(),
                    WorkerCrew.StoreAccess.remote(search.weights(), transfer, parts),
                    natives,
                    rejections,
                    Optional.of(trials))),
        parts::tokens,
        () -> parts.busyNanos(System.nanoTime()).stream().mapToLong(Long::longValue).sum(),
        () -> {
          long now = System.nanoTime();
          return meter.load(
              new LoadMeter.Reading(now, parts.busyNanos(now), transferred.getAsDouble()));
        },
        natives);
  }

  private void requireAllowed(SearchConfig search) throws SearchFailedException {
    if (search.hasCommand() && !node.own().cluster().access().allowPrograms()) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "the search runs the program %s, which this node does not allow: set nas.cluster.allow-programs = true in its configuration, and start it again"
              .formatted(search.command()));
    }
  }
}
