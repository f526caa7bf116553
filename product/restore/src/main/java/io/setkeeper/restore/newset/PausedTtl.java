package io.setkeeper.restore.newset;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.Origin;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.restore.common.RestoreReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;

/**
 * The notice about a restored set whose TTL indexes delete nothing, with the commands that change
 * that. The option is the only state, so the notice lasts exactly as long as it.
 */
public final class PausedTtl {
  private PausedTtl() {}

  /** Reads the notice; empty if documents expire, or if the set is not a restored one. */
  public static List<String> of(MongoDeployment deployment) {
    List<StepReason> commands = new ArrayList<>();
    for (MongoSet set : deployment.replicaSets()) {
      deployment
          .kube()
          .findIfAllowed(set.ref())
          .filter(it -> Meta.labels(it).containsKey(RestoreManifests.LABEL))
          .flatMap(it -> command(set, MongoSet.template(deployment.kube(), it)))
          .ifPresent(commands::add);
    }
    if (commands.isEmpty()) {
      return List.of();
    }
    Wording wording = new Wording(deployment.runtime(), deployment.users());
    return Stream.concat(
            Stream.of(wording.of(RestoreReason.TTL_PAUSED.with())),
            commands.stream().map(it -> "  " + wording.of(it)))
        .toList();
  }

  /** The set of {@code at} has no sidecar, and never enters service. */
  private static Optional<StepReason> command(MongoSet set, PodTemplate pod) {
    Optional<MongodSpec> mongod = pod.member().filter(_ -> !pod.sidecars().isEmpty());
    Optional<MongodOption> option =
        mongod.stream()
            .flatMap(it -> it.options().stream())
            .filter(it -> it.value().equals(ServerOptions.NO_TTL))
            .findFirst();
    if (option.isEmpty()) {
      return Optional.empty();
    }
    if (!(option.get().origin() instanceof Origin.Item(String list, int index))
        || option.get().words() > 1) {
      return Optional.of(RestoreReason.EDIT_TTL.with(set.name()));
    }
    // The test makes a repeated command fail, instead of removing another option.
    String path = mongod.orElseThrow().container().at() + "/" + list + "/" + index;
    ArrayNode patch = Json.array();
    patch.addObject().put("op", "test").put("path", path).put("value", ServerOptions.NO_TTL_OPTION);
    patch.addObject().put("op", "remove").put("path", path);
    return Optional.of(RestoreReason.ENABLE_TTL.with(set.name(), patch.toString()));
  }
}
