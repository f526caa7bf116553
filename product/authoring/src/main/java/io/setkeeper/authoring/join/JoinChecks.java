package io.setkeeper.authoring.join;

import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.state.ExternalAccess;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Plural;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.vitals.OplogSpec;
import io.setkeeper.engine.certificate.CertificateSource;
import io.setkeeper.engine.certificate.SetNames;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.RoutableNames;
import io.setkeeper.manifests.template.ImageVersion;
import io.setkeeper.mongodb.StoredData;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.survey.ServerSurvey;
import io.setkeeper.mongodb.survey.ServerSurvey.Replication;
import io.setkeeper.mongodb.survey.StartupOptions;
import io.setkeeper.mongodb.survey.SurveyProbe.Role;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.MemberCertificate;
import io.setkeeper.remote.ShellWord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds everything that keeps a new StatefulSet from joining a source. Pure. */
final class JoinChecks {
  static final Diagnostic UNKNOWN_CA =
      JoinCode.TLS.error(
          "It uses TLS, and no known CA has signed its certificate",
          "Name its CA file with --join-ca-from FILE. Repeat the option for the CA's key, to let Setkeeper issue the new members' certificate.");

  private static final String GIVE_KEY =
      "Name the members' key file: --join-key-from FILE, env:VARIABLE or secret/NAME/KEY.";
  private static final int MOST_MEMBERS = 50;

  private final JoinRequest request;
  private final JoinSource source;
  private final NewSet set;
  private final String cluster;
  private final JoinSetup setup;
  private final List<Diagnostic> found = new ArrayList<>();

  private JoinChecks(JoinRequest request, JoinSource source, NewSet set, String cluster) {
    this.request = request;
    this.source = source;
    this.set = set;
    this.cluster = cluster;
    this.setup = JoinSetup.of(request, source, set);
  }

  /**
   * All obstacles. If they are only risks, the source is a readable replica set.
   *
   * @param cluster the options that name the Kubernetes cluster, with a space before each
   */
  static List<Diagnostic> obstacles(
      JoinRequest request, JoinSource source, NewSet set, String cluster, Instant now) {
    JoinChecks checks = new JoinChecks(request, source, set, cluster);
    Optional<Diagnostic> exclusion = checks.setup.exclusion(cluster);
    if (exclusion.isPresent()) {
      return List.of(exclusion.get());
    }
    checks.found.addAll(source.obstacles());
    source.workload().ifPresent(checks::workload);
    source.server().ifPresent(it -> checks.server(it, now));
    return checks.found.contains(SourceKinds.SHARDED)
        ? List.of(SourceKinds.SHARDED)
        : List.copyOf(checks.found);
  }

  /** The obstacle of a mongod that accepts none of the credentials. */
  static Diagnostic noAccess(Role role, boolean hasKey, Optional<Credentials> user) {
    return JoinCode.AUTHENTICATION.error(
        "It requires authentication"
            + (hasKey ? ", and rejects the key" : "")
            + user.map(it -> ", and rejects the password of " + it).orElse(""),
        role == Role.STANDALONE
            ? "Name a user with the role root: --join-user USER. Type its password, or add --join-password-from FILE, env:VARIABLE or secret/NAME/KEY."
            : GIVE_KEY
                + " Members that use X.509 must first change to clusterAuthMode sendKeyFile.");
  }

  private void workload(SourceWorkload workload) {
    if (SourceKinds.ofWorkload(workload).isEmpty()) {
      found.addAll(SourceKinds.automation(workload, cluster));
      SetkeeperSource.of(workload)
          .ifPresent(it -> {
            found.addAll(setup.sidecarObstacles(it, cluster));
            found.addAll(it.obstacles(set));
          });
    }
    if (request.context().isPresent() || !workload.address().namespace().equals(set.namespace())) {
      return;
    }
    if (workload.address().name().equals(set.name())
        || Fields.matches(set.podLabels(), workload.podLabels())) {
      found.add(
          JoinCode.NAME_CONFLICT.error(
              "Its pods have the name or the labels that the new pods would get",
              "Choose another name: setkeeper create %s-db --database %s"
                  .formatted(set.name(), ShellWord.of(set.user().database()))));
      return;
    }
    workload.services(set.podLabels()).stream()
        .filter(workload.services(workload.podLabels())::contains)
        .forEach(it ->
            found.add(
                JoinCode.NAME_CONFLICT.error(
                    "Its Service %s would also send clients to the new pods"
                        .formatted(Json.name(it)),
                    "Narrow the selector of that Service, or choose another namespace with -n.")));
  }

