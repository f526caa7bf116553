package io.setkeeper.core.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the simulator does not check: the choices and the remedies. */
class ClusterReconcilerTest {
  private static final Map<String, String> DRAIN = Map.of(Annotations.DRAIN, "true");

  private final List<ClusterPart> parts =
      new ArrayList<>(
          List.of(
              part(ClusterRole.CONFIG, "cfg", Map.of()),
              part(ClusterRole.ROUTER, "router", Map.of())));
  private final List<Shard> shards = new ArrayList<>();
  private HostPort configServer = host("cfg");
  private Map<String, Catalog.Home> homes = Map.of();
  private Candidate candidate = whole("new", List.of());

  @Test
  void aCollectionGoesToTheSmallestShardThatStaysUnlessItsDatabaseHasGoneElsewhere() {
    shard("a", DRAIN, true, 0);
    shard("large", Map.of(), false, 9);
    shard("next", DRAIN, false, 1);
    shard("small", Map.of(), false, 2);
    assertThat(decide().reason().what()).isEqualTo("move collection shop.orders to small");

    homes = Map.of("shop", new Catalog.Home("a", Set.of("large")));
    assertThat(decide().reason().what()).isEqualTo("move collection shop.orders to large");
    homes = Map.of("shop", new Catalog.Home("large", Set.of("a", "small")));
    assertThat(decide().reason().what()).isEqualTo("move collection shop.orders to large");
  }

  @Test
  void noDrainBeginsWhenAllShardsAreToLeaveButANewShardStillJoins() {
    shard("a", DRAIN, false, 0);
    shard("b", DRAIN, false, 0);
    assertRefused(decide(), "no other shard can take its data");

    labelNewSet();
    assertThat(decide().reason().what()).isEqualTo("add shard new");
  }

  @Test
  void aMistypedOrderNeitherDrainsNorAdds() {
    Map<String, String> mistyped = Map.of(Annotations.DRAIN, "yes");
    shard("a", mistyped, false, 0);
    shard("b", Map.of(), false, 0);
    parts.add(part(ClusterRole.SHARD, "new", mistyped));

    assertThat(decide()).isInstanceOf(ClusterDecision.Converged.class);
    assertThat(snapshot().state("new")).isEqualTo(ShardState.OUTSIDE);
  }

  @Test
  void aMistypedOrderOnADrainingShardIsNotCalledAbsent() {
    shard("a", Map.of(Annotations.DRAIN, "yes"), true, 0);
    shard("b", Map.of(), false, 0);

    assertRefused(decide(), "has an invalid value in the annotation");
  }

  @Test
  void aShardOfLostConfigServersIsNeitherAddedNorCalledRemoved() {
    parts.add(part(ClusterRole.SHARD, "new", DRAIN));
    candidate = new Candidate.Foreign("former");

    assertRefused(decide(), "bring back the config servers");
    assertThat(snapshot().state("new")).isEqualTo(ShardState.OUTSIDE);
  }

  @Test
  void aSetWithTheNameOfAShardIsRefused() {
    shard("a", Map.of(), false, 0);
    labelNewSet();
    candidate = whole("a", List.of());

    assertRefused(decide(), "another --replSet");
  }

  @Test
  void aSetWaitsUntilEveryMemberRunsAsAShard() {
    labelNewSet();
    candidate = whole("new", List.of("new-0"));

    assertThat(decide().reason().why()).contains("new-0 does not report --shardsvr");
  }

  @Test
  void aRouterOfAnotherNamespaceGetsNoCommand() {
    labelNewSet();
    configServer = HostPort.parse("cfg-0.cfg.production.svc.cluster.local");

    assertThat(decide().reason().why()).contains("production", "--configdb");
  }

  @Test
  void twoSetsOfConfigServersChangeNothing() {
    labelNewSet();
    parts.add(part(ClusterRole.CONFIG, "other", Map.of()));

    assertRefused(decide(), "cfg and other");
  }

