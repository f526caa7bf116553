package io.setkeeper.status.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Description;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.report.ReportText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class StoredSetsTest {
  private static final Backups BACKUPS =
      new Backups(
          List.of(new BaseBackup("c1", "rs", new OpTime(1, 100, 1), MongoVersion.parse("7.0"))),
          List.of(new OplogSegment("o1", "rs", new OpTime(1, 90, 1), new OpTime(1, 201, 1))));

  private static final StoredSets TWO =
      new StoredSets(
          "s3:bucket",
          List.of(
              new StoredSet("blog/mongo", BACKUPS, List.of()),
              new StoredSet(
                  "shop/mongo",
                  BACKUPS,
                  List.of(new Description("d1", "rs", 95, 95, "a", MongoVersion.parse("8.0"))))));

  @Test
  void ofSeveralOneMustBeNamed() {
    assertThatThrownBy(() -> TWO.only(Optional.empty(), Optional.of("mongo")).one())
        .hasMessageContaining("mongo -n blog, or mongo -n shop");
    assertThat(TWO.only(Optional.of("shop"), Optional.empty()).one().of()).isEqualTo("shop/mongo");
  }

  @Test
  void anUnknownNameIsRefusedWithTheKnownOnes() {
    assertThatThrownBy(() -> TWO.only(Optional.empty(), Optional.of("db")))
        .hasMessageContainingAll("'db'", "mongo -n shop");
  }

  @Test
  void theJsonHasFormatReleaseWindowsAndCopies() {
    JsonNode json = TWO.json().path("statefulSets");

    assertThat(json.findValuesAsString("format")).containsExactly("1", "2");
    assertThat(json.findValuesAsString("release")).containsExactly("7.0", "8.0");
    assertThat(json.at("/1/replicaSets/0/windows").toString())
        .isEqualTo("[{\"from\":100,\"to\":200}]");
    assertThat(json.at("/1/replicaSets/0/copies/0/snapshot").asString()).isEqualTo("c1");
  }

  @Test
  void theTextSaysWhichSetNeedsItsManifests() {
    assertThat(TWO.lines(new ReportText(Instant.EPOCH, ZoneOffset.UTC)))
        .contains(
            "statefulset/mongo of the namespace blog, format 1: restore --from needs its manifests (-f)",
            "statefulset/mongo of the namespace shop, format 2");
  }

  @Test
  void theNewestReportOfASetsPodsSaysThatItsRestoreTestIsDisabled() {
    BackupReport off =
        BackupReport.NONE.withAt(Instant.ofEpochSecond(9)).withIsRestoreTestDisabled(true);
    StoredSets sets =
        TWO.withUntested(
            SetBackups.withoutRestoreTest(
                List.of(
                    pod("shop", "mongo-1", BackupReport.NONE),
                    pod("shop", "mongo-2", off),
                    pod("blog", "mongo-1", off),
                    pod("blog", "mongo-2", BackupReport.NONE.withAt(Instant.ofEpochSecond(10))))));

    assertThat(sets.lines(new ReportText(Instant.EPOCH, ZoneOffset.UTC)))
        .filteredOn(it -> it.contains("restore test"))
        .containsExactly("  Last restore test   none", "  Last restore test   disabled");
    assertThat(sets.json().at("/statefulSets/1/proofDisabled").asBoolean()).isTrue();
  }

  private static JsonNode pod(String namespace, String name, BackupReport report) {
    ObjectNode pod = Meta.create("v1", "Pod", namespace, name);
    Json.with(pod, "metadata", "annotations").put("setkeeper.io/backup", report.json());
    return pod;
  }
}