  private void server(JoinSource.Server server, Instant now) {
    ServerSurvey survey = server.survey();
    if (survey.options().isSharded()) {
      found.add(SourceKinds.SHARDED);
      return;
    }
    version(survey);
    tls(server, now);
    if (survey.options().encryptsData()) {
      found.add(
          JoinCode.ENCRYPTION.warning(
              "It encrypts its data files, and the new members will not",
              "Use a --storage-class that encrypts the volumes."));
    }
    StandaloneRestart restart =
        new StandaloneRestart(server, source.workload(), set.domain(), cluster);
    switch (server.role()) {
      case STANDALONE -> found.add(restart.obstacle());
      case NO_CONFIG -> found.add(setup.withoutConfig(restart, cluster));
      case NO_DATA, ROUTER ->
          found.add(
              JoinCode.UNAVAILABLE.error(
                  "It is neither a primary nor a secondary",
                  "Name a member that has the data, or wait until it has synced."));
      case PRIMARY, SECONDARY -> {
        Replication replication = survey.replication().orElseThrow();
        authentication(server);
        health(replication);
        writeConcerns(replication);
        config(replication.config());
        found.addAll(setup.networkObstacles(replication.config(), cluster));
        capacity(survey, replication);
        if (source.workload().isEmpty()) {
          SourceKinds.automation(survey.users()).ifPresent(found::add);
          if (survey.users().contains("setkeeper@admin") && !replication.self().isLoopback()) {
            found.add(
                JoinCode.AUTOMATION.warning(
                    "It has the user setkeeper, so its own sidecars may undo the migration",
                    "Name its StatefulSet instead: --join NAMESPACE/statefulset/NAME, with --join-context for another Kubernetes cluster."));
          }
        }
      }
    }
  }

  private void version(ServerSurvey survey) {
    Optional<MongoVersion> version =
        MongoVersion.parse(survey.version()).filter(it -> it.isSince(5, 0));
    Optional<MongoVersion> chosen =
        ImageVersion.inTag(set.members().image()).filter(_ -> request.hasImage());
    if (version.isEmpty()) {
      found.add(
          JoinCode.VERSION.error(
              "It runs MongoDB %s, and joining needs 5.0 or later".formatted(survey.version()),
              "Upgrade it first, one major version at a time."));
    } else if (chosen.isPresent() && !chosen.equals(version)) {
      found.add(
          JoinCode.VERSION.error(
              "It runs MongoDB %s, but --mongodb-image has %s"
                  .formatted(version.get(), chosen.get()),
              request.purpose().remedy("Use the same version", "run setkeeper upgrade")));
    }
  }

  private void authentication(JoinSource.Server server) {
    StartupOptions options = server.survey().options();
    if (options.sendsX509()) {
      found.add(
          JoinCode.AUTHENTICATION.error(
              "Its members authenticate with X.509, and the new members use a key file",
              "Give them a key file in two rolling restarts: first with clusterAuthMode sendX509, then with sendKeyFile."));
    } else if (options.authMode() != AuthMode.OFF && server.keys().isEmpty()) {
      found.add(
          JoinCode.AUTHENTICATION.error(
              request.key().isPresent()
                  ? "It rejects the key of --join-key-from"
                  : "The new members need its key file, which was not found",
              GIVE_KEY + options.keyFile().map(" mongod reads it from %s."::formatted).orElse("")));
    }
  }

