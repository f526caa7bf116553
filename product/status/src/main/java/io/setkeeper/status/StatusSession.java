package io.setkeeper.status;

import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The readings of one {@code status} command, each from the cheapest source that is good enough.
 * Used by one thread.
 *
 * <p>A query of the mongods takes five or more port-forwards for each member, with TLS and
 * authentication. The sidecars have those connections already, so they are asked first. Their
 * answers are used only if nothing needs a diagnosis.
 */
public final class StatusSession implements AutoCloseable {
  /** Where the members' state comes from. */
  public enum Source {
    /** Queries of the mongods. */
    MONGODS,
    /** Reports that the sidecars have made for this reading. */
    SIDECARS,
    /** The reports on the pods, which follow a change within seconds. */
    ANNOTATIONS;

    /** The lines below the text of a status. */
    public List<String> notes() {
      return this == ANNOTATIONS
          ? List.of(
              "Note: you may not query the mongods, so this is what their sidecars last reported. Objects that you may not read were not checked.")
          : List.of();
    }

    /** Names any source but the mongods in the JSON of a status, and returns that. */
    public ObjectNode addTo(ObjectNode json) {
      return this == MONGODS ? json : json.put("source", name().toLowerCase(Locale.ROOT));
    }
  }

  /** A status, and the reader that has just read it. */
  public record Reading(DeploymentStatus status, DeploymentReader reader, Source source) {
    private static Reading of(DeploymentReader reader, Source source) {
      return new Reading(reader.diagnose(), reader, source);
    }
  }

  private final MongoDeployment deployment;
  private final MongodAccess given;
  private final InstantSource clock = InstantSource.system();
  private Optional<DeploymentReader> mongods = Optional.empty();
  private boolean isViewer;
  private boolean mayAskSidecars;

  /**
   * @param direct whether to query the mongods in any case
   * @param watches whether many readings follow, for which open connections are cheaper
   */
  public StatusSession(MongoDeployment deployment, boolean direct, boolean watches) {
    this.deployment = deployment;
    boolean isLocal = deployment.runtime().isLocal();
    this.given = isLocal ? MongodAccess.OPEN : Access.of(deployment.environment());
    // A user who sets credentials or a CA expects them to be used.
    this.mayAskSidecars =
        !watches
            && given.equals(MongodAccess.OPEN)
            && deployment instanceof MongoDeployment.ReplicaSet;
    if (direct || isLocal) {
      mongods = Optional.of(DeploymentReader.open(deployment));
    }
  }

  /** Reads the present state. */
  public Reading read() {
    if (mongods.isEmpty()) {
      Kube kube = deployment.kube().caching();
      Optional<Reading> reported = fromSidecars(kube).or(() -> fromAnnotations(kube));
      if (reported.isPresent()) {
        return reported.get();
      }
      mongods = Optional.of(DeploymentReader.open(deployment));
    }
    return Reading.of(mongods.orElseThrow(), Source.MONGODS);
  }

  private Optional<Reading> fromSidecars(Kube kube) {
    if (!mayAskSidecars) {
      return Optional.empty();
    }
    mayAskSidecars = false;
    return reports(kube, deployment.servers())
        .requested()
        .filter(it -> isCoveredByReports(it.snapshot()))
        .map(it -> Reading.of(it, Source.SIDECARS))
        .filter(it -> needsNoDiagnosis(it.status()));
  }

  /** A migration and external access are checked with further commands. */
  private static boolean isCoveredByReports(Snapshot snapshot) {
    return snapshot.join().isEmpty()
        && snapshot.record() instanceof PersistedState.Initiated
        && snapshot.mongods().values().stream()
            .allMatch(it -> it instanceof Mongod.InSet in && in.config().horizons().isEmpty());
  }

  /** Whether a query of the mongods would add nothing to a status from reports. */
  public static boolean needsNoDiagnosis(DeploymentStatus status) {
    return status.healthy()
        && status.problems().isEmpty()
        && status.users().stream().noneMatch(it -> it.state() == UserStatus.State.PENDING);
  }

  private Optional<Reading> fromAnnotations(Kube kube) {
    isViewer =
        isViewer
            || deployment.replicaSets().stream()
                .limit(1)
                .anyMatch(it -> reports(kube, it).areOnlySource(given));
    if (!isViewer) {
      return Optional.empty();
    }
    DeploymentReader reader =
        deployment.select(
            set -> reports(kube, set).published(),
            cluster -> ClusterStatusReader.ofReports(kube, deployment.runtime(), cluster, clock));
    return Optional.of(Reading.of(reader, Source.ANNOTATIONS));
  }

  private SetReports reports(Kube kube, MongoSet set) {
    return new SetReports(kube, deployment.runtime(), set, clock);
  }

  @Override
  public void close() {
    mongods.ifPresent(DeploymentReader::close);
  }
}
