package io.setkeeper.cli.operation;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.setkeeper.core.plan.RollOutReason;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.sharding.ClusterPlanReason;
import io.setkeeper.engine.ClusterReason;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.certificate.IssuanceReason;
import io.setkeeper.engine.wording.ObstacleCode;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.operations.security.certificate.RenewalReason;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.server.SandboxTarget;
import io.setkeeper.server.StateDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

class WordingTest {
  static final Wording WORDING =
      new Wording(
          new SandboxTarget(new StateDirectory(Path.of("/srv/box")), new Environment(Map.of())),
          new MongoSet(
              "shop",
              "db",
              "rs0",
              3,
              0,
              "db",
              "cluster.local",
              "mongo",
              27017,
              false,
              false,
              List.of()));

  static final List<Class<?>> ENUMS_OF_CODES =
      new ClassFileImporter()
              .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
              .importPackages(
                  "io.setkeeper.core",
                  "io.setkeeper.engine",
                  "io.setkeeper.operations",
                  "io.setkeeper.restore")
              .stream()
              .filter(type -> type.isEnum() && type.isAssignableTo(StepReason.Code.class))
              .<Class<?>>map(JavaClass::reflect)
              .toList();

  @ParameterizedTest
  @FieldSource("ENUMS_OF_CODES")
  void everyCodeHasASentenceThatNamesOnlyItsFacts(Class<?> type) {
    List<StepReason.Code> codes =
        Stream.of(type.getEnumConstants()).map(StepReason.Code.class::cast).toList();
    ResourceBundle sentences = Wording.sentences(codes.getFirst());
    assertThat(sentences.keySet().stream().filter(key -> !key.matches(".*\\.(remedy|code)")))
        .containsExactlyInAnyOrderElementsOf(codes.stream().map(StepReason.Code::name).toList());
    for (String key : sentences.keySet()) {
      StepReason.Code code =
          codes.stream()
              .filter(it -> it.name().equals(key.replaceFirst("\\..*", "")))
              .findFirst()
              .orElseThrow();
      List<String> facts = List.of(code.facts().split(" ", -1));
      assertThat(facts).as(key).doesNotContainAnyElementsOf(Wording.CONTEXT);
      assertThat(
              Wording.FACT.matcher(sentences.getString(key)).results().map(name -> name.group(1)))
          .as(key)
          .isSubsetOf(Stream.concat(facts.stream(), Wording.CONTEXT.stream()).toList());
    }
  }

  @ParameterizedTest
  @FieldSource("ENUMS_OF_CODES")
  void aCommandForKubectlNamesTheCluster(Class<?> type) {
    ResourceBundle sentences = Wording.sentences((StepReason.Code) type.getEnumConstants()[0]);

    assertThat(sentences.keySet().stream().map(sentences::getString))
        .noneMatch(it -> it.contains("kubectl ") && !it.contains("{kubectlOptions}"));
  }

  @Test
  void aCommandThatDeletesForACertificateNamesTheCluster() {
    assertThat(
            Stream.<StepReason.Code>of(IssuanceReason.CREATE, RenewalReason.RESTART)
                .map(Wording::sentences)
                .flatMap(it -> it.keySet().stream().map(it::getString)))
        .filteredOn(it -> it.contains("kubectl delete"))
        .isNotEmpty()
        .allMatch(it -> it.contains("{kubectlOptions}"));
  }

  @Test
  void aFactStaysText() {
    assertThat(WORDING.of(RollOutReason.POD_FAILS.with("$1 {set} \\")))
        .isEqualTo("The rollout has stopped: $1 {set} \\");
  }

  @Test
  void aRefusalHasTheRemedyOfItsReasonAndThenTheAdvice() {
    CommandException refusal =
        WORDING.refusal(
            new StepResult.Blocked(
                RollOutReason.POD_ENDING.with("db-2"),
                true,
                List.of(OperationReason.RUN_AGAIN.with())));

    assertThat(refusal.isAboutHealth()).isTrue();
    assertThat(refusal.what()).isEqualTo("Waiting until the deleted pod db-2 is gone");
    assertThat(refusal.remedy())
        .containsSubsequence(
            "kubectl delete pod db-2 -n shop --force", "\n  The other members keep running");
  }

  /**
   * Maintenance reports its findings as Events, and {@code NO_ACCESS} has the text of any error.
   */
  @ParameterizedTest
  @FieldSource("ENUMS_OF_CODES")
  void everyObstacleWithARemedyHasADiagnosticCode(Class<?> type) {
    assertThat(Stream.of(type.getEnumConstants()).map(StepReason.Code.class::cast))
        .filteredOn(it -> Wording.code(new StepReason(it, Map.of())).isEmpty())
        .filteredOn(it ->
            !type.getSimpleName().matches("(Maintenance|Run)Reason")
                && it != OperationReason.NO_ACCESS)
        .as("Add NAME.code, with the label of an ObstacleCode")
        .noneMatch(it -> Wording.sentences(it).containsKey(it.name() + ".remedy"));
  }

  @Test
  void aRefusalHasTheCodeOfTheObstacleThatItQuotes() {
    StepReason why =
        ClusterReason.CANT_BEGIN.with(
            ClusterPlanReason.IN_PART.with("db-config", OperationReason.NO_SIDECAR.with()));

    CommandException refusal = WORDING.refusal(StepResult.Blocked.refused(why));

    assertThat(refusal.code()).contains(ObstacleCode.ROLLOUT_UNSAFE);
    assertThat(refusal.withAdvice("Try again", false).code()).isEqualTo(refusal.code());
  }
}
