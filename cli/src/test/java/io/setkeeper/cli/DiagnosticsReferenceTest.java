package io.setkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.authoring.join.JoinCode;
import io.setkeeper.core.diagnostic.DiagnosticCode;
import io.setkeeper.core.diagnostic.SidecarCode;
import io.setkeeper.engine.wording.ObstacleCode;
import io.setkeeper.kubernetes.exit.ExitReason;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.status.advise.AdviceCode;
import io.setkeeper.status.problem.StatusCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The test that docs/reference/diagnostics.md lists the current codes. {@code -Ddocs=write} updates
 * the page.
 */
class DiagnosticsReferenceTest {
  private static final Path PAGE = Path.of("../docs/reference/diagnostics.md");
  private static final String BEGIN = "<!-- codes:begin -->\n";

  private record Section(String title, List<DiagnosticCode> codes) {
    String text() {
      return "\n## %s\n\n| Code | Meaning |\n|---|---|\n".formatted(title)
          + codes.stream()
              .sorted(Comparator.comparing(DiagnosticCode::label))
              .map(it -> "| `%s` | %s. |\n".formatted(it.label(), it.meaning()))
              .collect(Collectors.joining());
    }
  }

  private static final List<Section> SECTIONS =
      List.of(
          new Section("Running deployments", List.of(StatusCode.values())),
          new Section("Slow deployments", List.of(AdviceCode.values())),
          new Section("Crashing containers", List.of(ExitReason.values())),
          new Section("Changes that a sidecar refuses", List.of(SidecarCode.values())),
          new Section("Manifests", List.of(CheckCode.values())),
          new Section("Obstacles to an operation", List.of(ObstacleCode.values())),
          new Section("Obstacles to a migration", List.of(JoinCode.values())));

  static Stream<DiagnosticCode> codes() {
    return SECTIONS.stream().flatMap(it -> it.codes().stream());
  }

  @Test
  void thePageIsUpToDate() throws IOException {
    String page = Files.readString(PAGE);
    String expected =
        page.substring(0, page.indexOf(BEGIN) + BEGIN.length())
            + SECTIONS.stream().map(Section::text).collect(Collectors.joining());
    if (System.getProperty("docs", "").equals("write")) {
      Files.writeString(PAGE, expected);
    }

    assertThat(Files.readString(PAGE))
        .as("docs/reference/diagnostics.md is outdated: run this test with -Ddocs=write")
        .isEqualTo(expected);
  }

  @Test
  void noTwoCodesHaveTheSameLabel() {
    assertThat(codes().map(DiagnosticCode::label)).doesNotHaveDuplicates();
  }
}
