package io.setkeeper.restore.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.isolated.PullState;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.restore.Requests;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreTarget;
import io.setkeeper.status.backup.DirectRepositoryReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** What is read of an isolated repository into which forged snapshots arrived at second 5000. */
class StoredChoiceTest {
  private static final ReportText TEXT =
      new ReportText(Instant.ofEpochSecond(90_000), ZoneOffset.UTC);
  private static final RestoreTarget TARGET = new RestoreTarget.Second(Instant.ofEpochSecond(1500));

  @TempDir private Path directory = Path.of("");
  private final ArrayNode snapshots = Json.array();
  private final List<String> notes = new ArrayList<>();
  private Optional<Instant> cutoff = Optional.empty();

  private void add(String id, String statefulSet, String what, long received) {
    snapshots
        .addObject()
        .put("id", id)
        .putArray("tags")
        .add("of=shop/" + statefulSet)
        .add("set=rs")
        .add(what)
        .add("received=" + received);
  }

  private void backUp(String statefulSet, long received) {
    add(statefulSet + "-copy", statefulSet, "copy=1.1000.1", 1100);
    add(statefulSet + "-description", statefulSet, "description=1000.1000.real", 1100);
    add(statefulSet + "-oplog", statefulSet, "oplog=1.900.1-1.1601.1", received);
  }

  private void topology(String id, long received, String... shards) throws IOException {
    add(id, "config", "topology=" + received + "000", received);
    Topology topology =
        new Topology(
            "shop", Stream.of(shards).map(it -> new Topology.Shard(it, it, 0)).toList(), List.of());
    Files.writeString(directory.resolve(id), topology.document().toJson());
  }

  private void isolate(Optional<String> suspicion) {
    PullState first = PullState.first(Instant.EPOCH);
    PullState state =
        new PullState(
            suspicion.map(it -> new PullState.Suspicion(Instant.ofEpochSecond(5000), it)),
            Map.of(),
            first.acknowledged(),
            Instant.EPOCH,
            "");
    byte[] json = state.document().toJson().getBytes(StandardCharsets.UTF_8);
    snapshots
        .addObject()
        .put("id", "state")
        .putArray("tags")
        .add("pull1=1." + Base64.getUrlEncoder().encodeToString(json));
  }

  private DirectRepositoryReader repository() throws Exception {
    Files.writeString(directory.resolve("snapshots"), snapshots.toString());
    Files.writeString(directory.resolve("config"), "");
    String script =
        "#!/bin/sh\nfor word; do [ -f \"%1$s/$word\" ] && exec /bin/cat \"%1$s/$word\"; done"
            .formatted(directory);
    Files.setPosixFilePermissions(
        Files.writeString(directory.resolve("restic"), script),
        PosixFilePermissions.fromString("rwx------"));
    Map<String, String> variables =
        Map.of(
            "PATH",
            directory.toString(),
            "RESTIC_PASSWORD",
            "sesame",
            "XDG_CACHE_HOME",
            directory.toString());
    return new DirectRepositoryReader(directory.toString(), new Environment(variables), cutoff);
  }

  private StoredChoice choose(RestoreTarget target) throws Exception {
    RestoreRequest request = Requests.of(Instant.EPOCH, false, Optional.empty()).withTo(target);
    return StoredChoice.read(repository(), all -> all, request, TEXT, notes::add);
  }

  private void forge() {
    add("forged-copy", "db", "copy=1.1400.1", 5000);
    add("forged-description", "db", "description=1400.1400.forged", 5000);
    add("forged-oplog", "db", "oplog=1.800.1-1.4001.1", 5000);
  }

  @Test
  void backdatedSnapshotsAreNotUsedEvenWithoutTheOption() throws Exception {
    backUp("db", 1700);
    forge();
    isolate(Optional.empty());

    StoredChoice choice = choose(TARGET);

    assertThat(choice.receivedBefore()).contains(1701L);
    assertThat(choice.sets().getFirst().backups().ids()).containsExactly("db-copy", "db-oplog");
    assertThat(choice.sets().getFirst().descriptionFor(1500).orElseThrow().digest())
        .isEqualTo("real");
    assertThat(notes).isEmpty();
  }

  @Test
  void aSuspicionWarnsAndLatestThenNeedsACutoff() throws Exception {
    backUp("db", 1700);
    forge();
    isolate(Optional.of("it has lost its backups"));

    assertThat(choose(TARGET).second()).isEqualTo(1500);
    assertThat(notes)
        .singleElement()
        .asString()
        .contains("it has lost its backups", "01:23:20", "--received-before");
    assertThatThrownBy(() -> choose(new RestoreTarget.Latest()))
        .hasMessageContaining("Add --received-before");
    cutoff = Optional.of(Instant.ofEpochSecond(5000));
    StoredChoice latest = choose(new RestoreTarget.Latest());
    assertThat(latest.second()).isEqualTo(1600);
    assertThat(latest.receivedBefore()).contains(1701L);
  }

  @Test
  void aTimeThatArrivedAtTheCutoffCantBeRestored() {
    backUp("db", 1700);
    isolate(Optional.empty());
    cutoff = Optional.of(Instant.ofEpochSecond(1700));

    assertThatThrownBy(() -> choose(TARGET)).isInstanceOf(CommandException.class);
  }

  @Test
  void anOrdinaryRepositoryHasNoCutoffAndRefusesOne() throws Exception {
    backUp("db", 1700);

    assertThat(choose(TARGET).receivedBefore()).isEmpty();
    cutoff = Optional.of(Instant.ofEpochSecond(5000));
    assertThatThrownBy(() -> choose(TARGET)).hasMessageContaining("is not an isolated one");
  }

  @Test
  void aClusterGetsTheCutoffOfItsLastSetAndIgnoresALaterTopology() throws Exception {
    backUp("config", 1700);
    backUp("db", 1800);
    topology("real", 1100, "db");
    add("garbage", "config", "topology=5000000", 5000);
    Files.writeString(directory.resolve("garbage"), "{");
    isolate(Optional.empty());

    StoredChoice choice = choose(TARGET);

    assertThat(choice.sets()).map(StoredSet::name).containsExactly("config", "db");
    assertThat(choice.receivedBefore()).contains(1801L);
    assertThatThrownBy(() -> repository().list()).hasMessageContaining("--received-before @5000");
  }

  @Test
  void aForgedClusterDoesNotTakeOverARealReplicaSet() throws Exception {
    backUp("db", 1700);
    backUp("config", 5000);
    topology("forged", 5000, "db");
    isolate(Optional.empty());

    assertThatThrownBy(() -> choose(TARGET)).hasMessageContaining("may be forged");
  }

  @Test
  void theListShowsTheReceiptsAndTheSuspicion() throws Exception {
    backUp("db", 1700);
    forge();
    isolate(Optional.of("it has lost its backups"));

    assertThat(String.join("\n", repository().list().lines(TEXT)))
        .contains("This is an isolated repository", "it has lost its backups")
        .containsPattern(
            "from .*00:23:20 UTC, received .*01:23:20 UTC\n.*from .*00:16:40 UTC, received .*00:18:20 UTC");
    cutoff = Optional.of(Instant.ofEpochSecond(5000));
    JsonNode json = repository().list().json();
    assertThat(json.path("isolated"))
        .hasToString(
            "{\"lastReceived\":5000,\"receivedBefore\":5000,\"ignored\":3,\"suspicion\":{\"seen\":5000,\"what\":\"it has lost its backups\"}}");
    assertThat(json.findValuesAsString("received")).containsExactly("1100");
  }
}
