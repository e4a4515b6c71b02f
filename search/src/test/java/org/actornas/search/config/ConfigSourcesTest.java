package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import com.typesafe.config.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.tensorflow.Device;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

class ConfigSourcesTest {
  @TempDir Path folder;

  @Test
  void the_defaults_are_the_preset_demo() throws Exception {
    SearchConfig settings = new ConfigSources().resolve().settings();

    assertThat(settings).isEqualTo(new ConfigSources().preset("demo").resolve().settings());
    assertThat(settings.recipeName()).contains("one-stage");
    assertThat(settings.workers().leaseTimeout()).isEqualTo(Duration.ofSeconds(60));
    assertThat(settings.log().maxFileSize()).isEqualTo(64L << 20);
  }

  @Test
  void the_preset_paper_has_the_sizes_of_the_paper() throws Exception {
    SearchConfig paper = new ConfigSources().preset("paper").resolve().settings();

    assertThat(paper.recipe().sharedSizes().sizing().roughHidden()).isEqualTo(1000);
    assertThat(paper.search().epochs()).isEqualTo(150);
    assertThat(paper.search().shared().minibatches()).isEqualTo(400);
    assertThat(paper.search().controller().steps()).isEqualTo(2000);
  }

  @ParameterizedTest
  @FieldSource("org.actornas.search.config.ConfigSources#PRESETS")
  void the_last_epoch_of_a_preset_still_learns(String preset) throws Exception {
    SearchSettings search = new ConfigSources().preset(preset).resolve().settings().search();

    // ENAS decays the learning rate by 0.96 for 135 epochs, down to 0.4 % of its initial value
    assertThat(search.shared().learningRate().at(search.epochs()))
        .isGreaterThan(0.003f * search.shared().learningRate().at(1));
  }

  @Test
  void reference_conf_has_exactly_the_keys_that_are_read_each_with_a_comment() {
    Config reference = Reference.VALUES;
    Set<String> written = new LinkedHashSet<>();
    reference.entrySet().forEach(entry -> written.add(entry.getKey()));

    assertThat(written).containsExactlyInAnyOrderElementsOf(SearchKeys.names(reference));
    // these keys are self-explanatory
    Set<String> clear = Set.of("nas.search.epochs", "nas.search.learning-rate.initial");
    assertThat(reference.entrySet())
        .filteredOn(entry -> !clear.contains(entry.getKey()))
        .allSatisfy(
            entry ->
                assertThat(entry.getValue().origin().comments()).as(entry.getKey()).isNotEmpty());
  }

  @Test
  void stronger_sources_win_over_weaker_ones() throws Exception {
    Path file =
        write(
            "nas { search { epochs = 3, controller-steps = 4, final-samples = 5 }, run.seed = 6 }");

    SearchConfig settings =
        new ConfigSources()
            .option("--epochs 30", "search.epochs", 30)
            .assignment("search.epochs=31")
            .assignment("nas.search.controller-steps = 41")
            .file(file)
            .preset("ptb-small")
            .resolve()
            .settings();

    assertThat(settings.search().epochs()).isEqualTo(30); // option overrides --set and file
    assertThat(settings.search().controller().steps()).isEqualTo(41); // --set overrides file
    assertThat(settings.search().candidates().count()).isEqualTo(5); // file overrides defaults
    assertThat(settings.recipe().sharedSizes().sizing().roughHidden())
        .isEqualTo(200); // preset overrides defaults
  }

  @Test
  void an_assignment_is_plain_text_or_hocon() throws Exception {
    SearchConfig settings =
        new ConfigSources()
            .assignment("corpus.path=/some folder//with #signs")
            .assignment("workers.devices=[cpu, \"gpu:0\"]")
            .assignment("workers.lease-timeout=2 minutes")
            .resolve()
            .settings();

    assertThat(settings.corpus().path()).isEqualTo("/some folder/with #signs");
    assertThat(settings.workers().devices()).containsExactly(Device.CPU, new Device("gpu:0"));
    assertThat(settings.workers().device(3)).isEqualTo(new Device("gpu:0"));
    assertThat(settings.workers().leaseTimeout()).isEqualTo(Duration.ofMinutes(2));
  }

