package org.actornas.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.cluster.SearchLeader.HandOver;
import org.actornas.controller.Controller.Ended;
import org.actornas.controller.schedule.SearchEnd;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.runs.HostedSearch;

/**
 * Decides what a leader tells its controller, and when it writes the search's final files. It
 * writes them once the controller has saved the end and the nodes have left, in either order.
 *
 * <pre>
 * Opening -> Searching -> Over -> Saved or Left -> Closed
 * </pre>
 */
final class SearchLeaderCore {
  /** An action for {@link SearchLeader} to carry out. */
  sealed interface Action {}

  record TellController(ControllerProtocol message) implements Action {}

  record Confirm(HandOver request) implements Action {}

  record WriteFiles(Ended end, List<String> devices) implements Action {}

  record ReportFailure(String reason) implements Action {}

  private sealed interface State {}

  private record Opening() implements State {}

  private record Searching() implements State {}

  private record Over(Ended end) implements State {}

  private record Saved(Ended end) implements State {}

  private record Left(Ended end, List<String> devices) implements State {}

  private record Closed() implements State {}

  private State state = new Opening();

  /** The latest request that needed a pause. The pause may be saved after the search is over. */
  private Optional<HandOver> handOver = Optional.empty();

  /** Repeats for the new controller what users have asked of the search. */
  List<Action> onOpened(HostedSearch search) {
    state = new Searching();
    List<Action> actions = new ArrayList<>();
    if (search.stage() == SearchStage.PAUSED) {
      actions.add(new TellController(new ControllerProtocol.PauseSearch()));
    }
    if (!search.stop().isEmpty()) {
      actions.add(new TellController(new ControllerProtocol.StopSearch(search.stop())));
    }
    return actions;
  }

  List<Action> onForward(ControllerProtocol message) {
    return state instanceof Opening ? List.of() : List.of(new TellController(message));
  }

  List<Action> onHandOver(HandOver request) {
    if (state instanceof Searching) {
      handOver = Optional.of(request);
      return List.of(new TellController(new ControllerProtocol.PauseSearch()));
    }
    return List.of(new Confirm(request));
  }

  List<Action> onPaused() {
    return handOver.stream().<Action>map(Confirm::new).toList();
  }

  void onOver(Ended end) {
    state = new Over(end);
  }

  List<Action> onSaved() {
    if (state instanceof Over over) {
      state = new Saved(over.end());
    }
    return state instanceof Left left ? close(left.end(), left.devices()) : List.of();
  }

  List<Action> onNodesLeft(List<String> devices) {
    if (state instanceof Over over) {
      state = new Left(over.end(), devices);
    }
    return state instanceof Saved saved ? close(saved.end(), devices) : List.of();
  }

  private List<Action> close(Ended end, List<String> devices) {
    state = new Closed();
    return List.of(
        end.how() instanceof SearchEnd.Failed failed
            ? new ReportFailure(failed.reason())
            : new WriteFiles(end, devices));
  }
}
