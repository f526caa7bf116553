package io.setkeeper.cli.change;

import io.setkeeper.cli.operation.RunOptions;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.RescueOption;
import io.setkeeper.cli.option.TargetOptions;
import io.setkeeper.engine.ManifestSync;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.operations.storage.replace.ReplaceProcedure;
import io.setkeeper.operations.storage.replace.ReplaceRequest;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ObjectArgument;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code setkeeper replace}. */
@Command(
    name = "replace",
    description = {
      "Gives one member a new volume, for example because its node is dead, and deletes the old"
          + " one. If it is interrupted, run the same command to resume.",
      KubernetesPermissions.WHICH_CLUSTER
    })
public final class ReplaceCommand implements Callable<Integer> {
  private static final String OTHER_NAMESPACE = "Specify its namespace: -n NAMESPACE";

  @Mixin private TargetOptions runtime = new TargetOptions();

  @Parameters(paramLabel = "pod/NAME", description = "The member's pod, such as pod/mongo-2.")
  private String target = "";

  @Option(
      names = "--discard-volume",
      description = "Replaces the volume even if it could be attached to another node.")
  private boolean discardsVolume;

  @Option(
      names = "--initial-sync",
      description =
          "Copies the data from another member instead of the backup. This is slower, but writes new, compact files.")
  private boolean wantsInitialSync;

  @Mixin private RescueOption rescue = new RescueOption();
  @Mixin private RunOptions steps = new RunOptions();

  @Override
  public Integer call() throws InterruptedException {
    String pod = ObjectArgument.parse(target, Kind.POD, "").name();
    return runtime.with(KubernetesPermissions.TO_REPLACE, at -> replace(at, pod));
  }

  /** The pod is missing between two steps, so its name chooses the set. */
  private int replace(KubeSession at, String pod) throws InterruptedException {
    List<MongoSet> found = MongoSet.in(at.kube(), at.namespace());
    List<MongoSet> sets =
        found.isEmpty()
            ? List.of(MongoSet.choose(at.kube(), at.namespace(), Optional.empty(), OTHER_NAMESPACE))
            : found;
    MongoSet set =
        sets.stream()
            .filter(it -> it.wantedPods().contains(pod))
            .findFirst()
            .orElseThrow(() -> noMember(pod, at.namespace(), sets));
    ReplaceRequest request =
        new ReplaceRequest(
            set.firstOrdinal() + set.wantedPods().indexOf(pod),
            discardsVolume,
            false,
            wantsInitialSync);
    return steps.run(
        new MongoDeployment.ReplicaSet(at.kube(), at.runtime(), set),
        it -> ReplaceProcedure.of(it, request, rescue.options()),
        ManifestSync.NONE);
  }

  private static CommandException noMember(String pod, String namespace, List<MongoSet> sets) {
    return new CommandException(
        "pod/%s is not a member of a replica set in namespace '%s'".formatted(pod, namespace),
        "The members are: %s; or specify another namespace: -n NAMESPACE"
            .formatted(sets.stream().flatMap(set -> set.wantedPods().stream()).toList()));
  }
}
