package io.setkeeper.manifests.modernize;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.check.OperatorCheck;
import io.setkeeper.manifests.check.UnmanagedSets;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The conditions that the files must meet before anything is changed. */
public final class Requirements {
  private Requirements() {}

  /**
   * Checks the conditions.
   *
   * @throws UnusableManifest if there is no replica set in the files, or one that two sidecars
   *     would maintain
   */
  static void check(Bundle bundle) {
    checkOperators(bundle);
    checkWhole(bundle);
    checkSets(bundle);
    bundle.sets().forEach(Requirements::check);
  }

  /** Refuses a replica set of which the rules would change nothing, or only a part. */
  private static void checkWhole(Bundle bundle) {
    checkManageable(bundle);
    Bundle seen = bundle.withVariables();
    for (DeclaredSet set : seen.sets().toList()) {
      if (bundle
          .sets()
          .noneMatch(
              it -> it.name().equals(set.name()) && bundle.together(it.item(), set.item()))) {
        throw new UnusableManifest(
            "%s in %s is a replica set by variables from a ConfigMap or a Secret, and modernize does not edit those"
                .formatted(set.item(), set.item().file()),
            "Write --replSet NAME into mongod's command line");
      }
    }
  }

  /**
   * Checks that a sidecar can take over each replica set.
   *
   * @throws UnusableManifest if scripts form one, or if it is spread over several StatefulSets
   */
  public static void checkManageable(Bundle bundle) {
    List<Diagnostic> unmanaged = new UnmanagedSets(bundle.withVariables()).findings();
    if (!unmanaged.isEmpty()) {
      Diagnostic first = unmanaged.getFirst();
      throw new UnusableManifest(
          "%s in %s: %s".formatted(first.object(), first.file(), first.cause()), first.remedy());
    }
  }

  /**
   * Checks that no object of another kind than StatefulSet holds a MongoDB.
   *
   * @throws UnusableManifest for the first one that does
   */
  public static void checkKinds(Bundle bundle) {
    for (Item item : bundle.items()) {
      Optional<UnusableManifest> refusal = OtherKinds.refusal(item, bundle);
      if (refusal.isPresent()) {
        throw refusal.get();
      }
    }
  }

  private static void checkOperators(Bundle bundle) {
    bundle
        .items("StatefulSet")
        .forEach(item ->
            OperatorCheck.operator(item.tree())
                .ifPresent(operator -> {
                  throw new UnusableManifest(
                      ("%s in %s belongs to %s, which reverts changes to it and manages"
                              + " the replica set itself")
                          .formatted(item, item.file(), operator),
                      OperatorCheck.remedy(item));
                }));
  }

  /**
   * Checks that the files have a replica set.
   *
   * @throws UnusableManifest if they have none
   */
  public static void checkSets(Bundle bundle) {
    Bundle seen = bundle.withVariables();
    if (seen.setsAndRouters().findAny().isEmpty() && new UnmanagedSets(seen).findings().isEmpty()) {
      seen.items("StatefulSet").forEach(item -> checkStandalone(item, seen));
      checkKinds(seen);
      throw new UnusableManifest(
          "There is no StatefulSet of a MongoDB replica set, with a container that has --replSet,"
              + " in %s"
                  .formatted(
                      bundle.files().stream()
                          .map(ParsedFile::name)
                          .collect(Collectors.joining(", "))),
          "Specify the file with it, too. --replSet belongs on mongod's command line, or"
              + " replication.replSetName into its config file");
    }
  }

  private static void checkStandalone(Item item, Bundle bundle) {
    new PodTemplate(
            item.tree().at(PodPaths.POD),
            name -> bundle.find("ConfigMap", name, item).map(Item::tree))
        .mongod()
        .ifPresent(mongod -> {
          throw mongod.gaps().isEmpty()
              ? new UnusableManifest(
                  "%s in %s runs mongod without --replSet, so it is not a replica set"
                      .formatted(item, item.file()),
                  "Add --replSet NAME to mongod's command line to make it one. Its data stays"
                      + UnmanagedSets.orJoin(item))
              : new UnusableManifest(
                  "%s in %s may be a replica set, but the files do not show it: container %s: %s"
                      .formatted(
                          item, item.file(), mongod.container().name(), mongod.gaps().getFirst()),
                  "Specify the file with that ConfigMap, too, or write --replSet NAME into"
                      + " mongod's command line");
        });
  }

  private static void check(DeclaredSet set) {
    List<Container> sidecars = set.template().knownSidecars();
    if (sidecars.size() > 1) {
      throw new UnusableManifest(
          "%s in %s has more than one sidecar, and they would undo each other's changes: %s"
              .formatted(
                  set.item(),
                  set.item().file(),
                  sidecars.stream()
                      .map(k -> "container %s (%s)".formatted(k.name(), k.image()))
                      .collect(Collectors.joining(" and "))),
          "Remove all but one of them");
    }
  }

  /** The objects that hold a MongoDB and are no StatefulSet. */
  private static final class OtherKinds {
    private static final Set<String> WORKLOADS =
        Set.of(
            "DaemonSet", "Deployment", "DeploymentConfig", "ReplicaSet", "ReplicationController");

    /** Why an object can't be used, and what to do; empty if it holds no MongoDB. */
    static Optional<UnusableManifest> refusal(Item item, Bundle bundle) {
      if (item.is("Pod") || WORKLOADS.contains(item.kind())) {
        JsonNode pod = item.is("Pod") ? item.tree().path("spec") : item.tree().at(PodPaths.POD);
        PodTemplate template =
            new PodTemplate(pod, name -> bundle.find("ConfigMap", name, item).map(Item::tree));
        return template.member().or(template::mongod).map(mongod -> workload(item, mongod));
      }
      return item.isCustom() && item.kind().matches("(PerconaServer)?MongoDB(Community|Cluster)?")
          ? Optional.of(
              new UnusableManifest(
                  "%s in %s is the resource of an operator, which manages the replica set itself"
                      .formatted(item, item.file()),
                  "For the steps to leave the operator, name its StatefulSet: setkeeper create NAME --join statefulset/STATEFULSET --context CONTEXT"))
          : Optional.empty();
    }

    private static UnusableManifest workload(Item item, MongodSpec mongod) {
      Optional<String> owner =
          Meta.controller(item.tree())
              .filter(it -> Meta.kind(it).equals("StatefulSet"))
              .map(it -> Json.text(it, "name"));
      if (owner.isPresent()) {
        return new UnusableManifest(
            "%s in %s belongs to StatefulSet %s, which is not in these files"
                .formatted(item, item.file(), owner.get()),
            "Specify the file with it: kubectl get statefulset %s -o yaml prints it"
                .formatted(owner.get()));
      }
      return new UnusableManifest(
          ("%s in %s runs %s, and has to become a StatefulSet: only that gives each member a"
                  + " stable name and its own volume")
              .formatted(
                  item,
                  item.file(),
                  mongod.has("--replSet") ? "the replica set's mongod" : "mongod"),
          "Write a StatefulSet with this pod as its template, the name of a headless Service as"
              + " serviceName, and a volumeClaimTemplate for %s%s"
                  .formatted(
                      mongod.dataDirectory(),
                      mongod.mayBeMember() ? "" : ". Add --replSet NAME to mongod's command line")
              + UnmanagedSets.orJoin(item));
    }
  }
}
