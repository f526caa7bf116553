package io.setkeeper.status;

import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.loop.DryRun;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.vitals.VitalSigns;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.remote.cluster.SetReader;
import io.setkeeper.status.diagnosis.Target;
import io.setkeeper.status.migration.SourceDryRun;
import io.setkeeper.status.problem.CredentialsProblem;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Where a {@link StatusReader} learns the members' state: from the mongods, or from their sidecars.
 */
sealed interface MemberSource extends Target.Transport, AutoCloseable
    permits MemberSource.Queried, ReportedMembers {
  /** The PVCs of the namespace. */
  List<JsonNode> pvcs();

  Snapshot snapshot();

  /** The decision that counts for the set, with the snapshot of the sidecar that takes it. */
  DryRun decide(Snapshot snapshot, List<PodInfo> pods, Instant now);

  Optional<String> version(Pod pod);

  VitalSigns vitalSigns(Pod pod, MemberState state);

  /** What keeps this source from knowing the members' state. */
  Stream<Diagnostic> problems();

  @Override
  void close();

  /** The mongods themselves. */
  record Queried(Kube kube, MongoSet set, SetReader reader) implements MemberSource {
    @Override
    public List<JsonNode> pvcs() {
      return kube.list(Kind.PERSISTENT_VOLUME_CLAIM, set.namespace());
    }

    @Override
    public Snapshot snapshot() {
      return reader.requireSnapshot();
    }

    @Override
    public DryRun decide(Snapshot snapshot, List<PodInfo> pods, Instant now) {
      return SourceDryRun.ofSet(snapshot, pods, Policy.of(set.setName()), now);
    }

    @Override
    public Optional<String> version(Pod pod) {
      return send(pod, Mongods::version);
    }

    @Override
    public VitalSigns vitalSigns(Pod pod, MemberState state) {
      return send(
              pod,
              (mongods, at) ->
                  Optional.of(VitalSigns.read(mongods.vitals(at), state))
                      .filter(it -> !it.equals(VitalSigns.UNKNOWN)))
          .orElse(VitalSigns.UNKNOWN);
    }

    @Override
    public Stream<Diagnostic> problems() {
      return reader.lacksCredentials() ? Stream.of(CredentialsProblem.of(set)) : Stream.empty();
    }

    @Override
    public <T> Optional<T> send(Pod pod, BiFunction<Mongods, HostPort, Optional<T>> request) {
      return reader.send(pod, request);
    }

    @Override
    public void close() {
      reader.close();
    }
  }
}
