package org.actornas.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.protocol.ControllerProtocol.Status;
import org.actornas.protocol.HostProtocol.Overview;
import org.actornas.protocol.HostProtocol.SearchStatus;
import org.actornas.protocol.cluster.NodeLoad;
import org.actornas.protocol.cluster.NodeStatus;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.status.Limit;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.Report;
import org.actornas.runs.json.JsonText;
import org.actornas.runs.json.ObjectiveRow;
import org.actornas.runs.plan.BudgetUse;
import org.actornas.runs.results.Metric;
import org.actornas.runs.results.ShownObjectives;
import org.actornas.web.ApiDescription;
import org.junit.jupiter.api.Test;

class ClusterStatusTest {
  @Test
  void a_running_search_is_shown_with_its_metrics_and_workers() throws IOException {
    Standing standing =
        new Standing(
            2,
            9,
            "shared",
            1,
            6,
            4,
            9,
            Objectives.PERPLEXITY,
            Report.NamedNumber.all(
                Map.of(
                    "mean_perplexity",
                    Double.NaN,
                    "best_perplexity",
                    7.5,
                    "mean_reward",
                    1.25,
                    "baseline",
                    1.5,
                    "mean_entropy",
                    30.0,
                    "buffer_size",
                    7)));
    WorkerStatus.HeldLease lease =
        new WorkerStatus.HeldLease(new Lease.LeaseId(7, 2, 1), "train-shared");
    Status status =
        new Status(
            standing,
            List.of(
                new WorkerStatus("w-1", "cpu", Optional.of(lease), 3, ""),
                new WorkerStatus("w-2", "cpu", Optional.empty(), 0, "paused")),
            "the worker is gone",
            70,
            12,
            true,
            Optional.of(new Limit(Limit.Cause.POLICY, 0.25)),
            4);
    NodeStatus node =
        new NodeStatus(
            "w",
            "10.0.0.2:25520",
            List.of("cpu", "cpu"),
            List.of("worker"),
            "up",
            true,
            9000,
            "r",
            false,
            "",
            Optional.of(new NodeLoad(List.of(0.75), 4e6)),
            0);

    String json =
        JsonText.write(
            ClusterStatus.of(
                new Overview(
                    List.of(
                        new SearchStatus(
                            "r",
                            SearchStage.RUNNING,
                            1,
                            2,
                            "",
                            Optional.of(status),
                            60,
                            Double.NaN,
                            "",
                            false)),
                    List.of(node)),
                "",
                Optional.empty()));

    ApiDescription.read().require("/status", 200, json);
    JsonMapper lenient = JsonMapper.builder().enable(JsonReadFeature.ALLOW_SINGLE_QUOTES).build();
    assertThat(lenient.readTree(json))
        .isEqualTo(
            lenient.readTree(
                "{'stage':'running','run':'r','priority':1,'weight':2,'message':'','search':{'epoch':2,'epochs':9,"
                    + "'phase':'shared','done':1,'total':6,'train_loss':4.0,'mean_perplexity':null,"
                    + "'best_perplexity':7.5,'reward':1.25,'baseline':1.5,'entropy':30.0,"
                    + "'reconstruction_loss':null,'buffer_size':7,'policy_loss':null,'buffer_capacity':9,"
                    + "'last_failure':'the worker is gone','failure_seconds':70.0,"
                    + "'checkpoint_seconds':12.0,'checkpoint_fails':true,"
                    + "'elapsed_seconds':60.0,'remaining_seconds':null,"
                    + "'objective':{'name':'perplexity','label':'ppl','goal':'min','decimals':2,'span':'stage'},"
                    + "'limit':{'cause':'policy','computing_share':0.25,'another_worker_helps':false,"
                    + "'text':'The workers compute 25 % of the time. They wait for the policy. Another worker would not help, but a faster core node would.'}},"
                    + "'workers':[{'id':'w-1','device':'cpu','tasks_done':3,"
                    + "'lease':{'task':7,'attempt':2,'work':'train-shared'},'busy_share':0.75},"
                    + "{'id':'w-2','device':'cpu','tasks_done':0,'idle':'paused','busy_share':null}],"
                    + "'searches':[{'stage':'running','run':'r','priority':1,'weight':2,'message':'',"
                    + "'epoch':2,'epochs':9,'checkpoint_seconds':12.0,'checkpoint_fails':true,"
                    + "'submitter':'','waiting':false}],"
                    + "'nodes':[{'name':'w','address':'10.0.0.2:25520','roles':['worker'],"
                    + "'member':'up','reachable':true,'devices':['cpu','cpu'],'tokens_per_second':9000,"
                    + "'run':'r','draining':false,'failure':'','transfer_bytes_per_second':4000000.0,'gpu_bytes_per_worker':0}],"
                    + "'useful_workers':4}"));
  }

  @Test
  void a_command_reads_the_status_of_a_program_that_has_no_reward_yet() throws IOException {
    ClusterStatus.Details read = ofProgram("\"best_reward\": null");

    assertThat(read.standing().objectives()).isEqualTo(Objectives.REWARD);
    assertThat(read.remainingSeconds()).isNaN();
  }

  private static ClusterStatus.Details ofProgram(String metrics) throws IOException {
    String objective = JsonText.write(ObjectiveRow.of(Objectives.REWARD));
    return JsonText.read(
        "{\"objective\": %s, %s}".formatted(objective, metrics), ClusterStatus.Details.class);
  }

  @Test
  void a_command_finds_the_loss_beside_the_reward() throws IOException {
    Standing read = ofProgram("\"best_reward\": -2, \"best_loss\": 2").standing();

    assertThat(ShownObjectives.of(read).objectives().main().name()).isEqualTo("loss");
    assertThat(Metric.byKey(read))
        .containsEntry("best_loss", 2.0)
        .containsEntry("best_reward", -2.0);
  }

  @Test
  void a_command_gets_the_use_of_the_budget() throws IOException {
    BudgetUse use = new BudgetUse(7, 20, 0.5);
    Status status =
        new Status(
            new Standing(1, 1, "controller", 7, 10, 0, 0, Objectives.REWARD, use.metrics()),
            List.of(),
            "",
            0,
            0,
            false);
    SearchStatus search =
        new SearchStatus(
            "r", SearchStage.RUNNING, 0, 1, "", Optional.of(status), 20, 20, "", false);

    String json = JsonText.write(ClusterStatus.Details.of(status, search));

    assertThat(BudgetUse.in(JsonText.read(json, ClusterStatus.Details.class).standing()))
        .contains(use);
  }
}
