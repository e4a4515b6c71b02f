package org.actornas.benchmarks.workers;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.TemporaryFolder;
import org.actornas.benchmarks.harness.Unanswered;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Share;
import org.actornas.protocol.work.Work;
import org.actornas.recurrent.training.CellTrainee;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchParts;
import org.actornas.tensorflow.Device;
import org.actornas.weights.block.AllReduce;
import org.actornas.worker.engine.Engine;

/**
 * Lets several real engines train a model of the demo's finals together, through the real store's
 * meetings. They share the cores, so the result counts minibatches and not seconds.
 */
public final class JointProcess {
  private static final Architecture CELL = Architecture.parse("0 0 1");
  private static final String NAME = Work.TrainFromScratch.PREFIX + "1-0";
  private static final int MINIBATCHES = 5400;
  private static final int LEASE = 900;

  private final Map<Integer, CompletableFuture<List<BlockDelta>>> answers =
      new ConcurrentHashMap<>();
  private final AllReduce allReduce =
      new AllReduce(
          (request, answer) ->
              Objects.requireNonNull(answers.get(request.meeting().part()))
                  .complete(((WeightsProtocol.Averaged) answer).mean()));

  private JointProcess() {}

  /**
   * Trains one model.
   *
   * @param variant the number of workers, cell or lstm, and the seed, separated by semicolons
   */
  public static List<Result> measure(String variant) throws Exception {
    String[] words = variant.split(";");
    int workers = Integer.parseInt(words[0]);
    SearchConfig config =
        ProductSettings.preset("demo")
            .with("finals.budget", 12)
            .with("search-space.nodes", 2)
            .with("run.seed", words[2])
            .with("workers.count", 2)
            .resolve();
    try (TemporaryFolder folder = TemporaryFolder.create()) {
      Path run = folder.path();
      SearchParts parts = new SearchParts(config, run, config.problem().load());
      Report last = new JointProcess().train(parts, workers, words[1].equals("lstm"));
      return List.of(
          Result.of(
                  "A model of the finals, trained by several workers",
                  "%s, %d worker(s), seed %s".formatted(words[1], workers, words[2]))
              .with("minibatches of each", Math.rint(Share.cost(workers) * MINIBATCHES))
              .with("test perplexity", last.number(CellTrainee.TEST)));
    }
  }

  private Report train(SearchParts parts, int workers, boolean isLstm) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(workers);
    List<Engine> engines = new ArrayList<>();
    try {
      while (engines.size() < workers) {
        engines.add(parts.engine(Device.CPU, new AtomicLong()));
      }
      List<Report> reports = new ArrayList<>();
      for (long from = 0; from < MINIBATCHES; from += LEASE) {
        Work.TrainFromScratch whole =
            new Work.TrainFromScratch(
                List.of(CELL),
                NAME,
                isLstm,
                0,
                from,
                from + LEASE,
                MINIBATCHES,
                List.of(new Report.NamedNumber("dropout", 0)));
        reports.clear();
        List<Future<Report>> running = new ArrayList<>();
        for (int part = 0; part < workers; part++) {
          Share share = new Share(part, workers, Share.SHORTEST_PERIOD);
          Engine engine = engines.get(part);
          Work.TrainFromScratch work = workers == 1 ? whole : whole.sharedAs(share);
          running.add(
              threads.submit(
                  () -> engine.trainFromScratch(work, listener(share)).reports().get(0)));
        }
        for (Future<Report> each : running) {
          reports.add(each.get());
        }
      }
      return reports.get(0);
    } finally {
      threads.shutdownNow();
      engines.forEach(Engine::close);
    }
  }

  private Engine.Listener listener(Share share) {
    return new Engine.Listener() {
      @Override
      public void nearlyDone() {}

      @Override
      public List<BlockDelta> average(long step, List<BlockDelta> deltas) {
        CompletableFuture<List<BlockDelta>> mean = new CompletableFuture<>();
        answers.put(share.part(), mean);
        WeightsProtocol.Meeting meeting =
            new WeightsProtocol.Meeting(
                NAME, new Lease.LeaseId(0, 1, 1), step, share.part(), share.parts());
        synchronized (allReduce) {
          allReduce.take(Unanswered.average(meeting, deltas));
        }
        return mean.join();
      }
    };
  }
}
