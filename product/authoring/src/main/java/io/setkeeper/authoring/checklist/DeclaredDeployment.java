package io.setkeeper.authoring.checklist;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.desired.RestoreTestCronJob;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.PvcStorageClasses;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A replica set or a sharded cluster in the user's files, with the Kubernetes cluster that it is
 * meant for.
 *
 * @param parts its StatefulSets, with the routers last
 * @param findings what the other checks have found in the files
 */
record DeclaredDeployment(
    List<DeclaredSet> parts,
    Bundle files,
    List<Diagnostic> findings,
    ClusterSurvey survey,
    FixCommands commands) {

  String name() {
    return parts.getFirst().deploymentName();
  }

  /** The parts that have data. */
  List<DeclaredSet> sets() {
    return parts.stream().filter(it -> !it.is(ClusterRole.ROUTER)).toList();
  }

  Stream<Item> declared(String kind) {
    return files.items(kind).filter(it -> files.together(it, parts.getFirst().item()));
  }

  /** The namespace's objects of a kind, as they are after an apply of the files. */
  Stream<JsonNode> objects(String kind) {
    return Stream.concat(
        declared(kind).map(Item::tree),
        live(kind).filter(it -> declared(kind).noneMatch(own -> own.name().equals(Json.name(it)))));
  }

  private Stream<JsonNode> live(String kind) {
    return survey.objects().getOrDefault(kind, List.of()).stream();
  }

  /** Whether a StatefulSet exists. If that is unknown, it counts as existing. */
  boolean isApplied(DeclaredSet set) {
    return !survey.objects().containsKey("StatefulSet")
        || live("StatefulSet").anyMatch(it -> Json.name(it).equals(set.name()));
  }

  /** A command that needs the running set. */
  String onceApplied(String command) {
    return isApplied(parts.getFirst()) ? command : "Once the set runs: " + command;
  }

  List<JsonNode> pods(DeclaredSet set) {
    return live("Pod")
        .filter(it -> Json.name(it).matches(Pattern.quote(set.name()) + "-\\d+"))
        .toList();
  }

  /** The cluster's StorageClasses, with those in the files. */
  Optional<StorageClasses> classes() {
    return survey
        .classes()
        .map(it ->
            new StorageClasses(
                Stream.concat(it.all().stream(), files.items("StorageClass").map(Item::tree))
                    .toList(),
                it.drivers(),
                it.mayAdd()));
  }

  /** The StorageClass of a set's data; empty if it has none, or if that is unknown. */
  Optional<JsonNode> storageClass(DeclaredSet set) {
    return set.pvcs().stream()
        .findFirst()
        .flatMap(pvc -> classes().flatMap(it -> it.find(PvcStorageClasses.of(pvc))));
  }

  /** The nodes on which a part's pods can run with their volumes. */
  Optional<Nodes> nodes(DeclaredSet set) {
    return survey
        .nodes()
        .map(it -> it.accepting(set.pod()))
        .map(it -> storageClass(set).map(it::reaching).orElse(it));
  }

  /** The spec of the pods of the restore test's CronJob. */
  Optional<JsonNode> restoreTestPod() {
    return RestoreTestCronJob.nameFor(parts.getFirst().item().tree())
        .flatMap(name -> files.find("CronJob", name, parts.getFirst().item()))
        .map(it -> RestoreTestCronJob.pod(it.tree()));
  }

  /** The finding of another check about a part. */
  Optional<Diagnostic> finding(DeclaredSet set, CheckCode... codes) {
    return findings.stream()
        .filter(it -> it.is(codes) && it.object().equals(set.item().toString()))
        .findFirst();
  }

  /** The verdict for a fault that another check describes, with its remedy. */
  Optional<Verdict> reported(DeclaredSet set, CheckCode... codes) {
    return finding(set, codes)
        .map(it -> Verdict.unmet("see the finding [%s]".formatted(it.code().label())));
  }
}
