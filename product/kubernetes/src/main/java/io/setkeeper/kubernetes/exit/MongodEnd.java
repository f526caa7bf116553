package io.setkeeper.kubernetes.exit;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.Mongod;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The last end of a pod's mongod that was a failure.
 *
 * @param container the container that runs mongod, as the pod's spec has it
 * @param id the container's id, which every run has anew
 * @param exitCode 128 plus the signal's number if a signal ended it
 * @param cause Kubernetes' own reason, such as {@code OOMKilled}
 * @param log the last lines of its log. The kubelet stores them only if the container has {@code
 *     terminationMessagePolicy: FallbackToLogsOnError}
 * @param isRestarted whether the container runs again
 */
public record MongodEnd(
    Container container, String id, int exitCode, String cause, String log, boolean isRestarted) {

  /** Reads a pod. Empty if its mongod has not failed, or if it is not known what runs mongod. */
  public static Optional<MongodEnd> of(JsonNode tree) {
    PodObject pod = new PodObject(tree);
    if (pod.containerStatuses().stream().noneMatch(MongodEnd::failed)) {
      return Optional.empty();
    }
    return pod.template(ConfigMaps.NONE)
        .member()
        .map(Mongod::container)
        .flatMap(
            container ->
                pod.status(container.name())
                    .filter(MongodEnd::failed)
                    .map(status -> of(container, status)));
  }

  private static MongodEnd of(Container container, JsonNode status) {
    JsonNode ended = ended(status);
    return new MongodEnd(
        container,
        Json.text(ended, "containerID"),
        Fields.number(ended, 0, "exitCode"),
        Json.text(ended, "reason"),
        Json.text(ended, "message"),
        Json.has(status, "state", "running"));
  }

  private static boolean failed(JsonNode status) {
    return Fields.number(ended(status), 0, "exitCode") != 0;
  }

  /** The end of the present run if it is over, or else that of the run before. */
  private static JsonNode ended(JsonNode status) {
    return Stream.of("state", "lastState")
        .map(state -> Json.at(status, state, "terminated"))
        .filter(JsonNode::isObject)
        .findFirst()
        .orElseGet(Json::object);
  }

  /** The same end, with more of the log; a log that could not be read changes nothing. */
  public MongodEnd withLog(String whole) {
    return whole.isBlank()
        ? this
        : new MongodEnd(container, id, exitCode, cause, whole, isRestarted);
  }

  /** Why it has ended. */
  public ExitReason why() {
    MongodLog lines = MongodLog.of(log);
    return ExitCodes.certain(this)
        .or(() -> DataVersions.in(lines))
        .or(() -> KnownErrors.in(lines))
        .orElseGet(() -> ExitCodes.likely(this, lines.lastError()));
  }
}
