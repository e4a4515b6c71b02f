package org.actornas.runs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Report.NamedNumber;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptFilesTest {
  @TempDir private Path run;
  @TempDir private Path outside;

  private Path folder(String name) {
    return RunFile.EVALUATIONS.in(run).resolve(name);
  }

  private Trial trial(String name, int architecture, double reward, double size)
      throws IOException {
    Files.createFile(Files.createDirectories(folder(name).resolve("saved")).resolve("model"));
    Files.createFile(folder(name).resolve("stdout.txt"));
    return Trial.of(
        Long.parseLong(name.split("/")[0]),
        Architecture.of(architecture),
        new Report(reward, NamedNumber.all(Map.of("size", size)), "", false, 0));
  }

  private KeptFiles keeping(int count, Trial... trials) {
    KeptFiles kept = new KeptFiles(run, Objectives.REWARD, count);
    kept.add(List.of(trials));
    return kept;
  }

  private List<String> withModel() throws IOException {
    try (Stream<Path> files = Files.walk(run)) {
      return files
          .filter(file -> file.endsWith("saved"))
          .map(file -> folder("").relativize(file.resolveSibling("")).toString())
          .sorted()
          .toList();
    }
  }

  @Test
  void only_the_best_keep_more_than_their_output_even_among_ties() throws IOException {
    KeptFiles kept = keeping(2, trial("0", 0, 1, 0), trial("1", 1, 1, 0), trial("2", 2, 1, 0));
    Trial running = trial("3", 3, 5, 0);
    kept.deleteOthers(false);
    assertThat(withModel()).containsExactly("0", "1", "3");

    kept.add(List.of(running));
    kept.deleteOthers(false);
    assertThat(withModel()).containsExactly("0", "3");
    assertThat(folder("1").toFile().list()).containsExactly("stdout.txt");
  }

  @Test
  void the_front_keeps_its_files() throws IOException {
    Objective size = new Objective("size", Objective.Goal.MIN, 0);
    KeptFiles kept =
        new KeptFiles(
            run,
            new Objectives(Objective.REWARD, Objectives.Span.SEARCH, List.of(size), List.of()),
            1);
    kept.add(List.of(trial("0", 0, 3, 5), trial("1", 1, 2, 6), trial("2", 2, 1, 1)));
    kept.deleteOthers(true);

    assertThat(withModel()).containsExactly("0", "2");
  }

  @Test
  void the_repeats_of_a_step_count_by_their_mean() throws IOException {
    keeping(
            1,
            trial("0/0", 0, 9, 0),
            trial("0/1", 0, 0, 0),
            trial("0/2", 1, 5, 0),
            trial("0/3", 1, 5, 0),
            trial("1/0", 2, 1, 0))
        .deleteOthers(false);

    assertThat(withModel()).containsExactly("0/2", "0/3");
  }

  @Test
  void a_rival_that_wins_only_in_an_extended_search_has_its_files() throws IOException {
    KeptFiles kept = keeping(1, trial("0", 0, 5, 0), trial("1", 1, 4, 0));
    kept.deleteOthers(false);
    kept.add(List.of(trial("2", 0, 5, 0).asConfirmation(), trial("3", 1, 4, 0).asConfirmation()));
    kept.deleteOthers(true);
    kept.add(List.of(trial("4", 0, 0, 0).asConfirmation()));
    kept.deleteOthers(true);

    assertThat(withModel()).containsExactly("0", "2", "3", "4");
  }

  @Test
  void nothing_is_deleted_through_a_link() throws IOException {
    KeptFiles kept = keeping(1, trial("0", 0, 5, 0), trial("1", 1, 1, 0), trial("2", 2, 1, 0));
    Files.createSymbolicLink(folder("1/data"), outside);
    Files.createSymbolicLink(folder("2"), Files.move(folder("2"), outside.resolve("2")));
    kept.deleteOthers(true);

    assertThat(outside.resolve("2/saved/model")).exists();
    assertThat(folder("1").toFile().list()).containsExactly("stdout.txt");
  }

  @Test
  void the_first_folder_of_a_kept_process_stays_until_the_end() throws IOException {
    KeptFiles kept = keeping(1, trial("0", 0, 1, 0), trial("1", 1, 2, 0));
    Files.createFile(folder("0").resolve(KeptFiles.IN_USE));
    kept.deleteOthers(false);
    assertThat(withModel()).containsExactly("0", "1");

    kept.deleteOthers(true);
    assertThat(withModel()).containsExactly("1");
  }
}
