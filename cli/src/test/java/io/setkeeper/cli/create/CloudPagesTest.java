package io.setkeeper.cli.create;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Printed;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Types the commands of the pages that lead to production. No pod starts, so status only waits. */
class CloudPagesTest {
  @ParameterizedTest
  @CsvSource({"Amazon EKS, eks", "Google GKE, gke", "Azure AKS, aks"})
  void aCloudsStepsEndWithAPassedChecklist(String heading, String kind, @TempDir Path directory)
      throws IOException {
    follow(
        section("cloud.md", heading) + section("create.md", "Apply the manifests"),
        kind,
        directory);
  }

  @Test
  void theReadmesStepsEndWithTheOutputThatTheChecklistShows(@TempDir Path directory)
      throws IOException {
    follow(readme() + page("checklist.md"), "gke", directory);
  }

  @Test
  void theWayToProductionTakesAtMostEightCommands() throws IOException {
    assertThat(commands(readme()))
        .hasSizeLessThanOrEqualTo(8)
        .endsWith(commands(page("create.md")).toArray(String[]::new));
  }

  /** Types the commands of a text, which must pass the checklist and print the text's samples. */
  private static void follow(String page, String kind, Path directory) throws IOException {
    try (FakeCloud cloud = new FakeCloud(directory).prometheus("monitoring")) {
      var _ =
          switch (kind) {
            case "eks" -> cloud.eks();
            case "gke" -> cloud.gke();
            default -> cloud.aks();
          };
      StringBuilder said = new StringBuilder();
      for (String line : commands(page)) {
        said.append(type(cloud, line));
      }

      assertThat(said)
          .contains("No faults found", "18 met, 0 unmet, 1 unknown")
          .doesNotContain("WARNING", "does not meet");
      assertThat(cloud.items("shop", "unknown")).containsExactly("restore-test");
      String output =
          said.toString().replace(directory + "/", "").replace(" --kubeconfig kubeconfig", "");

      assertThat(Printed.blocks(page, "text").flatMap(String::lines).filter(it -> !it.equals("…")))
          .allSatisfy(line -> assertThat(output).contains(line));
    }
  }

  private static String readme() throws IOException {
    return Files.readString(Path.of("../README.md"));
  }

  private static String page(String name) throws IOException {
    return Files.readString(Path.of("../docs/deploy", name));
  }

  private static String section(String name, String heading) throws IOException {
    return Stream.of(page(name).split("(?m)^## ", -1))
        .filter(section -> section.startsWith(heading + "\n"))
        .findFirst()
        .orElseThrow();
  }

  private static List<String> commands(String page) {
    return Printed.blocks(page, "sh")
        .flatMap(it -> it.replace("\\\n", "").lines())
        .map(it -> it.replaceFirst("^\\./", ""))
        .toList();
  }

  private static String type(FakeCloud cloud, String line) throws IOException {
    if (line.matches("kubectl (create|apply) -f .*")) {
      assertThat(line).contains("--context prod");
      cloud.apply(line.split(" ", -1)[3]);
    } else if (line.startsWith("setkeeper admission-policy | kubectl apply")) {
      cloud.store(cloud.type("setkeeper admission-policy").succeeded().out());
    } else if (line.startsWith("setkeeper status")) {
      Run waited = cloud.type(line + " --timeout 1s");
      assertThat(waited.exitCode()).as("%s", waited).isEqualTo(1);
    } else if (line.startsWith("setkeeper ")) {
      return cloud.type(line).succeeded().all();
    }
    return "";
  }
}
