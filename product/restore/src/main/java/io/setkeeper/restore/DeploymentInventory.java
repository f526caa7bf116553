package io.setkeeper.restore;

import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.operations.inventory.OperationInventory;
import io.setkeeper.operations.inventory.UnfinishedOperation;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.restore.newset.PausedTtl;
import io.setkeeper.status.DeploymentReader;
import io.setkeeper.status.DeploymentStatus;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Everything that is unfinished in a deployment, for {@code status} and the web UI: the entries of
 * {@link OperationInventory}, and the restores, which that lower module can't read. A migration is
 * left out, because the status describes its stage in more detail.
 *
 * @param pausedTtl see {@link PausedTtl}
 */
public record DeploymentInventory(
    List<UnfinishedOperation> operations,
    List<UnfinishedRestore> restores,
    List<String> pausedTtl) {
  public DeploymentInventory(
      List<UnfinishedOperation> operations, List<UnfinishedRestore> restores) {
    this(operations, restores, List.of());
  }

  /** Reads the inventory, given the status that the reader has just read. */
  public static DeploymentInventory read(
      MongoDeployment deployment, DeploymentReader reader, DeploymentStatus status) {
    return new DeploymentInventory(
        OperationInventory.read(deployment, reader, status).stream()
            .filter(it -> it.progress().kind() != OperationKind.MIGRATION)
            .toList(),
        UnfinishedRestore.of(deployment),
        PausedTtl.of(deployment));
  }

  /** Reads what is known if no member can be queried. */
  public static DeploymentInventory readRestores(MongoDeployment deployment) {
    return new DeploymentInventory(List.of(), UnfinishedRestore.of(deployment));
  }

  /** The text of {@code status}. Parts that wait for the same command appear once. */
  public List<String> lines() {
    return Stream.of(
            inStatus().map(UnfinishedOperation::lines).distinct(),
            restores.stream().map(UnfinishedRestore::lines),
            Stream.of(pausedTtl))
        .flatMap(it -> it)
        .flatMap(List::stream)
        .toList();
  }

  /** Adds the entries to the JSON of {@code status}, and returns that. */
  public ObjectNode addTo(ObjectNode json) {
    inStatus().forEach(it -> Json.list(json, "operations").add(it.json()));
    restores.forEach(it -> Json.list(json, "restores").add(it.json()));
    if (!pausedTtl.isEmpty()) {
      json.put("ttlPaused", true);
    }
    return json;
  }

  /** A switch, and TLS or authentication that has settled halfway, have a warning instead. */
  private Stream<UnfinishedOperation> inStatus() {
    return operations.stream()
        .filter(it ->
            switch (it.progress().kind()) {
              case EXTERNAL_CHANGE, SITE_SWITCH -> false;
              case TLS, AUTHENTICATION -> !it.progress().isSettled();
              default -> true;
            });
  }
}
