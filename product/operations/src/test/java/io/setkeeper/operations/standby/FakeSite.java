package io.setkeeper.operations.standby;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.join.StandbyPromotion;
import io.setkeeper.core.reconcile.Reconciler;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.mongodb.ConnectedClient;
import io.setkeeper.operations.migrate.MigrateClient;
import io.setkeeper.status.SetStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** A standby of two pods, and an active site of two members. A test acts as their sidecars. */
final class FakeSite implements MigrateClient {
  final FakeSet set;
  final ObjectNode annotations;
  final ObjectNode pod = Meta.create("v1", "Pod", "shop", "db-0");
  final List<ConnectedClient> directClients = new ArrayList<>();
  final Set<Integer> stopped = new HashSet<>();
  final long[] applied = {1000, 1000, 1000, 1000};
  ReplicaSetConfig config =
      new ReplicaSetConfig(
          "rs0",
          new ConfigVersion(1, 7),
          IntStream.range(0, 4)
              .mapToObj(id -> Member.voter(id, host(id)))
              .map(it ->
                  isOwn(it)
                      ? SiteRole.STANDBY.assign(it.with(0, 0).withHidden(true))
                      : SiteRole.ACTIVE.assign(it))
              .toList(),
          Optional.of("65aa"));
  PersistedState.Initiated record = new PersistedState.Initiated("1", "65aa", 3);
  UsersView users = UsersView.NONE;
  Optional<String> rejectedPassword = Optional.empty();
  int primary = 2;
  boolean isConverged = true;

  /** The time since the other site's last heartbeat. */
  Duration silence = Duration.ZERO;

  private final ProcedureFixture fixture;

  FakeSite(ProcedureFixture fixture) {
    this.fixture = fixture;
    set = new FakeSet(fixture, "db", 2);
    annotations = set.annotations();
    record = inPhase(Join.Phase.FOLLOW);
  }

  static HostPort host(int id) {
    return HostPort.parse("db-%d.%s:27017".formatted(id % 2, id < 2 ? "dr" : "prod"));
  }

  static boolean isOwn(Member member) {
    return member.id() < 2;
  }

  PersistedState.Initiated inPhase(Join.Phase phase) {
    return record.with(
        new Join(phase, List.of(host(2)), List.of(), Set.of(0, 1)).withStandby(true));
  }

  Map<String, String> requests() {
    return Fields.strings(fixture.objects().read(ProcedureFixture.SET), "metadata", "annotations");
  }

  void reconfig(UnaryOperator<Member> change) {
    config = config.changeAll(change).withVersion(config.version().version() + 1);
  }

  void announce() {
    record = inPhase(Join.Phase.ANNOUNCE);
    reconfig(it -> it.withHidden(false));
  }

  void assign(SiteRole own, SiteRole other) {
    reconfig(it -> (isOwn(it) ? own : other).assign(it));
  }

  void takeOver() {
    assign(SiteRole.ACTIVE, SiteRole.STANDBY);
    reconfig(it -> isOwn(it) ? it.withHidden(false).with(1, 1) : it.with(0, 0));
    primary = 0;
    record = record.withJoin(Optional.empty());
  }

  void loseOtherSite() {
    silence = Duration.ofMinutes(5);
  }

  void promote() {
    config = config.without(it -> !isOwn(it) || stopped.contains(it.id()));
    reconfig(it -> StandbyPromotion.withPromotedAt(it, new OpTime(1, applied[0], 1)));
    takeOver();
  }

  /** Makes the changes that the primary's sidecar has left. */
  void settle() {
    while (Reconciler.decide(read().snapshot(), Policy.of("rs0"), Instant.EPOCH)
        instanceof Decision.Act act) {
      if (act.action() instanceof Action.WriteRecord write) {
        record = (PersistedState.Initiated) write.to();
      } else {
        config = ((Action.Reconfig) act.action()).to();
      }
    }
  }

  @Override
  public ObservedSet read() {
    List<PeerView> peers = config.members().stream().map(this::peer).toList();
    Map<String, Mongod> answers = new HashMap<>();
    peers.stream()
        .filter(it -> it.id() < 2 && it.healthy())
        .forEach(it ->
            answers.put(
                "db-" + it.id(),
                FakeSet.mongod(it.id(), it.state(), config.members(), peers).withConfig(config)));
    Snapshot snapshot =
        FakeSet.NO_MEMBERS
            .withStatefulSet(
                new StatefulSetView.Known("shop", "db", 2, 0, false, true, AnnotationSpec.NONE))
            .withPods(
                Stream.of(0, 1)
                    .map(id ->
                        FakeSet.pod(id, "uid-" + id, host(id)).withRunning(!stopped.contains(id)))
                    .toList())
            .withRecord(record)
            .withUsers(users)
            .withMongods(answers);
    return new ObservedSet(
        fixture.objects().read(ProcedureFixture.SET),
        "mongo",
        snapshot,
        SetStatus.unknown("rs0").withWhole(isConverged),
        List.of(pod));
  }

  private PeerView peer(Member member) {
    int id = member.id();
    Duration silent = isOwn(member) ? Duration.ZERO : silence;
    boolean isUp = silent.toSeconds() < 12 && !stopped.contains(id);
    MemberState state = id == primary ? MemberState.PRIMARY : MemberState.SECONDARY;
    return new PeerView(
        id, isUp ? state : MemberState.DOWN, isUp, new OpTime(1, applied[id], 1), silent, silent);
  }

  @Override
  public List<ConnectedClient> clients(ObservedSet seen, Member member) {
    return member.id() == primary ? directClients : List.of();
  }

  @Override
  public Optional<Duration> oplogWindow(ObservedSet seen) {
    return Optional.of(Duration.ofHours(2));
  }

  @Override
  public Optional<String> rejectedPassword(ObservedSet seen) {
    return rejectedPassword;
  }
}
