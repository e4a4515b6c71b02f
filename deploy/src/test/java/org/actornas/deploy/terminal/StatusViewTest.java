package org.actornas.deploy.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.actornas.cluster.client.ClusterStatus;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.json.JsonText;
import org.actornas.runs.json.ObjectiveRow;
import org.actornas.search.text.Style;
import org.junit.jupiter.api.Test;

class StatusViewTest {
  private static ClusterStatus json(String text) throws Exception {
    String objective = JsonText.write(ObjectiveRow.of(Objectives.PERPLEXITY));
    String whole = text.replace("'search':{", "'search':{'objective':" + objective + ",");
    return JsonText.read(whole.replace('\'', '"'), ClusterStatus.class);
  }

  @Test
  void a_cluster_without_a_search_says_how_to_start_one() throws Exception {
    assertThat(StatusView.lines(json("{'stage':'none','nodes':[]}")))
        .first()
        .isEqualTo("no search; nas submit begins one");
  }

  @Test
  void each_node_is_a_row_with_its_workers_tasks_and_work() throws Exception {
    ClusterStatus status =
        json(
            """
            {'stage':'running','run':'r1','message':'','search':{'epoch':2,'epochs':9,
             'phase':'shared','done':1,'total':6,'mean_perplexity':null,'best_perplexity':7.5,
             'reward':1.25,'buffer_size':1200,'buffer_capacity':9000,
             'last_failure':'a lease ran out','elapsed_seconds':75.0,'remaining_seconds':600.0},
             'workers':[{'id':'w-1-1','tasks_done':3,'lease':{'work':'train-shared','task':7,
               'attempt':2}},{'id':'w-1-2','tasks_done':4,'idle':'no task is due'}],
             'nodes':[{'name':'c','address':'h:1','roles':['core'],'member':'up','reachable':true,
               'devices':[],'draining':false,'failure':''},
              {'name':'w-1','address':'h:2','roles':['worker'],'member':'up','reachable':true,
               'devices':['cpu','cpu'],'tokens_per_second':1500,'run':'r1','draining':true,
               'failure':'no text'},
              {'name':'w-2','address':'h:3','roles':['worker'],'member':'up','reachable':false,
               'devices':['cpu'],'tokens_per_second':70,'run':'r1','draining':true,'failure':''}]}
            """);

    assertThat(StatusView.lines(status).stream().map(line -> line.replaceAll(" {2,}", " | ")))
        .containsExactly(
            "search r1: running",
            "epoch 2/9 | shared weights "
                + "#####------------------------- |"
                + " 16 % | 1/6 | eta 10m 00s",
            "perplexity | mean - | minibatch best 7.50 | reward 1.250 | baseline -",
            "controller | entropy - | recon - | buffer 1,200/9,000 policy loss -",
            "machine | workers 1/2 busy | tokens/s 1.6k | elapsed 1m 15s",
            "last failure: a lease ran out",
            "",
            "NODE | ADDRESS | ROLES | STATE | DEVICES | TOKENS/S | TASKS | WORK",
            "c | h:1 | core | up",
            "w-1 | h:2 | worker | draining | cpu,cpu | 1,500 | 7"
                + " | train-shared 7 (attempt 2), idle: no task is due",
            "w-2 | h:3 | worker | unreachable | cpu",
            "w-1: no text");
  }

  private static ClusterStatus refused() throws Exception {
    return json(
        """
        {'stage':'running','run':'r1','message':'','search':{'epoch':2,'epochs':9,
         'phase':'shared','done':1,'total':6,'mean_perplexity':null,'best_perplexity':7.5,
         'reward':1.25,'buffer_size':1200,'last_failure':'w-1 reads %1$s, not %2$s'},
         'workers':[{'id':'worker-127.0.0.1-31416-1','tasks_done':3,
           'lease':{'work':'train-shared','task':7,'attempt':1}}],
         'nodes':[{'name':'worker-127.0.0.1-31416','address':'127.0.0.1:41999',
           'roles':['worker'],'member':'up','reachable':true,'devices':['cpu'],
           'tokens_per_second':1500,'run':'r1','draining':false,'failure':'refused: %1$s, not %2$s'}]}
        """
            .formatted("0123456789abcdef".repeat(4), "fedcba9876543210".repeat(4)));
  }

  @Test
  void a_search_without_a_worker_node_waits_for_one() throws Exception {
    assertThat(StatusView.lines(json("{'stage':'running','run':'r1','nodes':[{'devices':[]}]}")))
        .first()
        .isEqualTo("search r1: waiting for a worker node");
  }

