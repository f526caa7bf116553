package io.setkeeper.operations.migrate;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Join.Phase;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.ConnectedClient;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.status.SetStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * One pod that has joined one source member. Its sidecar completes each requested phase at once.
 */
final class JoinedSet implements MigrateClient {
  static final Ref REF = Ref.to(Kind.STATEFUL_SET, "shop", "db");

  private static final HostPort OLD = HostPort.parse("old-0.old.legacy.svc.cluster.local:27017");
  private static final HostPort NEW = HostPort.parse("db-0.db.shop.svc.cluster.local:27017");

  final List<ConnectedClient> oldClients = new ArrayList<>();
  final List<ConnectedClient> newClients = new ArrayList<>();
  final ObjectNode pod = Meta.create("v1", "Pod", "shop", "db-0");
  boolean listsClients = true;
  Map<String, String> oldTags = Map.of();

  private final Kube kube;
  private Phase phase = Phase.FOLLOW;

  JoinedSet(Kube kube) {
    this.kube = kube;
    kube.create(
        REF,
        Json.parse(
            """
            {"apiVersion": "apps/v1", "kind": "StatefulSet",
             "metadata": {"name": "db", "namespace": "shop", "annotations": {"team": "a",
               "join.setkeeper.io/seeds": "old-0.old.legacy:27017",
               "join.setkeeper.io/source": "legacy/statefulset/old"}},
             "spec": {"template": {"metadata": {"labels": {"app": "db"}}}}}
            """));
  }

  /** Adds a backup container, which has taken one base backup. */
  void backups(Optional<RestoreTestResult> restoreTest) {
    kube.patch(
        REF,
        Json.parse(
            """
            {"spec": {"template": {"spec": {"containers": [
              {"name": "backup", "env": [{"name": "SETKEEPER_BACKUP_OF", "value": "shop/db"}]}]}}}}
            """));
    Json.with(pod, "metadata", "annotations")
        .put(
            Annotations.BACKUP_REPORT,
            new BackupReport(Instant.EPOCH, List.of(), Optional.of(Instant.EPOCH), restoreTest, "")
                .json());
  }

  Map<String, String> annotations() {
    return Fields.strings(kube.find(REF).orElseThrow(), "metadata", "annotations");
  }

  Phase phase() {
    return phase;
  }

  @Override
  public ObservedSet read() {
    ObjectNode object = kube.find(REF).orElseThrow();
    Optional<Phase> requested = Phase.parse(Meta.annotation(object, Annotations.JOIN_PHASE));
    phase = requested.map(it -> it == Phase.FINISH ? Phase.FINISHED : it).orElse(phase);
    AnnotationSpec annotations =
        AnnotationSpec.NONE.withJoin(
            new Join.Request(List.of(), Optional.empty(), requested, OptionalInt.empty()));
    Snapshot snapshot =
        FakeSet.NO_MEMBERS
            .withStatefulSet(
                new StatefulSetView.Known("shop", "db", 1, 0, false, true, annotations))
            .withPods(List.of(FakeSet.pod(0, "uid", NEW)))
            .withRecord(
                new PersistedState.Initiated("1", "65aa", 1)
                    .with(new Join(phase, List.of(OLD), List.of(), Set.of(0))))
            .withMongods(Map.of("db-0", mongod()));
    return new ObservedSet(object, "mongo", snapshot, SetStatus.unknown("rs0"), List.of(pod));
  }

  private Mongod mongod() {
    int votes = phase.takesOver() ? 1 : 0;
    List<Member> members =
        List.of(
            Member.voter(0, OLD).with(1 - votes, 1 - votes).withTags(oldTags),
            new Member(1, NEW, votes, votes, phase == Phase.FOLLOW, 0, false, false, Map.of()));
    List<PeerView> peers =
        members.stream()
            .map(it ->
                PeerView.of(
                    it.id(),
                    it.voting() ? MemberState.PRIMARY : MemberState.SECONDARY,
                    true,
                    new OpTime(1, 1000, 1)))
            .toList();
    return FakeSet.mongod(
        1,
        peers.getLast().state(),
        phase == Phase.FINISHED ? members.subList(1, 2) : members,
        peers);
  }

  @Override
  public List<ConnectedClient> clients(ObservedSet seen, Member member) throws IOException {
    if (!listsClients) {
      throw new IOException("timeout");
    }
    return member.host().equals(OLD) ? oldClients : newClients;
  }

  @Override
  public Optional<Duration> oplogWindow(ObservedSet seen) {
    return Optional.of(Duration.ofHours(2));
  }
}
