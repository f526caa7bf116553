package io.setkeeper.restore.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.CopyPlan;
import io.setkeeper.repository.history.Description;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.isolated.PullState;
import io.setkeeper.repository.isolated.ReceivedBackups;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.restore.Requests;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreTarget;
import io.setkeeper.status.backup.StoredListing;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What is read of an isolated repository into which forged snapshots arrived at second 5000. */
class StoredChoiceTest {
  private static final ReportText TEXT =
      new ReportText(Instant.ofEpochSecond(90_000), ZoneOffset.UTC);
  private static final RestoreTarget TARGET = new RestoreTarget.Second(Instant.ofEpochSecond(1500));

  private final Map<String, StoredSet> sets = new TreeMap<>();
  private final Map<String, Long> receipts = new HashMap<>();
  private final Map<String, Topology> topologies = new HashMap<>();
  private final List<String> notes = new ArrayList<>();
  private Optional<PullState> state = Optional.empty();
  private Optional<Instant> cutoff = Optional.empty();

  private void add(String name, String id, long copied, long archived, long received) {
    StoredSet old = sets.getOrDefault(name, new StoredSet("shop/" + name, Backups.NONE, List.of()));
    Backups backups =
        old.backups()
            .plus(new BaseBackup(id + "-copy", "rs", new OpTime(1, copied, 1)))
            .plus(
                new OplogSegment(
                    id + "-oplog", "rs", new OpTime(1, 900, 1), new OpTime(1, archived + 1, 1)));
    Description description =
        new Description(id + "-description", "rs", copied, copied, id, Optional.empty());
    sets.put(
        name,
        new StoredSet(
            old.of(),
            backups,
            Stream.concat(old.descriptions().stream(), Stream.of(description)).toList()));
    List.of("-copy", "-oplog", "-description").forEach(it -> receipts.put(id + it, received));
  }

  private void backUp(String name, long received) {
    add(name, name, 1000, 1600, received);
  }

  private void forge() {
    add("db", "forged", 1400, 4000, 5000);
  }

  /** Adds a topology to the config servers. One without shards is unreadable. */
  private void topology(String id, long received, String... shards) {
    receipts.put(id, received);
    sets.computeIfPresent(
        "config",
        (_, it) ->
            new StoredSet(
                it.of(),
                it.backups(),
                it.descriptions(),
                Stream.concat(it.topologies().stream(), Stream.of(id)).toList()));
    Stream.of(shards)
        .forEach(it ->
            topologies.put(
                id, new Topology("shop", List.of(new Topology.Shard(it, it, 0)), List.of())));
  }

  private void isolate(Optional<String> suspicion) {
    state =
        Optional.of(
            new PullState(
                suspicion.map(it -> new PullState.Suspicion(Instant.ofEpochSecond(5000), it)),
                Map.of(),
                PullState.first(Instant.EPOCH).acknowledged(),
                Instant.EPOCH,
                "",
                Optional.empty()));
  }

  private StoredListing listing() {
    return new StoredListing(
        "isolated",
        new ReceivedBackups(
            new CopyPlan.Side(List.copyOf(sets.values()), Map.of()), receipts, state),
        cutoff,
        set ->
            set.topologies().reversed().stream()
                .findFirst()
                .map(id -> Objects.requireNonNull(topologies.get(id))));
  }

  private StoredChoice choose(RestoreTarget target) throws InterruptedException {
    RestoreRequest request = Requests.of(Instant.EPOCH, false, Optional.empty()).withTo(target);
    return StoredChoice.read(listing(), all -> all, request, TEXT, notes::add);
  }

  @Test
  void aTimeOfTwoReplicaSetsNeedsTheIdOfOne() throws Exception {
    backUp("db", 1700);
    String id = "6b06ee4c1e690628ad44c896";
    BaseBackup other = new BaseBackup("other", id, new OpTime(1, 950, 1));
    OplogSegment oplog = new OplogSegment("its", id, other.at(), new OpTime(1, 1550, 1));
    sets.computeIfPresent(
        "db", (_, it) -> new StoredSet(it.of(), it.backups().plus(other).plus(oplog), List.of()));

    assertThatThrownBy(() -> choose(TARGET)).hasMessageContaining(id + " or rs");
    StoredChoice choice =
        choose(new RestoreTarget.Before(Limit.parse("@1500/" + id).orElseThrow()));
    assertThat(choice.sets().getFirst().copyFor(choice.second())).contains(other);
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
        .isEqualTo("db");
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

    assertThatThrownBy(() -> choose(TARGET))
        .hasMessageContaining("no backups of a replica set that it received before");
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
    topology("garbage", 5000);
    isolate(Optional.empty());

    StoredChoice choice = choose(TARGET);

    assertThat(choice.sets()).map(StoredSet::name).containsExactly("config", "db");
    assertThat(choice.receivedBefore()).contains(1801L);
    assertThatThrownBy(() -> listing().sets(Optional.empty()))
        .hasMessageContaining("--received-before @5000");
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

    assertThat(String.join("\n", listing().sets(Optional.empty()).lines(TEXT)))
        .contains("This is an isolated repository", "it has lost its backups")
        .containsPattern(
            "from .*00:23:20 UTC, received .*01:23:20 UTC\n.*from .*00:16:40 UTC, received .*00:28:20 UTC");
    cutoff = Optional.of(Instant.ofEpochSecond(5000));
    JsonNode json = listing().sets(Optional.empty()).json();
    assertThat(json.path("isolated"))
        .hasToString(
            "{\"lastReceived\":5000,\"receivedBefore\":5000,\"ignored\":3,\"suspicion\":{\"seen\":5000,\"what\":\"it has lost its backups\"}}");
    assertThat(json.findValuesAsString("received")).containsExactly("1700");
  }
}
