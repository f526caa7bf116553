package io.setkeeper.cli.create;

import static io.setkeeper.cli.InProcess.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.template.KnownImages;
import io.setkeeper.manifests.version.VersionTable;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code create} and {@code check} say about the version in an image's tag. */
class UnsafeVersionTest {
  private static final String MEMORY_LEAK = "CVE-2025-14847";
  private static final VersionTable TABLE = VersionTable.BUILT_IN;

  @TempDir private Path directory = Path.of("");

  private Run create(String options) {
    String words =
        "create shop -n prod --sidecar-image=example.org/a/keeper:1 -o "
            + directory
            + " "
            + options;
    return run(words.split(" +", 0)).succeeded();
  }

  private String check() {
    return run("check", directory.toString()).succeeded().out();
  }

  @Test
  void aNewSetHasASafeVersion() throws IOException {
    assertThat(create("").all()).doesNotContain("unsafe-version");

    assertThat(Files.readString(directory.resolve("statefulset.yaml")))
        .contains("image: docker.io/library/mongo:" + TABLE.defaultVersion());
    assertThat(check()).contains("No faults found");
  }

  @Test
  void aVersionThatLeaksMemoryIsWrittenWithAWarningAndCheckNamesItsUpgrade() {
    assertThat(create("--mongodb-image=8.0.4").err())
        .contains(MEMORY_LEAK, KnownImages.DEFAULT_MONGOD);

    assertThat(check())
        .startsWith("WARNING")
        .contains("MongoDB 8.0.4", MEMORY_LEAK, "CVE-2026-118383", "table of " + TABLE.date())
        .containsPattern("setkeeper upgrade --to [\\d.]+ statefulset/shop -n prod")
        .contains("--context CONTEXT -f " + directory);
  }

  @ParameterizedTest
  @CsvSource({
    "bitnami/mongodb:8.0.4-debian-12-r3, CVE-2025-14847",
    "percona/percona-server-mongodb:7.0.14-8, CVE-2025-14847",
    "mongodb/mongodb-community-server:8.0.32-ubi9, CVE-2026-118383",
    "mongo:6.0, is unsupported since 2025-07-31",
    "mongo:8.0, No faults found",
    "mongo:99.0.0, No faults found",
    "example.org/database:8.0.4, No faults found"
  })
  void theTagOfAKnownImageCounts(String image, String said) {
    create("--mongodb-image=" + image);

    assertThat(check()).contains(said);
  }

  @ParameterizedTest
  @CsvSource({
    "bitnamilegacy/mongodb:8.0.13, Move to the official image, --mongodb-image IMAGE",
    "r.example.org:5000/bitnami-mongodb/mongodb:8.0.13, Get your image, --mongodb-image IMAGE",
    "percona/percona-server-mongodb:8.0.12-4@sha256:ab, Percona skips, --to VERSION"
  })
  void noUpgradeIsPrintedToAnImageThatItsPublisherMayLack(
      String image, String advice, String option) {
    create("--mongodb-image=" + image);

    assertThat(check()).contains(advice, option).doesNotContainPattern("--to [\\d.]+ statefulset");
  }

  @Test
  void aShardedClusterHasOneWarning() {
    create("--mongodb-image=8.0.4 --shards=2");

    assertThat(check()).containsOnlyOnce("[unsafe-version]").contains(" cluster/shop -n prod");
  }

  @Test
  void thePrintedAnnotationAcknowledgesTheWarning() throws IOException {
    create("--mongodb-image=6.0.16");
    String annotation = check().strip().replaceFirst("(?s).*each StatefulSet: ", "");

    Path file = directory.resolve("statefulset.yaml");
    Files.writeString(
        file,
        Files.readString(file).replaceFirst("\n  annotations:\n", "$0    " + annotation + "\n"));

    assertThat(check()).contains("No faults found");
  }

  @Test
  void aPathInThePrintedCommandIsQuoted() {
    assertThat(CheckCommand.fileOptions(List.of("a/b.yaml", "-", "it's $HOME")))
        .isEqualTo(" -f a/b.yaml -f 'it'\\''s $HOME'");
  }
}
