package io.setkeeper.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCredential;
import com.mongodb.client.MongoDatabase;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.setkeeper.e2e.history.Binding;
import io.setkeeper.fixture.Backups;
import io.setkeeper.fixture.Containers;
import io.setkeeper.fixture.Mongods;
import io.setkeeper.fixture.TestSet;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The test's own view of a set named {@code shop} that requires authentication and TLS. It reads
 * Kubernetes and the mongods, not the CLI's output.
 *
 * @param members the replica set, or the shard of a sharded cluster
 */
record ReferenceSet(TestSet members) {
  /**
   * Connects with the credentials and the CA that the Secrets have at the time of each connection.
   */
  static ReferenceSet of(TestSet members) {
    return new ReferenceSet(members.securedBy(new ReferenceSet(members)::secure));
  }

  /** The same for a set that has no TLS yet. */
  static ReferenceSet withoutTls(TestSet members) {
    return new ReferenceSet(members.securedBy(new ReferenceSet(members)::authenticate));
  }

  private void authenticate(MongoClientSettings.Builder settings) {
    settings.credential(
        MongoCredential.createCredential(
            secret("shop-auth", "username"),
            "admin",
            secret("shop-auth", "password").toCharArray()));
  }

  private void secure(MongoClientSettings.Builder settings) {
    authenticate(settings);
    settings.applyToSslSettings(tls ->
        tls.enabled(true)
            .invalidHostNameAllowed(true)
            .context(Binding.trusting(secret("shop-tls", "ca.crt"))));
  }

  /** Connections of another user, which the caller closes. */
  Mongods as(MongoCredential user) {
    return new Mongods(
        members.client(),
        "",
        settings -> {
          secure(settings);
          settings.credential(user);
        });
  }

  /** Waits until the application's connection Secret is filled, and returns what it has. */
  Binding binding() {
    String name = "shop-app-connection";
    return TestSet.patiently("the connection Secret")
        .until(
            () -> new Binding(secret(name, "uri"), secret(name, "ca.crt")),
            it -> !it.uri().isEmpty());
  }

  /** An entry of a Secret; empty if the Secret lacks it. */
  String secret(String name, String key) {
    var data =
        members
            .client()
            .secrets()
            .inNamespace(members.namespace())
            .withName(name)
            .require()
            .getData();
    return new String(Base64.getDecoder().decode(data.getOrDefault(key, "")), UTF_8);
  }

  /** The messages of the namespace's Events with this reason. */
  List<String> events(String reason) {
    return members
        .client()
        .v1()
        .events()
        .inNamespace(members.namespace())
        .withField("reason", reason)
        .list()
        .getItems()
        .stream()
        .map(it -> it.getMessage())
        .toList();
  }

  /** A database on a router, or else on the primary. */
  MongoDatabase database(String name) {
    return members
        .mongods()
        .database(
            members.findPod("shop-router-0").orElseGet(() -> members.pod(members.primary())), name);
  }

  private List<StatefulSet> statefulSets() {
    return members
        .client()
        .apps()
        .statefulSets()
        .inNamespace(members.namespace())
        .list()
        .getItems();
  }

  /** The pods of all StatefulSets. */
  List<Pod> pods() {
    return members
        .client()
        .pods()
        .inNamespace(members.namespace())
        .withLabel("statefulset.kubernetes.io/pod-name")
        .list()
        .getItems();
  }

  /** Waits until every StatefulSet has just the pods that it declares, and all are ready. */
  void awaitRollouts() {
    TestSet.patiently("the rollouts")
        .until(() -> statefulSets().stream().allMatch(ReferenceSet::isRolledOut));
  }

  private static boolean isRolledOut(StatefulSet set) {
    var status = set.getStatus();
    return set.getMetadata().getGeneration().equals(status.getObservedGeneration())
        && Stream.of(status.getReplicas(), status.getReadyReplicas(), status.getUpdatedReplicas())
            .allMatch(set.getSpec().getReplicas()::equals);
  }

  /** The IDs of all containers, by pod and name. A restart changes one. */
  Map<String, String> containers() {
    Map<String, String> ids = new TreeMap<>();
    for (Pod pod : pods()) {
      Containers.statuses(pod)
          .forEach(
              it -> ids.put(pod.getMetadata().getName() + "/" + it.getName(), it.getContainerID()));
    }
    return ids;
  }

  /** The replicas and pod templates that the StatefulSets declare, as YAML. */
  List<String> declared() {
    return statefulSets().stream()
        .map(StatefulSet::getSpec)
        .map(spec -> Serialization.asYaml(List.of(spec.getReplicas(), spec.getTemplate())))
        .toList();
  }

  /**
   * Waits until every replica set can be restored to any time from its first backup up to this one.
   */
  void awaitArchive(Instant time) {
    replicaSets()
        .forEach(name -> {
          JsonNode report =
              TestSet.patiently("the oplog archive of " + name)
                  .until(
                      () -> report(name),
                      it ->
                          it.path("windows")
                              .valueStream()
                              .anyMatch(
                                  window -> window.path("to").asLong() >= time.getEpochSecond()));
          assertThat(report.path("windows"))
              .as("one window for this set, and one for each lost set: %s", report)
              .hasSize(1 + report.path("earlier").size());
          assertThat(report.at("/proof/fault").asString("")).as("the restore test").isEmpty();
        });
  }

  /** Waits until the second repository of every replica set has all writes up to this time. */
  void awaitSecondRepository(Instant time) {
    for (String name : replicaSets()) {
      TestSet.patiently("the second repository of " + name)
          .until(
              () -> report(name),
              it ->
                  it.at("/second/windows")
                      .valueStream()
                      .anyMatch(window -> window.path("to").asLong() > time.getEpochSecond()));
    }
  }

  private List<String> replicaSets() {
    return statefulSets().stream()
        .filter(set -> !set.getSpec().getVolumeClaimTemplates().isEmpty())
        .map(set -> set.getMetadata().getName())
        .toList();
  }

  private JsonNode report(String set) {
    return Backups.report(
        pods().stream().filter(pod -> pod.getMetadata().getName().matches(set + "-\\d+")).toList());
  }
}
