package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The test that each value changes the objects or is refused, for a new and a running set. */
class ValueEffectsIT {
  private static final String COMMON =
      "mongod.image=mongo:8.0 auth.secret=a tls.generate=true users.own.secret=u backup.secret=b"
          + " backup.restoreTestJob.enabled=true monitoring.metrics=true"
          + " external.pattern=m{ordinal}.example.org:27017";

  /** Each line has a change, and then the values that it needs besides the common ones. */
  private static final List<String> CHANGES =
      """
      secureDefaults=true secureDefaults=false
      nameOverride=x
      fullnameOverride=x
      replicas=5
      replicaSet=x
      join.seeds[0]=x tls.secret=t external.pattern=
      join.standby=true
      join.replicaSetId=0123456789abcdef01234567
      join.source=a/statefulset/x
      join.from[0].ipBlock.cidr=10.0.0.0/8
      labels.x=y
      sharding.shards=2 sharding.shards=1 tls.secret=t
      sharding.drain[0]=1 sharding.shards=2 tls.secret=t
      sharding.omit[0]=1 sharding.shards=2 tls.secret=t
      sharding.configServers.replicas=5 sharding.shards=1 tls.secret=t
      sharding.configServers.args[0]=--quiet sharding.shards=1 tls.secret=t
      sharding.configServers.resources.limits.memory=3Gi sharding.shards=1 tls.secret=t
      sharding.configServers.storage.size=30Gi sharding.shards=1 tls.secret=t
      sharding.configServers.storage.className=x sharding.shards=1 tls.secret=t
      sharding.routers.replicas=3 sharding.shards=1 tls.secret=t
      sharding.routers.args[0]=--quiet sharding.shards=1 tls.secret=t
      sharding.routers.resources.limits.memory=3Gi sharding.shards=1 tls.secret=t
      sharding.converted=true
      mongod.image=mongo:8.2
      mongod.pullPolicy=Always
      mongod.args[0]=--quiet
      mongod.env.X=y
      mongod.failoverParameters=false
      mongod.restartProbe=false
      mongod.ipv6=true
      mongod.resources.limits.memory=3Gi
      mongod.securityContext.runAsUser=1001
      oplog.size=2Gi
      oplog.minRetention=3d
      keeper.image=x/keeper:1
      keeper.pullPolicy=Always
      keeper.nativeSidecar=always
      keeper.env.X=y
      keeper.resources.limits.memory=3Gi
      imagePullSecrets[0]=x
      storage.size=200Gi
      storage.className=x
      storage.chown=true
      auth.secret=x
      auth.generate=true auth.secret= auth.generate=false external.pattern=
      auth.mode=transition external.pattern=
      tls.secret=x
      tls.generate=false external.pattern=
      tls.certManager=true
      tls.issuer=x
      tls.clusterIssuer=x
      tls.activeSecret=true
      tls.extraNames[0]=x.example.org
      tls.clientsWithoutCertificates=false
      tls.certificate=x tls.secret=t
      tls.ca=x tls.secret=t
      tls.mode=preferTLS
      users.x.secret=x
      roles.x.secret=x
      memberNames=m{ordinal}.example.org:27017 external.pattern=
      external.pattern=none
      external.serviceType=ClusterIP
      external.annotations.x=y
      external.sourceRanges[0]=10.0.0.0/8
      backup.secret=x
      backup.passwordSecret=x
      backup.second.secret=x
      backup.second.passwordSecret=x backup.second.secret=c
      backup.second.caSecret=x
      backup.image=x
      backup.pullPolicy=Always
      backup.every=6h
      backup.archiveEvery=30s
      backup.recoveryTime=30m
      backup.restoreTest=false backup.restoreTestJob.enabled=false
      backup.restoreTestJob.enabled=false
      backup.restoreTestJob.volumeSize=500Gi
      backup.restoreTestJob.className=x
      backup.restoreTestJob.resources.limits.memory=3Gi
      backup.seed=false
      backup.pauseWrites=true
      backup.keep=30d
      backup.caSecret=x
      backup.identity=gke:acme-prod
      backup.snapshotClass=x
      backup.resources.limits.memory=3Gi
      backup.workVolume.size=10Gi
      backup.workVolume.className=x backup.workVolume.size=10Gi
      maintenance.enabled=false
      maintenance.schedule=@hourly
      maintenance.maxStorage=500Gi
      maintenance.expansionInterval=1h
      maintenance.autoRebuild=true
      maintenance.autoSpread=true
      maintenance.certificateLifetime=90d
      maintenance.resources.limits.memory=3Gi
      clusterDomain=example.org
      podManagementPolicy=Parallel
      terminationGracePeriodSeconds=90
      zones.spread=required
      zones.tags=true
      primaryService=false
      ipFamilies[0]=IPv4
      networkPolicy.enabled=false
      networkPolicy.clientNamespaces.x=y
      networkPolicy.metricsForClients=true
      networkPolicy.extraPorts[0]=9216
      networkPolicy.extraIngress[0].ports[0].port=9216
      networkPolicy.istioAmbient=false
      monitoring.metrics=false
      monitoring.namespaces.x=y
      monitoring.alerts=true
      monitoring.board=true
      monitoring.labels.x=y
      disruptionBudget=false
      podSecurityContext.fsGroup=1001
      commonLabels.x=y
      commonAnnotations.x=y
      statefulSet.annotations.x=y
      service.annotations.x=y
      serviceAccount.sidecarOnlyToken=false
      serviceAccount.labels.x=y
      serviceAccount.annotations.x=y
      podAnnotations.x=y
      podLabels.x=y
      nodeSelector.x=y
      tolerations[0].operator=Exists
      affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight=1
      priorityClassName=x
      """
          .lines()
          .toList();

