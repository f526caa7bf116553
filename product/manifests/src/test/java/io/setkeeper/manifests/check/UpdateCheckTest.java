package io.setkeeper.manifests.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpdateCheckTest {
  private static List<String> problems(int replicas, String type, String maxUnavailable) {
    String text =
        """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db}
        spec:
          replicas: %d
          updateStrategy: {type: %s, rollingUpdate: {maxUnavailable: %s}}
          template:
            spec:
              containers:
              - {name: mongo, image: "mongo:8.0", args: [--replSet, rs0]}
        """
            .formatted(replicas, type, maxUnavailable);
    Bundle bundle = new Bundle(List.of(ParsedFile.of("db.yaml", text)), "default");
    return Checks.run(Scope.ofFiles(bundle, Optional.empty())).stream()
        .filter(finding -> finding.code().label().equals("max-unavailable"))
        .map(Diagnostic::cause)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"3, 2, 2", "3, 50%, 2", "3, 100%, 3", "5, 25%, 2"})
  void severalPodsAtATimeAreNamed(int replicas, String maxUnavailable, int pods) {
    assertThat(problems(replicas, "RollingUpdate", maxUnavailable))
        .singleElement()
        .asString()
        .contains("maxUnavailable " + maxUnavailable, "replace %d pods".formatted(pods));
  }

  @ParameterizedTest
  @CsvSource({"RollingUpdate, 1", "RollingUpdate, 33%", "RollingUpdate, null", "OnDelete, 2"})
  void onePodAtATimeIsSound(String type, String maxUnavailable) {
    assertThat(problems(3, type, maxUnavailable)).isEmpty();
  }
}
