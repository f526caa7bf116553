package io.setkeeper.authoring.join;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.check.OperatorCheck;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Recognizes the sources that can't be joined, and the automation that would remove new members.
 * Pure.
 */
final class SourceKinds {
  static final String COPY =
      "Create a deployment without --join, stop the writes, and copy the data with mongodump and mongorestore.";

  static final Diagnostic SHARDED =
      JoinCode.UNSUPPORTED.error(
          "It belongs to a sharded cluster, whose shards, config servers and routers would have to move together. Only a replica set can be joined",
          COPY);

  private static final Map<String, String> SERVICES =
      Map.of(
          ".mongodb.net", "MongoDB Atlas",
          ".mongodbgov.net", "MongoDB Atlas",
          ".docdb.amazonaws.com", "Amazon DocumentDB",
          ".cosmos.azure.com", "Azure Cosmos DB");

  private SourceKinds() {}

  /** What a connection string alone rules out. */
  static Optional<Diagnostic> ofAddress(JoinAddress.Uri uri) {
    String host = uri.hosts().getFirst().host().toLowerCase(Locale.ROOT);
    for (Map.Entry<String, String> service : SERVICES.entrySet()) {
      if (host.endsWith(service.getKey())) {
        return Optional.of(
            JoinCode.UNSUPPORTED.error(
                "It runs on %s, which does not allow replSetReconfig, so no member can be added"
                    .formatted(service.getValue()),
                COPY));
      }
    }
    return uri.isSrv()
        ? Optional.of(
            JoinCode.ADDRESS.error(
                "A mongodb+srv:// string names no member",
                "Use mongodb://HOST:PORT, with a host from: nslookup -type=SRV _mongodb._tcp."
                    + host))
        : Optional.empty();
  }

  /** The name of the resource of Percona's operator that owns a workload. */
  static Optional<String> percona(JsonNode workload) {
    return owner(workload, "PerconaServerMongoDB");
  }

  private static Optional<String> owner(JsonNode workload, String kind) {
    return Meta.owners(workload).stream()
        .filter(it -> Meta.kind(it).equals(kind))
        .map(it -> Json.text(it, "name"))
        .findFirst();
  }

  /** What a workload alone rules out. */
  static Optional<Diagnostic> ofWorkload(SourceWorkload workload) {
    if (workload.template().role().isPresent()
        || Fields.texts(workload.container().tree(), "args").stream()
            .anyMatch(it -> it.matches("--(shardsvr|configsvr|configdb).*"))) {
      return Optional.of(SHARDED);
    }
    if (workload.template().containers().stream()
        .anyMatch(it -> it.name().matches("mongodb-(agent|enterprise-database)"))) {
      return Optional.of(
          JoinCode.AUTOMATION.error(
              "MongoDB's operator manages it, and its agents revert every change of the config",
              """
              Stopping the agents replaces every pod, so keep the volumes instead. This procedure is untested:
              1. Take a backup, and stop the operator.
              2. Delete the custom resource with --cascade=orphan. Without that, its key file is deleted too.
              3. In the StatefulSet, remove the agent, and start mongod with the same set name, key file and TLS files.
              4. Add the sidecar with setkeeper modernize (docs/deploy/adopt.md), or run this command again.\
              """));
    }
    return workload.runningPods().isEmpty()
        ? Optional.of(
            JoinCode.UNAVAILABLE.error(
                "It has no running pod",
                "Start it: kubectl describe " + workload.address().arguments()))
        : Optional.empty();
  }

  /** The automation that shows in a workload. */
  static List<Diagnostic> automation(SourceWorkload workload, String cluster) {
    List<Diagnostic> found = new ArrayList<>();
    Optional<String> percona = percona(workload.object());
    if (percona.isEmpty()) {
      OperatorCheck.operator(workload.object())
          .ifPresent(it ->
              found.add(
                  JoinCode.AUTOMATION.warning(
                      "It belongs to %s, which may remove members that it does not know"
                          .formatted(it),
                      "Stop that operator for the migration.")));
    } else if (!workload.isUnmanaged()) {
      found.add(
          JoinCode.AUTOMATION.error(
              "Percona's operator manages it, and removes members that it does not know",
              """
              This procedure is untested. If the members use X.509, first switch them to a key file with spec.secrets.keyFile. Then:
                kubectl patch psmdb %s -n %s%s --type merge -p '{"spec":{"unmanaged":true,"updateStrategy":"RollingUpdate"}}'\
              """
                  .formatted(percona.get(), workload.address().namespace(), cluster)));
    }
    if (workload
        .container()
        .mountPaths()
        .anyMatch(it -> it.endsWith("/replicaSetConfigurationSettings.sh"))) {
      found.add(
          JoinCode.AUTOMATION.warning(
              "A script of Bitnami's chart rewrites the config after a pod starts",
              "Upgrade that release with replicaSetConfigurationSettings.enabled=false."));
    }
    workload.template().knownSidecars().stream()
        .filter(it -> !it.isSetkeeper() && !workload.runsSetkeeper())
        .forEach(it ->
            found.add(
                JoinCode.AUTOMATION.error(
                    "Its container %s rewrites the config".formatted(it.name()),
                    "Remove that container. Or keep this StatefulSet, and replace the container with setkeeper modernize (docs/deploy/adopt.md).")));
    return found;
  }

  /** The automation that shows in the users. They may be left over from an earlier installation. */
  static Optional<Diagnostic> automation(Set<String> users) {
    if (users.contains("mms-automation@admin")) {
      return Optional.of(
          JoinCode.AUTOMATION.warning(
              "It has the user mms-automation, so an agent of Ops Manager or of MongoDB's operator may revert every change of the config",
              "Remove the replica set from that automation."));
    }
    return users.containsAll(
            Set.of("clusterAdmin@admin", "clusterMonitor@admin", "userAdmin@admin"))
        ? Optional.of(
            JoinCode.AUTOMATION.warning(
                "It has the users of Percona's operator, which removes members that it does not know",
                "Set unmanaged: true and updateStrategy: RollingUpdate in its custom resource."))
        : Optional.empty();
  }
}