  private void tls(JoinSource.Server server, Instant now) {
    boolean usesCertManager = !(set.certificates() instanceof CertificateSource.OwnCa);
    if (server.survey().options().tlsMode() == TlsMode.DISABLED) {
      if (usesCertManager || source.certificate().isPresent()) {
        found.add(
            JoinCode.TLS.error(
                "It has no TLS, so the new members can't use it yet",
                request
                    .purpose()
                    .remedy("Omit the option for the certificate", "run setkeeper tls on")));
      }
      return;
    }
    if (server.tls().isEmpty()) {
      found.add(UNKNOWN_CA);
      return;
    }
    SourceTls tls = server.tls().get();
    server
        .survey()
        .replication()
        .map(it -> it.self().host())
        .filter(it ->
            server.survey().options().tlsMode().connectsWithTls()
                && !SourceTls.covers(tls.served(), it))
        .ifPresent(it ->
            found.add(
                JoinCode.TLS.error(
                    "The certificate of its member %s lacks that name, so the new members would reject it"
                        .formatted(it),
                    "Give each member a certificate with its name in the config.")));
    if (set.certificates() instanceof CertificateSource.ManagedCa) {
      found.add(
          JoinCode.TLS.error(
              "It would not trust the new CA of --cert-manager",
              "Omit that option, or name the issuer of its own CA with --issuer or --cluster-issuer."));
    } else if (source.certificate().isPresent()) {
      certificateFaults(source.certificate().get(), tls, now)
          .ifPresent(it ->
              found.add(
                  JoinCode.TLS.error(
                      "The new members can't use --join-certificate-from: " + it,
                      "Use a certificate from its CA, with an unencrypted key, for server and client authentication, and for: "
                          + String.join(", ", certificateNames()))));
    } else if (!usesCertManager && tls.authority().isEmpty()) {
      found.add(
          JoinCode.TLS.error(
              "The new members need a certificate from its CA, whose key was not found",
              "Add the CA's unencrypted key with --join-ca-from, or name cert-manager's --issuer or --cluster-issuer.\n"
                  + "Or use --join-certificate-from with a certificate and its key for: "
                  + String.join(", ", certificateNames())));
    }
  }

  private List<String> certificateNames() {
    return Stream.concat(
            Stream.of(SetNames.wildcard(set.name(), set.namespace(), set.domain())),
            set.names().outside().stream())
        .toList();
  }