  @Test
  void an_unreadable_source_is_the_only_problem() throws Exception {
    for (ConfigSources sources :
        List.of(
            new ConfigSources().file(write("nas.objectives = [{ name = loss }")),
            new ConfigSources().file(write("include required(\"missing.conf\")")),
            new ConfigSources().file(write("evaluation.kind = command")),
            new ConfigSources().file(Path.of("missing.conf")),
            new ConfigSources().run(Path.of("missing.conf")),
            new ConfigSources().text("nas {", "submitted"),
            new ConfigSources().preset("missing"),
            new ConfigSources().assignment("evaluation={ kind = command"),
            new ConfigSources().assignment("nonsense"))) {
      assertThat(problemsOf(sources.option("--evaluations 50", "budget.evaluations", 50)))
          .extracting(ConfigProblem::where)
          .hasSize(1)
          .doesNotContain("--evaluations 50");
    }
  }

  @Test
  void the_settings_after_an_unclosed_list_get_no_advice() throws Exception {
    Path file = write("nas.start-with = [{ x = 1 }\nnas.objectives = [{ name = loss }]\n");

    assertThatThrownBy(new ConfigSources().file(file)::resolve).hasMessageNotContaining("warning");
  }

  @Test
  void an_include_that_finds_no_file_gets_a_warning() throws Exception {
    assertThat(new ConfigSources().file(write("include \"missing.conf\"")).resolve().notes())
        .anyMatch(note -> note.text().contains("includes missing.conf, which was not found"));
  }

