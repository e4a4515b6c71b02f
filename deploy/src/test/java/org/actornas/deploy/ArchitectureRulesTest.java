package org.actornas.deploy;

import static com.tngtech.archunit.base.DescribedPredicate.allElements;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasModifiers.Predicates.modifier;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.languagemodel.recipe.RecipeName;
import org.actornas.protocol.log.LogEvent;
import org.actornas.search.problem.ProblemKinds;
import org.actornas.search.warmstart.WarmStart;
import org.junit.jupiter.api.Test;

/** The allowed dependencies between modules, and what the pure core must not use. */
@AnalyzeClasses(
    packages = "org.actornas",
    importOptions = {
      ImportOption.DoNotIncludeTests.class,
      ArchitectureRulesTest.WithoutFixtures.class
    })
class ArchitectureRulesTest {
  /** Leaves out the jars in which other modules share their fixtures. */
  static final class WithoutFixtures implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return !location.contains("-tests.jar");
    }
  }

  private static final String AKKA = "akka..";
  private static final String PROPOSAL = "org.actornas.strategies.proposal";
  private static final String API = "org.actornas.api";
  private static final String ONE_STAGE = "org.actornas.languagemodel.recipe.onestage";
  private static final DescribedPredicate<JavaClass> PUBLISHED =
      resideInAPackage(API).or(resideOutsideOfPackages("org.actornas..", AKKA, "com.typesafe.."));

  /** Packages with actors and their messages. All other packages form the pure core. */
  private static final String[] AKKA_PACKAGES = {
    "org.actornas.protocol",
    "org.actornas.protocol.serialization..",
    "org.actornas.transfer..",
    "org.actornas.controller",
    "org.actornas.worker",
    "org.actornas.weights",
    "org.actornas.buffer",
    "org.actornas.search",
    "org.actornas.search.local",
    "org.actornas.search.recorder",
    "org.actornas.web",
    "org.actornas.cluster..",
    "org.actornas.deploy.."
  };

  /** Classes generated from the .proto files. */
  private static final String GENERATED = "org.actornas.protocol.wire..";

  @ArchTest
  static final ArchRule modules_use_only_those_below_them =
      layeredArchitecture()
          .consideringOnlyDependenciesInLayers()
          .layer("deploy")
          .definedBy("org.actornas.deploy..", API)
          .layer("cluster")
          .definedBy("org.actornas.cluster..")
          .layer("web")
          .definedBy("org.actornas.web..")
          .layer("search")
          .definedBy("org.actornas.search..")
          .layer("programs")
          .definedBy("org.actornas.programs..")
          .layer("language-model")
          .definedBy("org.actornas.languagemodel..")
          .layer("text")
          .definedBy("org.actornas.text..")
          .layer("runs")
          .definedBy("org.actornas.runs..")
          .layer("analysis")
          .definedBy("org.actornas.analysis..")
          .layer("controller")
          .definedBy("org.actornas.controller..")
          .layer("worker")
          .definedBy("org.actornas.worker..")
          .layer("weights")
          .definedBy("org.actornas.weights..")
          .layer("buffer")
          .definedBy("org.actornas.buffer..")
          .layer("strategies")
          .definedBy("org.actornas.strategies..")
          .layer("transfer")
          .definedBy("org.actornas.transfer..")
          .layer("tensorflow")
          .definedBy("org.actornas.tensorflow..", "org.tensorflow..", "org.bytedeco..")
          .layer("checkpoint")
          .definedBy("org.actornas.checkpoint..")
          .layer("protocol")
          .definedBy("org.actornas.protocol..")
          .whereLayer("deploy")
          .mayNotBeAccessedByAnyLayer()
          .whereLayer("cluster")
          .mayOnlyBeAccessedByLayers("deploy")
          .whereLayer("web")
          .mayOnlyBeAccessedByLayers("deploy", "cluster")
          .whereLayer("search")
          .mayOnlyBeAccessedByLayers("deploy", "cluster", "web")
          .whereLayer("programs")
          .mayOnlyBeAccessedByLayers("deploy", "search")
          .whereLayer("language-model")
          .mayOnlyBeAccessedByLayers("deploy", "search")
          .whereLayer("text")
          .mayOnlyAccessLayers("runs", "checkpoint", "protocol")
          .whereLayer("runs")
          .mayOnlyAccessLayers("analysis", "checkpoint", "protocol")
          .whereLayer("analysis")
          .mayOnlyAccessLayers("checkpoint", "protocol")
          .whereLayer("strategies")
          .mayOnlyAccessLayers("tensorflow", "analysis", "runs", "checkpoint", "protocol")
          .whereLayer("transfer")
          .mayOnlyAccessLayers("protocol")
          .whereLayer("controller")
          .mayOnlyAccessLayers("strategies", "runs", "checkpoint", "protocol")
          .whereLayer("controller")
          .mayOnlyBeAccessedByLayers("deploy", "cluster", "web", "search")
          .whereLayer("worker")
          .mayOnlyAccessLayers("transfer", "tensorflow", "runs", "checkpoint", "protocol")
          .whereLayer("weights")
          .mayOnlyAccessLayers("checkpoint", "protocol")
          .whereLayer("buffer")
          .mayOnlyAccessLayers("checkpoint", "protocol")
          .whereLayer("tensorflow")
          .mayOnlyAccessLayers("protocol")
          .whereLayer("checkpoint")
          .mayNotAccessAnyLayer()
          .whereLayer("protocol")
          .mayNotAccessAnyLayer();

  @ArchTest
  static final ArchRule the_controller_needs_no_tensorflow =
      noClasses()
          .that()
          .resideInAnyPackage("org.actornas.controller..", PROPOSAL)
          .should()
          .dependOnClassesThat(
              resideInAnyPackage("org.actornas.strategies..", "..tensorflow..")
                  .and(not(resideInAPackage(PROPOSAL))));

  @ArchTest
  static final ArchRule only_the_commands_use_the_terminal =
      noClasses()
          .that()
          .resideOutsideOfPackages("org.actornas.deploy.terminal", "org.actornas.deploy.command")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.actornas.deploy.terminal");

  @ArchTest
  static final ArchRule the_worker_builds_no_graph_and_starts_no_process =
      noClasses()
          .that()
          .resideInAPackage("org.actornas.worker..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.tensorflow..")
          .orShould()
          .dependOnClassesThat()
          .belongToAnyOf(ProcessBuilder.class, Process.class);

  @ArchTest
  static final ArchRule the_core_has_no_akka =
      noClasses()
          .that()
          .resideOutsideOfPackages(AKKA_PACKAGES)
          .should()
          .dependOnClassesThat()
          .resideInAPackage(AKKA)
          .because("state machines and graphs are tested without an actor system");

  @ArchTest
  static final ArchRule no_message_relies_on_java_serialization =
      noClasses()
          .that()
          .areNotAssignableTo(Throwable.class)
          .and()
          .areNotEnums()
          .and()
          .resideOutsideOfPackage(GENERATED)
          .should()
          .implement(Serializable.class)
          .orShould()
          .dependOnClassesThat()
          .belongToAnyOf(ObjectOutputStream.class, ObjectInputStream.class);

  @ArchTest
  static final ArchRule only_the_command_and_the_screen_write_to_the_standard_streams =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "org.actornas.deploy.command..",
              "org.actornas.deploy.terminal..",
              "org.actornas.benchmarks..")
          .should()
          .accessField(System.class, "out")
          .orShould()
          .accessField(System.class, "err");

  @ArchTest
  static final ArchRule time_and_randomness_come_in_by_constructors =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              API,
              "org.actornas.deploy..",
              "org.actornas.cluster..",
              "org.actornas.web..",
              "org.actornas.search..",
              "org.actornas.benchmarks..",
              GENERATED)
          .should()
          .callMethod(Math.class, "random")
          .orShould()
          .callConstructor(Random.class)
          .orShould()
          .callConstructor(Random.class, long.class)
          .orShould()
          .callMethod(ThreadLocalRandom.class, "current")
          .orShould()
          .callMethod(UUID.class, "randomUUID")
          .orShould()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(Instant.class, "now")
          .orShould()
          .callMethod(LocalDateTime.class, "now")
          .orShould()
          .callMethod(ZonedDateTime.class, "now")
          .orShould()
          .callMethod(Clock.class, "systemUTC")
          .orShould()
          .callMethod(Clock.class, "systemDefaultZone");

  /** Internal packages change without notice, so the public API must not expose their classes. */
  @ArchTest
  static final ArchRule the_public_api_has_only_types_of_its_own =
      methods()
          .that()
          .arePublic()
          .and()
          .areDeclaredInClassesThat(resideInAPackage(API).and(modifier(JavaModifier.PUBLIC)))
          .should()
          .haveRawReturnType(PUBLISHED)
          .andShould()
          .haveRawParameterTypes(allElements(PUBLISHED));

  /**
   * Other code asks the recipe, or the final stage. A warm start names the recipe in its advice.
   */
  @ArchTest
  static final ArchRule only_the_configuration_knows_which_recipe_is_one_stage =
      noClasses()
          .that()
          .resideOutsideOfPackages(ONE_STAGE, "org.actornas.search.config")
          .and()
          .doNotBelongToAnyOf(RecipeName.class, WarmStart.class)
          .should()
          .dependOnClassesThat()
          .resideInAPackage(ONE_STAGE)
          .orShould()
          .accessField(RecipeName.class, "ONE_STAGE");

  @ArchTest
  static final ArchRule the_final_stage_is_chosen_once =
      noClasses()
          .that()
          .resideOutsideOfPackage(ONE_STAGE)
          .and()
          .haveNameNotMatching(".*\\.(FinalStage|WinnerTraining)")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(".*\\.(WinnerRules|WinnerTraining)");

  /** A further question should become a method of the recipe, or of the final stage. */
  @Test
  void at_most_twelve_lines_ask_whether_a_search_has_one_stage() throws IOException {
    Pattern question =
        Pattern.compile(
            "keepsWeights\\(\\)|trainsOn\\(\\)|continuation\\(\\)|shared\\.isPresent|instanceof (OneStage|WinnerRules)|RecipeName\\.ONE_STAGE"
                + "|OneStageKeys\\.isName|(::|\\.)isInherited|standard\\(\\)\\.is(Present|Empty)");
    List<String> lines = new ArrayList<>();
    for (Path module : Disk.list(Path.of(".."))) {
      if (Files.isDirectory(module.resolve("src/main/java"))) {
        try (Stream<Path> files = Files.walk(module.resolve("src/main/java"))) {
          for (Path file : files.filter(Files::isRegularFile).toList()) {
            Files.readAllLines(file).stream()
                .filter(question.asPredicate())
                .forEach(line -> lines.add(file.getFileName() + ": " + line.strip()));
          }
        }
      }
    }

    assertThat(lines).hasSizeBetween(1, 12);
  }

  /** The kind of search scratch does train each cell from scratch. */
  @ArchTest
  static final ArchRule no_training_is_named_after_its_first_weights =
      noClasses()
          .that()
          .doNotBelongToAnyOf(ProblemKinds.class)
          .should()
          .haveSimpleNameContaining("Scratch");

  @ArchTest
  static final ArchRule packages_have_no_cycles =
      slices().matching("org.actornas.(**)").should().beFreeOfCycles();

  /** The commands and the configuration have many classes of one sort. */
  @ArchTest
  static void no_other_package_has_more_than_35_classes(JavaClasses all) {
    Map<String, Long> sizes =
        all.stream()
            .filter(type -> type.isTopLevelClass() && !type.getSimpleName().equals("package-info"))
            .filter(not(resideInAPackage(GENERATED)))
            .collect(Collectors.groupingBy(JavaClass::getPackageName, Collectors.counting()));

    assertThat(sizes.keySet())
        .filteredOn(name -> sizes.get(name) > 35)
        .isSubsetOf("org.actornas.deploy.command", "org.actornas.search.config");
  }

  @ArchTest
  static final ArchRule names_say_what_a_class_is =
      classes()
          .should()
          .haveSimpleNameNotEndingWith("Impl")
          .andShould()
          .haveSimpleNameNotEndingWith("Util")
          .andShould()
          .haveSimpleNameNotEndingWith("Utils")
          .andShould()
          .haveSimpleNameNotEndingWith("Helper")
          .andShould()
          .haveSimpleNameNotEndingWith("Manager");

  @ArchTest
  static void no_two_classes_have_the_same_name(JavaClasses all) {
    assertThat(all.stream().filter(JavaClass::isTopLevelClass).map(JavaClass::getSimpleName))
        .filteredOn(name -> !name.equals("package-info"))
        .doesNotHaveDuplicates();
  }

  /**
   * Classes whose records mirror a file, message or response format. The format dictates how many
   * components these records have.
   */
  private static final Set<String> FORMATS =
      Set.of(
          "TrainingResult",
          "Work",
          "CellRow",
          "ClusterStatus",
          "ControllerProtocol",
          "CorpusFacts",
          "Finalist",
          "HistoryFile",
          "HostProtocol",
          "HostedSearch",
          "CellResult",
          "NodeStatus",
          "Report",
          "RunDetails",
          "RunFacts",
          "RunSummary",
          "SearchConfig",
          "Standing",
          "TrainingPoint");

  @ArchTest
  static void every_event_is_logged_by_the_program(JavaClasses program) {
    Set<String> logged =
        program.stream()
            .filter(type -> !type.isEquivalentTo(LogEvent.class))
            .flatMap(type -> type.getFieldAccessesFromSelf().stream())
            .filter(access -> access.getTargetOwner().isEquivalentTo(LogEvent.class))
            .map(JavaFieldAccess::getTarget)
            .map(target -> target.getName())
            .collect(Collectors.toSet());

    assertThat(logged).containsAll(Arrays.stream(LogEvent.values()).map(LogEvent::name).toList());
  }

  @ArchTest
  static void a_record_has_at_most_seven_components_unless_it_mirrors_a_format(JavaClasses all) {
    assertThat(
            all.stream()
                .filter(JavaClass::isRecord)
                .map(JavaClass::reflect)
                .filter(type -> type.getRecordComponents().length > 7)
                .map(type -> type.getNestHost().getSimpleName()))
        .hasSameElementsAs(FORMATS);
  }
}