  /** These control Helm and the chart's checks, and are in no object. */
  private static final Set<String> CONTROLS =
      Set.of("/enabled", "/ignoreGlobal", "/confirm", "/withoutCluster");

  /** What a refusal says in place of a value's name. */
  private static final Map<String, String> REFUSED_AS =
      Map.of(
          "sharding.omit",
          "mongo-shard-1",
          "tls.generate",
          "TLS mode",
          "tls.certManager",
          "cert-manager",
          "tls.issuer",
          "cert-manager",
          "tls.clusterIssuer",
          "cert-manager");

  private static final Map<String, String> UNCHANGED = new HashMap<>();
  private static final Map<String, Release> RELEASES = new HashMap<>();

  static List<String> changes() {
    return CHANGES;
  }

  @Test
  void everyValueHasAChange() {
    List<String> paths =
        CHANGES.stream().map(it -> "/" + name(it).replace('.', '/') + "/").toList();

    assertThat(ValuesTest.described())
        .filteredOn(value -> paths.stream().noneMatch(it -> it.startsWith(value + "/")))
        .containsExactlyInAnyOrderElementsOf(CONTROLS);
  }

  @ParameterizedTest
  @Tag("long")
  @MethodSource("changes")
  void aValueChangesANewSetOrIsRefused(String line) {
    assertEffect(line, false);
  }

  @ParameterizedTest
  @Tag("long")
  @MethodSource("changes")
  void aValueChangesARunningSetOrIsRefused(String line) {
    assertEffect(line, true);
  }

  private static void assertEffect(String line, boolean isRunning) {
    String change = line.split(" ", -1)[0];
    String before = COMMON + line.substring(change.length());
    String unchanged =
        UNCHANGED.computeIfAbsent(isRunning + before, _ -> manifest(before, before, isRunning));
    String changed;
    try {
      changed = manifest(before, before + " " + change, isRunning);
    } catch (IllegalStateException refusal) {
      String reason =
          String.valueOf(refusal.getMessage()).replaceFirst("^execution error at \\S+", "");
      assertThat(reason)
          .as("a refusal that names the value")
          .contains(REFUSED_AS.getOrDefault(name(change), name(change)));
      return;
    }
    assertThat(changed.equals(unchanged)).as("%s is ignored", change).isFalse();
  }

  /** A new set finds the Secrets too, because generated ones would differ each time. */
  private static String manifest(String before, String values, boolean isRunning) {
    Release release = RELEASES.computeIfAbsent(before, _ -> installed(before));
    try (Cluster cluster = new Cluster(isRunning ? release.objects() : release.withoutPods())) {
      return Chart.manifest(cluster, values.split(" ", -1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Release installed(String values) {
    return Release.ofOlderChart((values + " withoutCluster=generate").split(" ", -1))
        .upgrade(values.split(" ", -1));
  }

  private static String name(String change) {
    return change.replaceFirst("[\\[=].*", "");
  }
}