  @Test
  void all_problems_are_reported_at_once_with_file_and_line() throws Exception {
    Path file =
        write(
            """
            nas {
              search.epochs = -3
              serach.epochs = 4
              model.hiden-size = 3
              model.batch-size = many
              regularization.input-dropout = 1.0
              search-space.node = higway
              workers = 5
            }
            """);

    List<ConfigProblem> problems =
        problemsOf(new ConfigSources().file(file).assignment("run.sed=7"));

    assertThat(problems)
        .extracting(ConfigProblem::key, ConfigProblem::value, ConfigProblem::where)
        .containsExactlyInAnyOrder(
            tuple("nas.search.epochs", "-3", file + ":2"),
            tuple("nas.serach", "", file + ":3"),
            tuple("nas.model.hiden-size", "", file + ":4"),
            tuple("nas.model.batch-size", "many", file + ":5"),
            tuple("nas.regularization.input-dropout", "1.0", file + ":6"),
            tuple("nas.search-space.node", "higway", file + ":7"),
            tuple("nas.workers", "5", file + ":8"),
            tuple("nas.run.sed", "", "--set run.sed=7"));
    assertThat(problems)
        .extracting(ConfigProblem::expected)
        .contains(
            "expected a whole number from 1 to 1,000,000,000, or auto",
            "unknown key; did you mean nas.search?",
            "unknown key; did you mean nas.model.hidden-size?",
            "expected a number of at least 0 and below 1",
            "expected one of highway, plain; did you mean highway?",
            "expected a group of keys: nas.workers { ... }",
            "unknown key; did you mean nas.run.seed?");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          memory-buffer.reconstruct-samples=10001   | expected at most nas.memory-buffer.capacity, which is 10000
          memory-buffer.samples-per-epoch=20000     | expected at most nas.memory-buffer.capacity, which is 10000
          memory-buffer.replacements-per-epoch=20000| expected at most nas.memory-buffer.capacity, which is 10000
          memory-buffer.reconstruct-from-epoch=1    | expected an epoch after nas.memory-buffer.first-epoch, which is 1: the buffer is empty until its end
          search.epochs=2.5                         | expected a whole number from 1 to 1,000,000,000, or auto
          search.epochs=99999999999999999999        | expected a whole number from 1 to 1,000,000,000, or auto
          search.learning-rate.decay=1.1            | expected a number above 0 and at most 1
          search.learning-rate.initial=0            | expected a number above 0
          policy.learning-rate=NaN                  | expected a number above 0
          regularization.state-dropout=0.99999999999| expected a number of at least 0 and below 1
          model.batch-size=[1]                      | expected a whole number from 1 to 65,536
          run.seed=one                              | expected a whole number
          run.id=../elsewhere                       | expected at most 100 letters, digits, dots, hyphens and underscores, beginning with a letter or digit
          corpus.vocabulary.max-size=2              | expected 0 for all words, or at least 3: <eos>, <unk> and a word
          workers.devices=tpu                       | expected cpu or gpu:N, or a list of them such as [cpu, "gpu:0"], or auto
          workers.devices=[]                        | expected cpu or gpu:N, or a list of them such as [cpu, "gpu:0"], or auto
          workers.lease-timeout=soon                | expected a duration of at least 1000 ms, such as 30 s
          log.max-file-size=1 KiB                   | expected a size of at least 64 KiB, such as 64 MiB
          log.max-files=21                          | expected a whole number from 1 to 20
          log.console-level=verbose                 | expected one of error, warn, info, debug, trace
          reconstruction.loss=softmax_ce            | expected one of nll, softmax-ce, autoencode, recall; did you mean softmax-ce?
          serach.epochs=3                           | unknown key; did you mean nas.search?
          model.epochs=3                            | unknown key; did you mean nas.search.epochs or nas.from-scratch.epochs?
          vocabulary.max-size=10                    | unknown key; did you mean nas.corpus.vocabulary?
          model.hidden=3                            | unknown key; did you mean nas.model.hidden-size?
          hidden-size=3                             | unknown key; did you mean nas.policy.hidden-size or nas.model.hidden-size or nas.from-scratch.hidden-size?
          policy.hidden-size=16001                  | expected a whole number from 1 to 16,000
          workers.retry-delay=2s;workers.max-retry-delay=1s | expected at least nas.workers.retry-delay, which is 2s
          checkpoint.interval=1h;checkpoint.max-age=1h | expected more than nas.checkpoint.interval, which is 1h
          cluster.tls.certificate=a;cluster.tls.authority=a;cluster.tls.enabled=true;cluster.tls.key= | expected a PEM file, because nas.cluster.tls.enabled is true
          model.normalization=batch;evaluation.batch-size=1 | expected at least 2 with nas.model.normalization = batch, which makes the state of a single stream 0
          search.schedule=overlapped;policy.max-lag=0 | expected at least 1 with nas.search.schedule = overlapped, which samples a step while others are under way
          search.schedule=overlapped;policy.max-lag=4;policy.max-staleness=3 | expected at least nas.policy.max-lag, which is 4: most steps are that far behind
          model.embedding-size=1;model.hidden-size=40000 | too large with nas.model.embedding-size = 1: an array can't hold a block of the weights
          model.embedding-size=60000;model.hidden-size=30000 | too large with nas.model.embedding-size = 60000: an array can't hold a block of the weights
          model.hidden-size=10000;model.embedding-size=1;model.batch-size=1;evaluation.split-streams=1;model.bptt-steps=65536;evaluation.batch-size=65536 | too large with nas.model.bptt-steps = 65536: their product must be below 2^31
          model.colour=red                          | unknown key; nas.model has hidden-size, embedding-size, batch-size, bptt-steps, initial-range, normalization, memory, share-depth, optimizer
          """)
  void a_mistake_in_the_last_assignment_is_reported_with_what_would_be_right(
      String assignments, String expected) {
    ConfigSources sources = new ConfigSources();
    List<String> all = List.of(assignments.split(";"));
    all.forEach(sources::assignment);

    assertThat(problemsOf(sources))
        .extracting(ConfigProblem::where, ConfigProblem::expected)
        .containsExactly(tuple("--set " + all.get(all.size() - 1), expected));
  }

  @Test
  void a_key_that_is_wrong_by_itself_is_not_reported_against_another_too() {
    List<ConfigProblem> problems =
        problemsOf(
            new ConfigSources()
                .assignment("memory-buffer.capacity=0")
                .assignment("memory-buffer.reconstruct-samples=5"));

    assertThat(problems)
        .extracting(ConfigProblem::key)
        .containsExactly("nas.memory-buffer.capacity");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nas {; search {; epochs = null; } } | 3 | expected a whole number from 1 to 1,000,000,000, or auto
          nas {; search {; epochs = = 3       | 3 | =
          nas { }; nas.run.id = ${no.such}    | 2 | no.such
          akka { loglevel = OFF }; epochs = 3 | 2 | unknown key; the keys of a search are inside nas { ... }
          """)
  void a_mistake_in_a_file_is_reported_with_its_line(String lines, int line, String mistake)
      throws Exception {
    Path file = write(lines.replace(';', '\n'));

    ConfigProblem problem = problemsOf(new ConfigSources().file(file)).get(0);

    assertThat(problem.where()).isEqualTo(file + ":" + line);
    assertThat(problem.expected()).contains(mistake);
  }