  private Optional<String> certificateFaults(
      CertificateText certificate, SourceTls tls, Instant now) {
    try {
      certificate.checkKey();
    } catch (IllegalArgumentException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
    return Stream.concat(
            MemberCertificate.faults(certificate, tls.trusted(), List.of(), now).stream(),
            certificateNames().stream()
                .filter(it -> !SourceTls.covers(certificate, it))
                .map("the certificate lacks the name "::concat))
        .reduce((first, second) -> first + "; " + second);
  }

  private void health(Replication replication) {
    if (replication.peers().stream().noneMatch(it -> it.state() == MemberState.PRIMARY)) {
      found.add(
          JoinCode.UNAVAILABLE.error(
              "It has no primary",
              "Start a majority of its members. rs.status() shows which are missing."));
    }
    replication.peers().stream()
        .filter(it -> !it.healthy())
        .flatMap(it -> replication.config().member(it.id()).stream())
        .forEach(it ->
            found.add(
                JoinCode.UNAVAILABLE.warning(
                    "Its member %s is unreachable".formatted(it.host()),
                    setup.remedyForUnreachable(it.host(), cluster))));
    replication
        .targetFeatures()
        .ifPresent(it ->
            found.add(
                JoinCode.UNFINISHED_OPERATION.error(
                    "A change of its featureCompatibilityVersion to %s is unfinished".formatted(it),
                    "Run setFeatureCompatibilityVersion again on the primary.")));
  }

  private void writeConcerns(Replication replication) {
    if (replication.defaultsToOne()) {
      found.add(
          JoinCode.WRITE_CONCERN.error(
              "Because of its arbiter, its implicit default write concern is 1, and mongod refuses votes that would change it",
              setup.remedyForWriteConcern()
                  + ":\n  db.adminCommand({setDefaultRWConcern: 1, defaultWriteConcern: {w: 1}})"));
    }
    if (replication.defaultAcknowledgments() > set.members().replicas()) {
      found.add(
          JoinCode.WRITE_CONCERN.error(
              "Its default write concern needs %d members, so writes would fail once only the new ones remain"
                  .formatted(replication.defaultAcknowledgments()),
              "Use --replicas %d, or run on the primary:\n  db.adminCommand({setDefaultRWConcern: 1, defaultWriteConcern: {w: \"majority\"}})"
                  .formatted(replication.defaultAcknowledgments())));
    }
    if (!replication.writeModes().isEmpty()) {
      found.add(
          JoinCode.WRITE_CONCERN.warning(
              "Its custom write concerns (%s) need member tags, so mongod refuses to remove the old members until the new ones have them"
                  .formatted(String.join(", ", replication.writeModes())),
              "Remove settings.getLastErrorModes, or check before %s that the tags in setkeeper.io/member-N satisfy them. Tags of locations are not copied: docs/deploy/migrate.md#what-is-carried-over"
                  .formatted(request.purpose().lastStep())));
    }
  }

  private void config(ReplicaSetConfig config) {
    if (config.members().size() + set.members().replicas() > MOST_MEMBERS) {
      found.add(
          JoinCode.MEMBER_LIMIT.error(
              "With the new members, it would have more than %d".formatted(MOST_MEMBERS),
              request.purpose().remedy("Use fewer --replicas", "scale up")));
    }
    if (!config.horizons().isEmpty()) {
      found.add(
          JoinCode.HORIZONS.error(
              "Its members have horizons, and mongod refuses members without the same ones",
              source.workload().flatMap(SetkeeperSource::of).isPresent()
                  ? "Replace them with routable names, which external clients can use too: "
                      + RoutableNames.DOCS
                  : "Remove them, which disconnects the clients that use them: cfg = rs.conf(); cfg.members.forEach(m => delete m.horizons); rs.reconfig(cfg)"));
    }
    if (set.options().network().external().flatMap(ExternalAccess::pattern).isPresent()) {
      found.add(
          JoinCode.HORIZONS.error(
              "--external needs horizons on all members, including the old ones",
              request.purpose().remedy("Omit it", "run setkeeper modernize --external")));
    }
  }

  private void capacity(ServerSurvey survey, Replication replication) {
    StoredData data = new StoredData(survey.dataBytes(), Duration.ZERO);
    Duration syncTime = data.initialSyncTime();
    if (request.hasStorage() && !data.fitsInto(set.members().storage().bytes())) {
      found.add(
          JoinCode.STORAGE.warning(
              "It has %s of data, which is too much for --storage %s"
                  .formatted(Quantity.of(survey.dataBytes()), set.members().storage()),
              "Use a larger size, or omit the option."));
    }
    replication
        .oplog()
        .filter(it ->
            it.bytesFor(syncTime) > it.maxBytes() && it.minRetention().compareTo(syncTime) < 0)
        .ifPresent(it ->
            found.add(
                JoinCode.OPLOG.warning(
                    "Its oplog is too short: it holds %s, and about %s would be written during an initial sync of %s"
                        .formatted(
                            Quantity.of(it.maxBytes()),
                            Quantity.of(it.bytesFor(syncTime)),
                            Plural.of(Math.ceilDiv(syncTime.toSeconds(), 60), "minute")),
                    "Run on each member, if its disk has the space: db.adminCommand({replSetResizeOplog: 1, size: %d})"
                        .formatted(
                            Math.max(
                                OplogSpec.MIN_MEBIBYTES,
                                it.bytesFor(syncTime.multipliedBy(3)) >> 20)))));
  }
}
