package org.actornas.programs.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.actornas.programs.Project;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProjectFilesTest {
  @TempDir private Path dir;
  private Project project;

  @BeforeEach
  void create() throws IOException {
    project = new Project(dir.resolve("project")).with("train.py");
  }

  @Test
  void hidden_files_environments_runs_and_secrets_stay_behind() throws IOException {
    project.with(
        ".env",
        "e/pyvenv.cfg",
        "e/a.py",
        "node_modules/a.js",
        "__pycache__/a.pyc",
        "runs/r/config.conf",
        "runs/r/history.jsonl",
        "wandb/a.py",
        "r/best/architecture.json",
        "r/report.html",
        "r/figures/a.svg",
        "r/front/pareto.csv",
        "got/architecture.json",
        "got/trial/stdout.txt",
        "cluster/http-token",
        "ca.key",
        "lab.txt",
        "env/größe 1.py");
    assertThat(project.taken()).containsExactly("env/größe 1.py", "runs", "train.py");
    assertThat(project.files().leftOut())
        .containsEntry(project.folder().resolve("e"), "an environment");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void the_rules_of_git_apply_however_they_were_saved(String encoding) throws IOException {
    new Project(dir).with(".git/HEAD").write(".gitignore", "/project/outer.py\n");
    Files.write(
        project.folder().resolve(".gitignore"),
        "\uFEFF*.tmp\r\n/top.py\r\nbuild/\r\n".getBytes(Charset.forName(encoding)));
    project
        .with(
            "a.tmp", "top.py", "outer.py", "in/top.py", "in/a.tmp", "in/kept.tmp", "in/build/a.py")
        .write("in/.gitignore", "!kept.tmp");
    project.write("train.py", "open('a.tmp'), open('in/kept.tmp')");
    assertThat(project.taken()).containsExactly("in/kept.tmp", "in/top.py", "train.py");
  }

  @Test
  void a_folder_of_data_stays_behind_whole_and_code_beside_data_travels() throws IOException {
    project.with(
        "shards/small.bin", "text/val.bin", "text/prepare.py", "labels.csv", "images/load.py");
    project.write("train.py", "read('labels.csv', 'shards', 'text', 'images')");
    project.large("shards/large.bin", 6);
    project.large("text/train.bin", 6);
    for (int i = 0; i <= 1000; i++) {
      project.with("images/" + i + ".png");
    }
    assertThat(project.taken())
        .containsExactly("images/load.py", "labels.csv", "text/prepare.py", "train.py");
    assertThat(project.files().excess()).isEmpty();
    project.large("all.jar", 51);
    assertThat(project.files().excess()).contains("50 MiB");
  }

  @Test
  void a_file_that_is_no_code_travels_only_if_something_names_it() throws IOException {
    project.with("customers.csv", "notes", "data/private.csv", "given.csv", "a folder/x.bin");
    project.with("my rows.csv", "fold_1.npy", "images/cat/1.png", "vocab.txt", "test.tsv");
    project.write("train.py", "data = read('my rows.csv', f'fold_{n}.npy', 'images', 'a.json')");
    project.write("a.json", "{\"words\": \"vocab.txt\"}");
    project.write("run.sh", "wc -l $HERE/test.tsv");

    assertThat(project.taken())
        .containsExactlyInAnyOrder(
            "train.py",
            "run.sh",
            "a.json",
            "data",
            "given.csv",
            "a folder/x.bin",
            "my rows.csv",
            "fold_1.npy",
            "images/cat/1.png",
            "vocab.txt",
            "test.tsv");
    assertThat(project.files().leftOut()).containsKey(project.folder().resolve("customers.csv"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          true  | id_rsa            | anything
          true  | .env              | A=b
          true  | prod.env          | A=b
          true  | secrets.yaml      | a: b
          true  | client_secret_1.json | {}
          true  | token.txt         | anything
          true  | deploy            | -----BEGIN OPENSSH PRIVATE KEY-----<n>b3Blbn
          true  | gcp.json          | {"k": "-----BEGIN PRIVATE KEY-----\\nMIIE"}
          true  | config.yaml       | api_key: made-up-value
          true  | config.toml       | url = "postgres://anna:hunter22@db/rows"
          true  | env.sh            | export WANDB_API_KEY=0123456789abcdef0123456789
          true  | upload.py         | login("hf_<30>")
          true  | secrets.py        | API_KEY = "made-up-value"
          true  | env.sh            | export DB_PASSWORD=made-up-value
          true  | secrets/a.yaml    | a: b
          true  | local.yaml        | wandb_key: made-up-value
          true  | auth.toml         | key = "a"
          false | run.sh            | export DB_PASSWORD=$PASSWORD_OF_THE_NODE
          false | id_rsa.pub        | ssh-rsa AAAA
          false | secrets.py        | token = os.environ["HF_TOKEN"]
          false | model.py          | token = tokenizer_for_model_v2_large.encode(text)
          false | tokenizer.json    | {"pad_token": "endoftext", "password": 12345678}
          false | config.yaml       | api_key: ${oc.env:KEY}<n>token: MY_VARIABLE<n>password: null
          false | mails.csv         | 1,my password: abcdefgh123
          false | secret_garden.txt | Chapter 1
          """)
  void a_credential_stays_behind_although_the_code_names_it(
      boolean isCredential, String name, String content) throws IOException {
    Path file = project.write(name, content.replace("<n>", "\n").replace("<30>", "a".repeat(34)));
    project.write("train.py", "open('%s')".formatted(name));

    assertThat(project.files().isCredential(file)).isEqualTo(isCredential);
    assertThat(project.taken().contains(name)).isEqualTo(!isCredential);
  }

  @Test
  void a_link_brings_only_code_from_outside_and_never_loops() throws IOException {
    new Project(dir).with("common.py", "private/notes.txt");
    project.with("a/x.py", "b/y.py");
    for (String link :
        List.of(
            "common.py>../common.py",
            "data>../private",
            "notes>../private/notes.txt",
            "loop>.",
            "a/b>../b",
            "b/a>../a",
            "broken>none")) {
      Files.createSymbolicLink(
          project.folder().resolve(link.split(">")[0]), Path.of(link.split(">")[1]));
    }
    assertThat(project.taken())
        .containsExactly("a/b/y.py", "a/x.py", "b/a/x.py", "b/y.py", "common.py", "train.py");
  }

  private static void git(Path folder, String... arguments) throws Exception {
    List<String> command = Stream.concat(Stream.of("git"), Stream.of(arguments)).toList();
    assertThat(new ProcessBuilder(command).directory(folder.toFile()).start().waitFor()).isZero();
  }

  @Tag("integration")
  @Test
  void a_repository_gives_the_files_that_git_would() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/git")), "needs git");
    project.with(
        "settings.json",
        "build/kept.py",
        ".config/a.yaml",
        "expected.log",
        "ca.key",
        "lib/own.json",
        "lib/a.tmp");
    git(project.folder(), "init");
    git(project.folder().resolve("lib"), "init");
    git(project.folder(), "add", "settings.json", "build", ".config", "expected.log", "ca.key");
    new Project(dir).write("personal", "credentials.txt\n");
    git(project.folder(), "config", "core.excludesFile", dir.resolve("personal").toString());
    project.with("result.json", "build/made.py", ".config/cache", "credentials.txt");
    project.write("train.py", "read('own.json', 'result.json', 'a.tmp')");
    project.write(".gitignore", "*.json\nbuild/\n");
    project.write("lib/.gitignore", "*.tmp\n");

    assertThat(project.taken())
        .containsExactly(
            ".config/a.yaml",
            "build/kept.py",
            "expected.log",
            "lib/own.json",
            "settings.json",
            "train.py");
  }

  @Test
  void the_archive_depends_only_on_names_and_content() throws IOException {
    byte[] first = project.archive();
    project.folder().resolve("train.py").toFile().setLastModified(0);
    assertThat(project.archive()).isEqualTo(first);
    project.write("train.py", "other");
    assertThat(project.archive()).isNotEqualTo(first);
  }

  @Test
  void the_code_leaves_out_what_travels_as_data(@TempDir Path folder) throws IOException {
    assertThat(new Project(folder).with("train.py", "sent/rows.csv").taken())
        .containsExactly("train.py");
  }
}
