package io.setkeeper.authoring.join;

import io.setkeeper.authoring.create.JoinPurpose;
import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.vitals.OplogSpec;
import io.setkeeper.engine.certificate.CertificateSource;
import io.setkeeper.remote.CommandException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The checks and settings of a joining set that depend on its {@link JoinPurpose}. Pure. A
 * parameter {@code cluster} has the options that name a Kubernetes cluster, with a space before
 * each: the source's in a check, and the new set's in a note.
 */
sealed interface JoinSetup permits MigrationSetup, StandbySetup {
  static JoinSetup of(JoinRequest request, JoinSource source, NewSet set) {
    return switch (request.purpose()) {
      case MIGRATION -> new MigrationSetup(request, source, set);
      case STANDBY -> new StandbySetup(request, source, set);
    };
  }

  static CommandException refusalOfShards(JoinRequest request) {
    return switch (request.purpose()) {
      case MIGRATION ->
          new CommandException(
              "--join can't be combined with --shards",
              "Migrate the replica set first, and then run setkeeper shard");
      case STANDBY -> new CommandException(StandbyChecks.SHARDED, false);
    };
  }

  /** The obstacle beside which all others would mislead. */
  Optional<Diagnostic> exclusion(String cluster);

  /** The obstacles of the sidecars of a source that Setkeeper manages. */
  List<Diagnostic> sidecarObstacles(SetkeeperSource managed, String cluster);

  /** The obstacles of the members' names, and of the network between them. */
  List<Diagnostic> networkObstacles(ReplicaSetConfig config, String cluster);

  /** The obstacle of a source that is in no replica set. */
  Diagnostic withoutConfig(StandaloneRestart restart, String cluster);

  String remedyForUnreachable(HostPort member, String cluster);

  /** The beginning of the remedy for a default write concern that is only implicit. */
  String remedyForWriteConcern();

  /** The image of mongod, unless the user chooses one. */
  String image(String version);

  /** The annotations beside the seeds and the replica set's ID. */
  Map<String, String> annotations();

  /** The NetworkPolicies for the source's pods. */
  List<ObjectNode> policies(JoinNetwork network);

  /** The oplog settings that the source declares, if the new members are to have them too. */
  OplogSpec declaredOplog();

  Optional<String> oplogNote();

  /** Whether the new sidecars may add the application's user to the source. */
  boolean mayAddUser();

  /** The workload in whose namespace clients of the new members are expected. */
  Optional<SourceWorkload> clientWorkload();

  /**
   * What the user should know about the set that was fitted to the source.
   *
   * @param image the image of its mongod
   */
  List<String> notes(
      String image,
      CertificateSource certificates,
      Map<Principal.Kind, List<ObjectNode>> declarations,
      boolean declaresUser,
      String cluster);
}