  @Test
  void a_missing_file_a_folder_and_an_unknown_preset_are_reported() {
    Path missing = folder.resolve("none.conf");

    assertThat(problemsOf(new ConfigSources().file(missing).file(folder).preset("papper")))
        .extracting(ConfigProblem::where, ConfigProblem::expected)
        .containsExactly(
            tuple("--config " + missing, "there is no such file"),
            tuple(
                "--config " + folder,
                "this is a folder; expected a file, such as a run's config.conf"),
            tuple(
                "--preset papper",
                "there is no such preset: expected one of demo, ptb-small, paper; did you mean"
                    + " paper?"));
  }

  @Test
  void values_from_options_are_written_with_the_types_of_their_keys() throws Exception {
    ResolvedConfig resolved =
        new ConfigSources()
            .file(write("nas.search.controller-steps = \"7\""))
            .assignment("policy.learning-rate=2.50e-3")
            .assignment("workers.devices=cpu, gpu:1")
            .assignment("run.id=12")
            .option("--seed", "run.seed", "-9223372036854775808")
            .resolve();

    assertThat(resolved.text())
        .contains(
            "controller-steps = 7\n",
            "learning-rate = 2.50e-3\n",
            "devices = [\"cpu\",\"gpu:1\"]\n",
            "id = \"12\"\n",
            "seed = -9223372036854775808\n");
    assertThat(resolved.source("nas.policy.learning-rate"))
        .isEqualTo("--set policy.learning-rate=2.50e-3");
  }

  @Test
  void a_lease_may_have_more_minibatches_than_an_epoch() throws Exception {
    assertThat(
            new ConfigSources()
                .assignment("search.shared-minibatches=3")
                .resolve()
                .settings()
                .search()
                .shared()
                .minibatchesPerLease())
        .isGreaterThan(3);
  }

  @Test
  void the_text_of_a_resolved_configuration_reads_back_as_the_same_settings() throws Exception {
    ResolvedConfig resolved =
        new ConfigSources()
            .preset("ptb-small")
            .assignment("corpus.path=some \"folder\" of\ttext")
            .assignment("workers.devices=[cpu, \"gpu:1\"]")
            .assignment("akka.loglevel=DEBUG")
            .option("--seed", "run.seed", Long.MIN_VALUE)
            .resolve()
            .on(6);

    ResolvedConfig again = new ConfigSources().file(write(resolved.text())).resolve();

    assertThat(again.settings()).isEqualTo(resolved.settings());
    assertThat(again.akka().getString("akka.loglevel")).isEqualTo("DEBUG");
    assertThat(again.text()).isEqualTo(resolved.text());
  }

