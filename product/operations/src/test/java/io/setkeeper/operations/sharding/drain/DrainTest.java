package io.setkeeper.operations.sharding.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.sharding.Drain;
import io.setkeeper.core.plan.sharding.ShardPlanReason;
import io.setkeeper.core.sharding.Balancer;
import io.setkeeper.core.sharding.Candidate;
import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.ClusterPart;
import io.setkeeper.core.sharding.ClusterRequests;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.core.sharding.CollectionSize;
import io.setkeeper.core.sharding.NameList;
import io.setkeeper.core.sharding.Shard;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The drain of the shard {@code a}, which has 300 bytes. */
class DrainTest {
  private static final long GB = 1L << 30;
  private static final DrainRequest CHECKED = new DrainRequest(false, false, Optional.empty());

  private final Map<String, Map<String, String>> annotations = new HashMap<>();
  private final Map<String, Long> sizes =
      new HashMap<>(Map.of("a", 300L, "b", 0L, "c", 100L, "d", 900L));
  private final Map<String, Candidate> candidates = new HashMap<>();
  private MongoVersion features = new MongoVersion(8, 0);
  private Optional<List<CollectionSize>> collections =
      Optional.of(List.of(unsharded("orders", 100)));
  private Map<String, Catalog.Home> homes = Map.of();
  private NameList databases = NameList.of(List.of("orders"));
  private NameList indexed = NameList.EMPTY;
  private Optional<NameList> immovable = Optional.of(NameList.EMPTY);
  private Optional<NameList> streams = Optional.of(NameList.EMPTY);
  private Optional<Duration> cleanupDelay = Optional.of(Duration.ofMinutes(15));
  private long jumboChunks;
  private long chunks = 2;
  private boolean hasSizes = true;
  private List<String> moves = List.of();

  private static List<HostPort> hosts(String name) {
    return List.of(new HostPort(name + "-0." + name, 27017));
  }

  private ClusterPart part(ClusterRole role, String name) {
    return new ClusterPart(
        role,
        new StatefulSetView.Known("shop", name, 1, 0, false, true, AnnotationSpec.NONE),
        name,
        "",
        ClusterRequests.of(annotations.getOrDefault(name, Map.of())),
        hosts(name),
        List.of(
            new Pod(
                name + "-0",
                0,
                name,
                hosts(name).getFirst(),
                Optional.empty(),
                true,
                Optional.empty(),
                Optional.empty())));
  }

  private Shard shard(String name, long bytes) {
    return new Shard(
        name,
        name,
        hosts(name),
        annotations.containsKey(name),
        Set.of(),
        chunks,
        hasSizes ? OptionalLong.of(bytes) : OptionalLong.empty(),
        databases,
        NameList.EMPTY,
        Optional.of(new Shard.Remaining(indexed, jumboChunks, NameList.EMPTY, !indexed.isEmpty())));
  }

  private Drain drain() {
    List<ClusterPart> parts =
        new ArrayList<>(
            List.of(part(ClusterRole.CONFIG, "config"), part(ClusterRole.ROUTER, "router")));
    Stream.of("a", "b", "c", "d").forEach(it -> parts.add(part(ClusterRole.SHARD, it)));
    Catalog catalog =
        new Catalog.Known(
            "id",
            hosts("config"),
            features,
            sizes.entrySet().stream().map(it -> shard(it.getKey(), it.getValue())).toList(),
            new Balancer(true, false, Optional.empty()),
            Set.of(),
            moves,
            homes);
    return new Drain(
        new ClusterSnapshot(ClusterLayout.of("shop", parts), catalog, candidates), "a");
  }

  private void order(String shard) {
    annotations.put(shard, Map.of(Annotations.DRAIN, "true"));
  }

  private DrainChecks.Findings check(DrainRequest request, Optional<Long> free) {
    return new DrainChecks(request, _ -> collections, _ -> immovable, () -> streams, (_, _) -> free)
        .run(drain());
  }

  private List<String> obstacles(DrainRequest request, Optional<Long> free) {
    return check(request, free).obstacles().stream()
        .map(it -> it.code().name())
        .distinct()
        .toList();
  }

  private static CollectionSize unsharded(String database, long bytes) {
    return new CollectionSize(
        database, false, false, Map.of("a", new CollectionSize.Part(3 * bytes, bytes)));
  }

  /** A collection with the same size on disk on each of these shards. */
  private static CollectionSize sharded(boolean zoned, long bytes, String... shards) {
    return new CollectionSize(
        "orders",
        true,
        zoned,
        Stream.of(shards)
            .collect(Collectors.toMap(it -> it, _ -> new CollectionSize.Part(3 * bytes, bytes))));
  }

