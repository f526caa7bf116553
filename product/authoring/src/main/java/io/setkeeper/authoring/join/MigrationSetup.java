package io.setkeeper.authoring.join;

import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.vitals.OplogSpec;
import io.setkeeper.engine.certificate.CertificateSource;
import io.setkeeper.manifests.model.OplogAnnotations;
import io.setkeeper.manifests.model.RoutableNames;
import io.setkeeper.manifests.template.KnownImages;
import io.setkeeper.mongodb.survey.ServerSurvey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** The setup of a StatefulSet whose members replace those of the source. */
record MigrationSetup(JoinRequest request, JoinSource source, NewSet set) implements JoinSetup {
  @Override
  public Optional<Diagnostic> exclusion(String cluster) {
    Optional<StandbyChecks> checks = StandbyChecks.of(source, cluster);
    if (source.replication().filter(it -> SiteRole.isUsedIn(it.config())).isEmpty()
        && checks.filter(StandbyChecks::dependsOnOtherSite).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        JoinCode.STANDBY.error(
            "Its replica set has a standby, so it can't be migrated",
            "To move it, switch to a standby instead. Or remove the standby first:\n  "
                + checks
                    .map(it -> it.command("standby remove"))
                    .orElse("setkeeper standby remove")));
  }

  @Override
  public List<Diagnostic> sidecarObstacles(SetkeeperSource managed, String cluster) {
    List<Diagnostic> found = new ArrayList<>();
    managed.unfinishedOperation("Finish that before you pause it.", cluster).ifPresent(found::add);
    if (!managed.isPaused()) {
      found.add(
          JoinCode.AUTOMATION.error(
              "Its own sidecars manage the config, and would undo the migration",
              "Pause them last, and leave them paused. Elections and backups continue, but avoid restarting its pods:\n  kubectl annotate %s %s=true --overwrite%s"
                  .formatted(
                      managed.workload().address().arguments(), Annotations.PAUSED, cluster)));
    }
    return found;
  }

  @Override
  public List<Diagnostic> networkObstacles(ReplicaSetConfig config, String cluster) {
    return NameChecks.obstacles(
        request,
        source,
        set,
        config,
        () -> "Give them routable names first. For a Setkeeper set, see " + RoutableNames.DOCS);
  }

  @Override
  public Diagnostic withoutConfig(StandaloneRestart restart, String cluster) {
    return JoinCode.STANDALONE.error(
        "It runs with --replSet, but is in no replica set",
        "Name a current member. If it was a standalone until now, initiate it:\n  "
            + restart.initiation());
  }

  @Override
  public String remedyForUnreachable(HostPort member, String cluster) {
    return "Start it, or run on the primary: rs.remove(%s)"
        .formatted(StringNode.valueOf(member.toString()));
  }

  @Override
  public String remedyForWriteConcern() {
    return "Set the default explicitly on the primary. After the migration, raise it to \"majority\"";
  }

  /** The source's image may need its own scripts, which the new pods don't run. */
  @Override
  public String image(String version) {
    return KnownImages.OFFICIAL + ":" + version;
  }

  @Override
  public Map<String, String> annotations() {
    return source
        .inSameCluster(request)
        .map(it -> Map.of(Annotations.JOIN_SOURCE, it.address().toString()))
        .orElse(Map.of());
  }

  @Override
  public List<ObjectNode> policies(JoinNetwork network) {
    return network.sourcePolicies();
  }

  @Override
  public OplogSpec declaredOplog() {
    return OplogAnnotations.NONE.spec();
  }

  @Override
  public Optional<String> oplogNote() {
    return Optional.of(
        "A new member's oplog begins at its initial sync. Before you migrate, change stream consumers need a later resume token.");
  }

  @Override
  public boolean mayAddUser() {
    return true;
  }

  @Override
  public Optional<SourceWorkload> clientWorkload() {
    return source.workload();
  }

  @Override
  public List<String> notes(
      String image,
      CertificateSource certificates,
      Map<Principal.Kind, List<ObjectNode>> declarations,
      boolean declaresUser,
      String cluster) {
    List<String> notes = securityNotes(certificates, declarations, declaresUser);

    source
        .workload()
        .flatMap(SetkeeperSource::of)
        .ifPresent(it -> notes.addAll(it.notes(request.context().isPresent())));
    return notes;
  }

  private List<String> securityNotes(
      CertificateSource certificates,
      Map<Principal.Kind, List<ObjectNode>> declarations,
      boolean declaresUser) {
    JoinSource.Server server = source.server().orElseThrow();
    ServerSurvey survey = server.survey();
    List<String> notes = new ArrayList<>();
    if (server.keys().isEmpty()) {
      notes.add(
          "Like the source, the new members have no authentication. After the migration, run setkeeper auth on.");
    } else if (declarations.containsKey(Principal.Kind.USER)) {
      notes.add(
          "The source's declared users keep their passwords, and get new connection Secrets.");
    } else if (source.hasUser(set.user())) {
      notes.add(
          "The source already has the user %s, which keeps its password."
              .formatted(set.user().name()));
    } else if (declaresUser) {
      notes.add(
          "All users keep their passwords. The sidecars add %s, with the connection Secret %s."
                  .formatted(set.user().name(), set.connectionSecret())
              + (survey.databases().contains(set.user().database())
                  ? ""
                  : " Its database %s does not exist yet: see --database."
                      .formatted(set.user().database())));
    }
    if (survey.options().tlsMode() == TlsMode.DISABLED) {
      notes.add(
          "Like the source, the new members have no TLS. After the migration, run setkeeper tls on.");
    } else if (certificates instanceof CertificateSource.ExistingCa) {
      notes.add(
          "The Secret %s has a copy of the source's CA with its private key, for renewals."
              .formatted(set.names().caSecret()));
    } else if (certificates instanceof CertificateSource.Issuer(String kind, String name)) {
      notes.add("The %s %s must sign with the source's CA.".formatted(kind, name));
    }
    if (survey.options().requiresClientCertificates()) {
      notes.add(
          "Like the source, the new members require a certificate from each client that uses TLS.");
    }
    return notes;
  }
}
