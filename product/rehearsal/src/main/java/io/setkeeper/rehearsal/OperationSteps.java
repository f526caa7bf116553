package io.setkeeper.rehearsal;

import io.setkeeper.authoring.checklist.StorageClasses;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.operations.storage.rescue.RescueOptions;
import io.setkeeper.operations.storage.resize.ResizeProcedure;
import io.setkeeper.operations.storage.resize.ResizeRequest;
import io.setkeeper.operations.upgrade.UpgradeOperation;
import io.setkeeper.operations.upgrade.UpgradeRequest;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.restore.common.Original;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The steps that run {@code upgrade} and {@code resize} on a copy. */
record OperationSteps(RunningCopy copy, OperationDriver driver) {
  private static final long GIBIBYTE = 1L << 30;

  StepReport upgrade(UpgradeRequest request) throws InterruptedException {
    return CopyWriter.during(
        copy,
        () -> {
          run(copy.deployment(), UpgradeOperation.of(copy.target(copy.deployment()), request));
          return "to "
              + String.join(
                  ", ",
                  copy.healthyStatus(copy.dataSets().getFirst()).status().mongodb().versions());
        });
  }

  /** In a sharded cluster, the first shard's volumes grow. */
  StepReport expandVolumes() throws InterruptedException {
    MongoSet set = copy.dataSets().getFirst();
    ObjectNode statefulSet = copy.statefulSet(set);
    Optional<String> data = new Original(set, statefulSet, List.of()).dataVolume();
    ObjectNode template =
        new StatefulSetObject(statefulSet)
            .claimTemplates().stream()
                .filter(it -> data.orElse(Json.name(it)).equals(Json.name(it)))
                .findFirst()
                .orElseThrow(set::gone);
    if (isStatic(template)) {
      return StepReport.notPossible("static volumes can't grow", "");
    }
    long bytes = Pvcs.requested(template).bytes();
    Quantity size = ResizeRequest.parseSize((Math.ceilDiv(bytes, GIBIBYTE) + 1) + "Gi");
    ResizeRequest request =
        new ResizeRequest(
            Optional.of(size), Optional.empty(), Optional.of(Json.name(template)), false, false);
    MongoDeployment part = copy.deployment().open(set);
    return CopyWriter.during(
        copy,
        () -> {
          run(part, ResizeProcedure.of(copy.target(part), request, RescueOptions.UNATTENDED));
          return "to " + size;
        });
  }

  private boolean isStatic(JsonNode template) {
    return PvcStorageClasses.of(template)
        .filter(name ->
            name.isEmpty()
                || copy.kube()
                    .findIfAllowed(Kind.STORAGE_CLASS, name)
                    .filter(StorageClasses::isStatic)
                    .isPresent())
        .isPresent();
  }

  private void run(MongoDeployment on, Operation operation) throws InterruptedException {
    try (operation) {
      driver.run(operation, Wording.about(on), Duration.ofSeconds(1));
    }
  }
}
