package org.actornas.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.actornas.deploy.command.SmallSearch;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.search.SmallRuns;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user's strategy that searches for a cell with shared weights. */
@Tag("integration")
public class OwnStrategyTest {
  @TempDir private Path folder;

  /** Its proposals show how many results it has seen, and that it can read the space. */
  public static final class Counting implements Strategy {
    @Override
    public Choices propose(List<Result> results, Space space, RandomGenerator random) {
      Map<String, Object> values = new LinkedHashMap<>(space.draw(random).values());
      values.put("act_0", "sigmoid");
      values.put(
          "act_1", space.choices().getOrDefault("act_1", List.of()).get(results.size() / 3 % 4));
      return new Choices(values);
    }
  }

  private List<String> decisions(String run) throws IOException {
    return Files.readAllLines(folder.resolve(run).resolve("history.jsonl")).stream()
        .filter(line -> line.contains("\"controller\""))
        .map(line -> line.replaceAll(".*\"decisions\":(\\[[^]]*]).*", "$1"))
        .toList();
  }

  private void run(String id, String epochs) throws IOException {
    Ended ended =
        SmallSearch.nas(
            folder,
            "run",
            "--quiet",
            "--strategy",
            Counting.class.getName(),
            "--run-id",
            id,
            "--epochs",
            epochs,
            "--set",
            "finals.budget=0");
    assertThat(ended.code()).as(ended.err()).isZero();
  }

  @Test
  void a_named_class_chooses_the_cells_and_has_its_results_after_a_resume() throws IOException {
    run("whole", "3");
    run("resumed", "1");

    Ended resumed =
        SmallSearch.plain("resume", folder.resolve("resumed").toString(), "--epochs", "3");

    assertThat(resumed.code()).as(resumed.err()).isZero();
    assertThat(decisions("whole")).isNotEmpty().allMatch(cell -> cell.startsWith("[3,"));
    assertThat(decisions("resumed").stream().map(cell -> cell.split(",")[2]))
        .containsExactlyElementsOf(
            decisions("whole").stream().map(cell -> cell.split(",")[2]).toList());
  }

  /** Has a fault. */
  public static final class Faulty implements Strategy {
    @Override
    public Choices propose(List<Result> results, Space space, RandomGenerator random) {
      return results.get(-1).choices();
    }
  }

  @Test
  void a_fault_is_reported_with_its_line() throws IOException {
    SmallSearch.Ended ended = SmallSearch.nas(folder, "run", "--strategy", Faulty.class.getName());

    assertThat(ended.code()).isNotZero();
    assertThat(ended.err() + ended.out())
        .contains("IndexOutOfBounds", "Faulty.propose(OwnStrategyTest.java:");
  }

  @Test
  void a_study_compares_it_under_its_name() throws IOException {
    Ended ended =
        SmallSearch.nas(
            folder,
            "study",
            "--no-training",
            "--run-id",
            "s",
            "--strategies",
            "random," + Counting.class.getName());

    assertThat(ended.code()).as(ended.err()).isZero();
    assertThat(folder.resolve("s/figures/summary.csv"))
        .content()
        .contains("\nrandom,", "\nCounting,");
  }

  @Test
  void a_study_does_not_mix_two_versions_of_it() throws IOException {
    List<String> study =
        SmallSearch.arguments(
            folder,
            "study",
            "--no-training",
            "--run-id=v",
            "--set=study.retrained-cells=0",
            "--strategies=" + Counting.class.getName());
    assertThat(SmallSearch.plain(study.toArray(String[]::new)).code()).isZero();
    Path record = folder.resolve("v/study.json");
    Files.writeString(
        record, Files.readString(record).replace("Counting\" : \"", "Counting\" : \"old"));

    Ended again = SmallSearch.plain(study.toArray(String[]::new));
    study.add("--seeds=2");
    Ended extended = SmallSearch.plain(study.toArray(String[]::new));

    assertThat(again.code()).isZero();
    assertThat(again.err()).contains("warning: the code of");
    assertThat(extended.code()).isEqualTo(3);
    assertThat(extended.err()).contains("Counting has changed since it ran");
  }

  @Test
  void a_java_program_passes_it_to_the_search_of_a_configuration() throws Exception {
    List<String> lines =
        new ArrayList<>(SmallRuns.settings().stream().map("nas."::concat).toList());
    lines.add("nas.corpus.path = \"%s\"".formatted(SmallRuns.corpus(folder)));
    Path file = Files.write(folder.resolve("search.conf"), lines);
    List<Event> events = new ArrayList<>();

    try (Search search =
        SearchBuilder.fromConfig(file)
            .strategy(new Counting())
            .folder(folder.resolve("java"))
            .start()) {
      SearchResult result = search.await(events::add);

      assertThat(result.isComplete()).isTrue();
      assertThat(result.best().orElseThrow().choices().text("act_0")).isEqualTo("sigmoid");
    }
    assertThat(events)
        .hasAtLeastOneElementOfType(Event.Evaluated.class)
        .doesNotHaveAnyElementsOfTypes(Event.Failed.class);
    assertThat(SmallSearch.plain("show", folder.resolve("java").toString()).out())
        .contains("finished");
  }
}