  @Test
  void a_node_whose_workers_have_not_asked_for_work_yet_prepares() throws Exception {
    ClusterStatus status =
        json(
            """
            {'stage':'running','run':'r1','search':{'epoch':1,'epochs':9,'phase':'shared'},
             'workers':[],'nodes':[{'name':'w-1','address':'h:2','roles':['worker'],'member':'up',
             'reachable':true,'devices':['cpu'],'run':'r1','draining':false,'failure':''}]}
            """);

    assertThat(StatusView.lines(status)).last().asString().endsWith("  prepares");
  }

  @Test
  void a_node_with_another_corpus_is_refused_and_hashes_are_short() throws Exception {
    assertThat(StatusView.lines(refused()))
        .contains("last failure: w-1 reads 0123456789ab, not fedcba987654")
        .contains("worker-127.0.0.1-31416: refused: 0123456789ab, not fedcba987654")
        .anySatisfy(line -> assertThat(line).contains("worker  refused  cpu"));
  }

  @Test
  void a_narrow_terminal_leaves_out_columns() throws Exception {
    List<String> lines = StatusView.lines(refused(), Style.PLAIN.withWidth(79));

    assertThat(lines).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(79));
    assertThat(lines)
        .anySatisfy(line -> assertThat(line).startsWith("NODE").endsWith("WORK"))
        .anySatisfy(line -> assertThat(line).contains("31416", "refused", "train-shared 7"))
        .noneSatisfy(line -> assertThat(line).contains("ADDRESS"));
    assertThat(lines).anySatisfy(line -> assertThat(line).startsWith("epoch 2/9   shared weights"));
  }

  @Test
  void a_line_that_is_still_too_wide_ends_with_an_ellipsis() throws Exception {
    assertThat(StatusView.lines(refused(), Style.PLAIN.withWidth(40)))
        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(40))
        .anySatisfy(line -> assertThat(line).startsWith("worker-127").endsWith("..."));
  }

  @Test
  void a_word_that_is_wider_than_a_line_is_broken() {
    assertThat(StatusView.wrapped("a abcdefgh b", 4)).containsExactly("a", "abcd", "efgh", "b");
    assertThat(StatusView.wrapped("", 4)).containsExactly("");
  }

  @Test
  void a_search_that_no_node_can_run_waits_and_the_queue_says_why() throws Exception {
    ClusterStatus status =
        json(
            """
            {'stage':'running','run':'r1',
             'searches':[{'stage':'running','run':'r1','weight':1,'message':'it waits'}],
             'nodes':[{'devices':['cpu'],'run':'r1','failure':'no text'}]}
            """);

    assertThat(StatusView.lines(status)).first().isEqualTo("search r1: waiting for a worker node");
    assertThat(QueueView.lines(status).stream().map(line -> line.replaceAll(" +", " ")))
        .endsWith("r1 running 0 1 0", "r1: it waits");
  }

  @Test
  void a_search_without_tokens_has_no_column_for_them() throws Exception {
    ClusterStatus status =
        json(
            """
            {'stage':'running','run':'r1','search':{'epoch':1,'epochs':9,'phase':'shared',
             'objective':{'name':'perplexity','label':'perplexity','goal':'min','decimals':-1,'span':'stage'}},
             'nodes':[{'name':'w-1','reachable':true,'devices':['cpu']}]}
            """);

    assertThat(String.join(" ", StatusView.lines(status)))
        .contains("TASKS")
        .doesNotContainIgnoringCase("token", "baseline");
  }

  @Test
  void the_useful_workers_stand_beside_those_of_the_cluster() throws Exception {
    ClusterStatus status =
        json("{'stage':'running','useful_workers':8,'nodes':[{'devices':['cpu','cpu']}]}");

    assertThat(StatusView.lines(status))
        .contains("workers: the queue could use 8, and the cluster has 2");
  }

  @Test
  void a_model_in_training_has_a_line() throws Exception {
    ClusterStatus status =
        json(
            """
            {'stage':'running','run':'r1','search':{'epoch':2,'epochs':2,'phase':'finals',
             'done':2300,'total':10000,
             'training_minibatches':1200,'training_planned_minibatches':5000,'training_loss':4.25,
             'training_learning_rate':0.003,'training_tokens_per_second':8100}}
            """);

    assertThat(StatusView.lines(status))
        .contains("training    step 1,200/5,000  loss 4.250  rate 0.00300  tokens/s 8.1k")
        .noneMatch(line -> line.contains("10,000"));
  }
}
