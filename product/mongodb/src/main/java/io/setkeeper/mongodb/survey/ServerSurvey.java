package io.setkeeper.mongodb.survey;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.vitals.OplogWindow;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What new members need to know about a mongod and its replica set.
 *
 * @param version such as 8.0.23
 * @param dataBytes the size of its databases on disk, without the oplog
 * @param users as {@code NAME@DATABASE}
 * @param replication empty unless it is a primary or a secondary
 */
public record ServerSurvey(
    String version,
    StartupOptions options,
    long dataBytes,
    Set<String> databases,
    Set<String> users,
    Optional<Replication> replication) {
  /**
   * The replica set, as this member sees it.
   *
   * @param self this member's name in the config
   * @param defaultsToOne whether arbiters have lowered the implicit default write concern to 1
   * @param defaultAcknowledgments the default write concern's {@code w}; 0 unless it is a number
   * @param writeModes the names of the config's custom write concerns
   * @param targetFeatures the target of an unfinished change of the featureCompatibilityVersion
   */
  public record Replication(
      ReplicaSetConfig config,
      HostPort self,
      List<PeerView> peers,
      Optional<OplogWindow> oplog,
      boolean defaultsToOne,
      long defaultAcknowledgments,
      List<String> writeModes,
      Optional<String> targetFeatures) {}

  public ServerSurvey {
    databases = Set.copyOf(databases);
    users = Set.copyOf(users);
  }
}