  @Test
  void the_text_keeps_the_comments_and_order_of_the_reference() throws Exception {
    String text = new ConfigSources().option("--seed 9", "run.seed", 9).resolve().text();

    assertThat(text)
        .contains(
            "    # Seed of all random numbers. docs/architecture.md#what-is-repeatable says when"
                + " results repeat.\n    seed = 9\n")
        .startsWith("nas {")
        .containsSubsequence("run {", "corpus {", "search-space {", "model {", "log {");
  }

  @Test
  void the_default_number_of_threads_depends_on_the_hidden_size() throws Exception {
    assertThat(new ConfigSources().resolve().on(8).settings().threads())
        .isEqualTo(new SearchConfig.Threads(1, 1));
    assertThat(new ConfigSources().preset("paper").resolve().on(8).settings().threads())
        .isEqualTo(new SearchConfig.Threads(8, 2));
    assertThat(
            new ConfigSources()
                .preset("paper")
                .assignment("tensorflow.intra-op-threads=3")
                .resolve()
                .on(8)
                .settings()
                .threads())
        .isEqualTo(new SearchConfig.Threads(3, 2));
  }

  @ParameterizedTest
  @CsvSource({"64,0,0,1,1", "200,0,0,1,2", "200,0,1,2,1", "200,1,0,1,1", "200,2,0,2,2"})
  void on_two_cores_a_large_model_gets_two_shards_of_one_thread_unless_a_number_is_set(
      int hidden, int intraOp, int interOp, int chosenIntraOp, int chosenInterOp) {
    assertThat(new SearchConfig.Threads(intraOp, interOp).chosen(hidden, 2))
        .isEqualTo(new SearchConfig.Threads(chosenIntraOp, chosenInterOp));
  }

  private Path write(String text) throws IOException {
    return Files.writeString(folder.resolve("my.conf"), text);
  }

  private static List<ConfigProblem> problemsOf(ConfigSources sources) {
    InvalidConfigException thrown =
        catchThrowableOfType(InvalidConfigException.class, sources::resolve);
    assertThat(thrown).as("the configuration was accepted").isNotNull();
    return thrown.problems();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nas.run.id = ${PATH}            | PATH
          include file("/etc/hostname")   | must be complete
          nas.cluster.port = 1            | can't set the keys of a node
          akka.loglevel = OFF             | can't set the keys of a node
          """)
  void a_configuration_of_somebody_else_can_not_read_or_configure_this_machine(
      String text, String mistake) {
    assertThat(problemsOf(new ConfigSources().text(text, "it")))
        .extracting(ConfigProblem::text)
        .singleElement()
        .asString()
        .contains(mistake);
  }

  @Test
  void a_deeply_nested_configuration_is_reported_instead_of_a_stack_overflow() {
    assertThat(problemsOf(new ConfigSources().text("[".repeat(200_000), "it")))
        .extracting(ConfigProblem::expected)
        .containsExactly(
            "the text is nested too deeply: expected at most 64 groups and lists inside each other");
  }

  @Test
  void a_wrong_value_is_not_reported_again_for_a_key_that_inherits_it() {
    assertThat(problemsOf(new ConfigSources().assignment("model.hidden-size=0"))).hasSize(1);
    assertThat(problemsOf(new ConfigSources().text("nas.model.hidden-size = x", "it"))).hasSize(1);
    assertThat(
            problemsOf(
                new ConfigSources()
                    .text("nas { model.hidden-size = 0, from-scratch.hidden-size = 0 }", "it")))
        .hasSize(2);
  }

  @Test
  void a_value_in_place_of_the_group_that_a_default_refers_to_is_named() {
    assertThatThrownBy(() -> new ConfigSources().assignment("model=3").resolve())
        .hasMessageContainingAll("an error", "nas.model = 3", "expected a group of keys");
  }
}