  @ParameterizedTest
  @CsvSource({
    "96 the implicit default write concern on this shard, an arbiter",
    "96 the cluster-wide write concern is set on the shard, give the cluster the same one",
    "96 a local database d exists, new volumes",
    "20 already contains sharding data, new volumes",
    "50876 Location50876, add --shardsvr",
    "188 IncompatibleServerVersion, the image of the config servers"
  })
  void aKnownRefusalGetsItsRemedyAtOnce(String refusal, String remedy) {
    labelNewSet();

    assertRefused(decideWith(failed(1, refusal)), remedy);
  }

  @Test
  void anyOtherFailureNeedsAPersonOnlyIfItLastsAndIsStillTriedAgain() {
    labelNewSet();
    assertThat(decideWith(failed(4, "133"))).isInstanceOf(ClusterDecision.Wait.class);
    Coordination memory = failed(5, "133");
    assertRefused(decideWith(memory), "the same key file");

    ClusterSnapshot snapshot = snapshot();
    assertThat(
            Stream.of(31, 32)
                .map(Instant::ofEpochSecond)
                .map(now -> memory.due(snapshot, now, snapshot::layout, () -> now).isPresent()))
        .containsExactly(false, true);
  }

  private Coordination failed(int times, String why) {
    return times == 0
        ? Coordination.START
        : failed(times - 1, why)
            .sent((ClusterDecision.Act) decide())
            .ended(new Outcome.Refused(why), Instant.EPOCH);
  }

  private static void assertRefused(ClusterDecision decision, String why) {
    assertThat(decision).isInstanceOf(ClusterDecision.Refuse.class);
    assertThat(decision.reason().why()).contains(why);
  }

  private ClusterDecision decide() {
    return ClusterReconciler.decide(snapshot());
  }

  private ClusterDecision decideWith(Coordination memory) {
    return ClusterReconciler.decide(snapshot().with(snapshot().layout().with(memory.failures())));
  }

  private ClusterSnapshot snapshot() {
    Catalog catalog =
        new Catalog.Known(
            "id",
            List.of(configServer),
            new MongoVersion(8, 0),
            shards,
            new Balancer(true, false, Optional.empty()),
            Set.of(),
            List.of(),
            homes);
    return ClusterSnapshot.read(
        ClusterLayout.of("shop", parts), () -> catalog, (_, _) -> candidate);
  }

  private void labelNewSet() {
    parts.add(part(ClusterRole.SHARD, "new", Map.of()));
  }

  private void shard(String name, Map<String, String> orders, boolean draining, long bytes) {
    parts.add(part(ClusterRole.SHARD, name, orders));
    shards.add(
        new Shard(
            name,
            name,
            List.of(host(name)),
            draining,
            Set.of(),
            0,
            OptionalLong.of(bytes),
            NameList.EMPTY,
            NameList.EMPTY,
            Optional.of(
                new Shard.Remaining(
                    NameList.of(List.of("shop.orders")), 0, NameList.EMPTY, false))));
  }

  private static Candidate whole(String setName, List<String> withoutRole) {
    return new Candidate.New(
        new Mongod.InSet(
            0,
            MemberState.PRIMARY,
            true,
            1,
            ReplicaSetConfig.initial(setName, List.of(Member.voter(0, host("new")))),
            true,
            List.of(PeerView.of(0, MemberState.PRIMARY, true, OpTime.NONE)),
            Duration.ofSeconds(2),
            false),
        true,
        withoutRole);
  }

  private static ClusterPart part(ClusterRole role, String name, Map<String, String> orders) {
    return new ClusterPart(
        role,
        new StatefulSetView.Known("test", name, 1, 0, false, true, AnnotationSpec.NONE),
        name,
        "",
        ClusterRequests.of(orders),
        List.of(host(name)),
        List.of(
            new Pod(
                name + "-0",
                0,
                name,
                host(name),
                Optional.empty(),
                true,
                Optional.empty(),
                Optional.empty())));
  }

  private static HostPort host(String name) {
    return HostPort.parse("%s-0.%s.test.svc.cluster.local".formatted(name, name));
  }
}