  private Map<String, Long> needed(long unit, CollectionSize... all) {
    Map<String, Long> needed = new HashMap<>(drain().neededRoom(List.of(all)).orElseThrow());
    needed.replaceAll((_, bytes) -> bytes / unit);
    return needed;
  }

  @Test
  void theFullestShardNeedsSpaceForItsShareOfEachShardedCollection() {
    sizes.putAll(Map.of("a", 100 * GB, "b", 100 * GB, "c", 100 * GB, "d", 600 * GB));
    CollectionSize even = sharded(false, 100 * GB, "a", "b", "c", "d");

    assertThat(needed(GB, even)).isEqualTo(Map.of("b", 40L, "c", 40L, "d", 40L));
    assertThat(needed(GB, sharded(false, 100 * GB, "a", "b", "c")))
        .isEqualTo(Map.of("b", 0L, "c", 0L, "d", 120L));
    order("c");
    assertThat(needed(GB, even)).isEqualTo(Map.of("b", 120L, "d", 120L));
  }

  @Test
  void aZoneOrASingleRangeCanSendEverythingToOneShard() {
    assertThat(needed(GB, sharded(true, 100 * GB, "a", "b")).values()).containsOnly(120L);
    assertThat(needed(1, sharded(false, 100, "a")).values()).containsOnly(120L);
  }

  @Test
  void aDatabaseGoesToOneSmallShardAndMoveCollectionNeedsTwiceItsCollection() {
    CollectionSize[] database = {unsharded("logs", 200), unsharded("logs", 100)};

    assertThat(needed(1, database)).isEqualTo(Map.of("b", 600L, "c", 600L, "d", 0L));
    features = new MongoVersion(7, 0);
    assertThat(needed(1, database)).isEqualTo(Map.of("b", 360L, "c", 360L, "d", 0L));
  }

  @Test
  void manySmallDatabasesAreSpreadOverTheSmallShards() {
    CollectionSize[] all =
        IntStream.range(0, 30)
            .mapToObj(i -> unsharded("db" + i, 10))
            .toArray(CollectionSize[]::new);

    assertThat(needed(1, all)).isEqualTo(Map.of("b", 264L, "c", 144L, "d", 0L));
  }

  @Test
  void aCollectionFollowsItsDatabaseEvenToTheFullestShard() {
    homes = Map.of("logs", new Catalog.Home("a", Set.of("d")));

    assertThat(needed(1, unsharded("logs", 100))).isEqualTo(Map.of("b", 0L, "c", 0L, "d", 240L));
  }

  @Test
  void unknownCollectionSizesPreventTheDrain() {
    collections = Optional.empty();

    assertThat(obstacles(CHECKED, Optional.of(GB))).containsExactly("SIZES_UNKNOWN");
  }

  @Test
  void aVolumeThatIsFullOrSilentStopsTheOrder() {
    assertThat(obstacles(CHECKED, Optional.of(240L))).isEmpty();
    assertThat(obstacles(CHECKED, Optional.of(239L))).containsExactly("NO_ROOM");
    assertThat(obstacles(CHECKED, Optional.empty())).containsExactly("ROOM_UNKNOWN");
    assertThat(obstacles(new DrainRequest(true, false, Optional.empty()), Optional.empty()))
        .isEmpty();
  }

  @Test
  void beforeMongoDb8TheUserMustAcceptFailedWrites() {
    features = new MongoVersion(7, 0);

    assertThat(obstacles(CHECKED, Optional.of(999L))).containsExactly("BLOCKS_WRITES");
    assertThat(obstacles(new DrainRequest(false, true, Optional.empty()), Optional.of(999L)))
        .isEmpty();
  }

  @Test
  void noOrderIsGivenDuringAnotherOperation() {
    assertThat(drain().next()).isInstanceOf(Next.Do.class);
    annotations.put("config", Map.of(Annotations.CLUSTER_HOLD, "upgrade"));
    assertThat(drain().next()).isEqualTo(new Next.Refuse<>(ShardPlanReason.HELD.with("upgrade")));
  }

  @Test
  void theProgressEndsWithTheCauseWhenOnlyJumboChunksAreLeft() {
    order("a");
    assertThat(drain().next())
        .isInstanceOf(Next.Wait.class)
        .asString()
        .contains("2 of 8 chunks, 0 collections, 1 database");
    jumboChunks = 2;
    assertThat(drain().next()).isInstanceOf(Next.Halt.class).asString().contains("2 jumbo chunks");
  }

