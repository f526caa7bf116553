package io.setkeeper.cli.change;

import io.setkeeper.cli.operation.StepOptions;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.RescueOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.operations.storage.resize.ResizeProcedure;
import io.setkeeper.operations.storage.resize.ResizeRequest;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.SavedStatefulSet;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper resize}. */
@Command(
    name = "resize",
    description = {
      "Resizes the members' volumes (PVCs) while the set is running. If it is interrupted, run"
          + " the same command to resume.",
      KubernetesPermissions.WHICH_CLUSTER
    })
public final class ResizeCommand implements Callable<Integer> {

  @Mixin private Streams streams = new Streams();

  @Option(
      names = "--storage",
      paramLabel = "SIZE",
      description = "The size of each member's volume, such as 200Gi.")
  private Optional<String> storage = Optional.empty();

  @Option(
      names = "--new-volumes",
      description =
          "Moves the members onto new volumes, one after the other, and deletes the old ones."
              + " For volumes that can't be expanded, for smaller ones, and for another"
              + " StorageClass.")
  private boolean recreate;

  @Option(
      names = "--storage-class",
      paramLabel = "NAME",
      description = "The StorageClass of the new volumes. By default, that of the current ones.")
  private Optional<String> storageClass = Optional.empty();

  @Option(
      names = "--claim",
      paramLabel = "NAME",
      description = "The volume claim template, if the StatefulSet has several.")
  private Optional<String> claimTemplate = Optional.empty();

  @Option(
      names = "--suspended",
      description = "Confirms that Argo CD or Flux is suspended for this StatefulSet.")
  private boolean suspended;

  @Mixin private RescueOption rescue = new RescueOption();
  @Mixin private StepOptions steps = new StepOptions();

  @Override
  public Integer call() throws InterruptedException {
    if (storage.isEmpty() && storageClass.isEmpty()) {
      throw new CommandException(
          "There is nothing to do", "Specify the size of the volumes: --storage 200Gi");
    }
    ResizeRequest request =
        new ResizeRequest(
            storage.map(ResizeRequest::parseSize),
            storageClass,
            claimTemplate,
            recreate,
            suspended);
    return steps.run(
        Aspect.STORAGE,
        KubernetesPermissions.TO_RESIZE,
        // Without its StatefulSet, the set could not be chosen.
        (at, named) ->
            SavedStatefulSet.createMissing(at.kube(), at.namespace(), named, streams::println),
        target -> ResizeProcedure.of(target, request, rescue.options()));
  }
}
