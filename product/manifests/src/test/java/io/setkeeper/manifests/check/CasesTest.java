package io.setkeeper.manifests.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.modernize.Modernizer;
import io.setkeeper.manifests.modernize.Result;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.text.ParsedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Small manifests that people have, what the checks find in them, and what modernize leaves. */
class CasesTest {
  private static final Path DIRECTORY =
      Path.of("src/test/resources/io/setkeeper/manifests/cases").toAbsolutePath();
  private static final ModernizeOptions OPTIONS =
      new ModernizeOptions(
          "setkeeper/keeper:1.0", false, Optional.empty(), Optional.empty(), "default");

  private static List<String> names(List<Diagnostic> findings) {
    return findings.stream().map(it -> it.code().label()).distinct().sorted().toList();
  }

  private static List<String> words(String names) {
    return names.isBlank() ? List.of() : Arrays.stream(names.split(" ")).sorted().toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "plain-service | headless-service | ''",
        "port-in-script | no-sidecar | ''",
        "old-shell-probes | missing-shell | ''",
        "config-file | '' | ''",
        "exporter-and-nodeport | '' | ''",
        "two-sets-same-labels | shared-labels | ''",
        "one-claim-for-all | shared-claim | shared-claim",
        "own-image | '' | ''",
        "other-service-name | sidecar-service | ''",
        "old-helm-chart | key-file mongodb-version no-sidecar second-initiator"
            + " | key-file mongodb-version second-initiator sidecar-login",
        "login-without-sidecar | no-sidecar | ''",
        "own-namespace | '' | ''",
        "dead-options | removed-option | ''",
        "class-not-in-files | storage-class | storage-class",
        "no-volume | no-volume | no-volume"
      })
  void theCauseIsFoundAndFixedOrNamed(String file, String before, String after) throws IOException {
    String text = Files.readString(DIRECTORY.resolve(file + ".yaml"));
    Bundle objects = new Bundle(List.of(ParsedFile.of(file, text)), "default");
    assertThat(names(Checks.run(Scope.ofFiles(objects, Optional.empty()))))
        .isEqualTo(words(before));

    Result result = Modernizer.modernize(List.of(new Source(file, text)), OPTIONS);
    assertThat(names(result.findings())).isEqualTo(words(after));
    assertThat(Modernizer.modernize(result.files(), OPTIONS).changes()).isEmpty();
  }
}