  @Test
  void onlyAConfirmedRemovalAllowsTheDeletion() {
    order("a");
    sizes.remove("a");
    candidates.put("a", new Candidate.Unknown("no primary"));
    assertThat(drain().next()).isInstanceOf(Next.Wait.class);
    candidates.put("a", new Candidate.Foreign("other"));
    assertThat(drain().next()).isInstanceOf(Next.Refuse.class);
    candidates.put("a", new Candidate.Removed("a"));
    assertThat(drain().next()).isInstanceOf(Next.Finished.class);
  }

  @Test
  void theBalancerMayWaitForTheCleanupOfARangeButNotForEver() {
    order("a");

    assertThat(explains(Duration.ofMinutes(16))).isTrue();
    assertThat(explains(Duration.ofMinutes(31))).isFalse();
  }

  @Test
  void theMoveOfADatabaseMayTakeHoursOnceItHasBegun() {
    order("a");
    chunks = 0;
    assertThat(explains(Duration.ofMinutes(11))).isFalse();

    moves = List.of("orders");
    assertThat(explains(Duration.ofHours(5))).isTrue();
  }

  @Test
  void unknownSizesMayComeFromASlowList() {
    order("a");
    hasSizes = false;

    assertThat(drain().next()).isInstanceOf(Next.Wait.class).asString().contains("takes too long");
    assertThat(explains(Duration.ofMinutes(11))).isFalse();
  }

  @Test
  void theWaitForTheBalancerFollowsTheCleanupDelayOfTheOtherShards() {
    order("a");
    cleanupDelay = Optional.of(Duration.ofHours(2));
    assertThat(explains(Duration.ofMinutes(134))).isTrue();
    assertThat(explains(Duration.ofMinutes(136))).isFalse();
    cleanupDelay = Optional.empty();
    assertThat(explains(Duration.ofMinutes(74))).isTrue();
    assertThat(explains(Duration.ofMinutes(76))).isFalse();
  }

  @Test
  void aCollectionWaitsForItsIndexBuildWithoutATimeout() {
    order("a");
    indexed = NameList.of(List.of("orders.items"));
    assertThat(drain().next()).asString().contains("wait to move collection orders.items");
    assertThat(explains(Duration.ofHours(5))).isTrue();
  }

  @Test
  void theUserMustAcceptFailedWritesToCollectionsThatMoveWithTheirDatabase() {
    immovable = Optional.of(NameList.of(List.of("orders.cards")));
    assertThat(obstacles(CHECKED, Optional.of(GB))).containsExactly("IMMOVABLE");
    assertThat(obstacles(new DrainRequest(false, true, Optional.empty()), Optional.of(GB)))
        .isEmpty();
  }

  @Test
  void streamsAndCollectionsThatCannotBeListedOnlyCauseWarnings() {
    streams = Optional.empty();
    immovable = Optional.empty();
    assertThat(obstacles(CHECKED, Optional.of(GB))).isEmpty();
    assertThat(check(CHECKED, Optional.of(GB)).warnings())
        .containsExactly(
            DrainReason.COLLECTIONS_UNKNOWN.with(), DrainReason.STREAMS_UNKNOWN.with());
  }

  @Test
  void withOpenChangeStreamsTheUserMustDecideAboutTheRemoval() {
    streams = Optional.of(NameList.of(List.of("orders.items")));
    assertThat(obstacles(CHECKED, Optional.of(GB))).containsExactly("OPEN_STREAMS");
    for (boolean removes : List.of(true, false)) {
      assertThat(obstacles(new DrainRequest(false, false, Optional.of(removes)), Optional.of(GB)))
          .isEmpty();
    }
  }

  @Test
  void aHoldLetsTheDataMoveAndKeepsTheEmptyShard() {
    annotations.put("a", Map.of(Annotations.DRAIN, "true", Annotations.HOLD_REMOVAL, "true"));
    chunks = 0;
    assertThat(drain().next()).asString().contains("move database orders");
    databases = NameList.EMPTY;
    assertThat(drain().next()).isEqualTo(new Next.Halt<>(ShardPlanReason.REMOVAL_HELD.with()));
    order("a");
    assertThat(drain().next()).asString().contains("DRAIN_STEP", "remove shard a");
  }

  private boolean explains(Duration standstill) {
    return drain().explains(standstill, _ -> cleanupDelay);
  }
}
