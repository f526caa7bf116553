package io.setkeeper.authoring.create;

import io.setkeeper.testkit.ExpectedFile;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SetFilesTest {
  /** Applying a changed pod template restarts the members. */
  @ParameterizedTest
  @EnumSource
  void theManifestsAreTheExpectedOnes(ExampleSet set) {
    ExpectedFile.check(
        "create/%s.yaml".formatted(set.name().toLowerCase(Locale.ROOT)),
        set.files().manifests().stream()
            .map(it -> "--- # " + it.name() + "\n" + it.text())
            .collect(Collectors.joining()));
  }
}
