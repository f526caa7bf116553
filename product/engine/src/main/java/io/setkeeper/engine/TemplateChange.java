package io.setkeeper.engine;

import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.MongodSpec;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The difference between a StatefulSet's pod template and its pods. Pure. */
public record TemplateChange(ObservedSet set) {
  /**
   * Whether pods are being replaced. Pods that are only added do not count. With {@code OnDelete},
   * the controller never reports the end, so all pods being new and ready is the end.
   */
  public boolean isRollingOut() {
    StatefulSetObject view = set.view();
    return outdated().findAny().isPresent()
        || (!view.currentRevision().equals(view.updateRevision())
            && (view.updatedReplicas() < set.pods() || !set.status().healthy()));
  }

  /** A setting of mongod in the template. */
  public <T> Optional<T> present(Function<MongodSpec, T> setting) {
    return set.view().template(ConfigMaps.NONE).member().map(setting);
  }

  /** The same setting in a pod that is still to be replaced, if it is another one. */
  public <T> Optional<T> former(Function<MongodSpec, T> setting) {
    Optional<T> present = present(setting);
    return outdated()
        .flatMap(pod -> pod.template(ConfigMaps.NONE).member().stream())
        .map(setting)
        .filter(it -> !present.equals(Optional.of(it)))
        .findFirst();
  }

  /** An annotation in the template; empty if it has none. */
  public String annotation(String key) {
    return new StatefulSetObject(set.statefulSet()).podAnnotation(key);
  }

  /** Whether a pod that is still to be replaced lacks this annotation of the template. */
  public boolean changes(String key) {
    return !annotation(key).isEmpty()
        && outdated().anyMatch(pod -> !Meta.annotation(pod.tree(), key).equals(annotation(key)));
  }

  private Stream<PodObject> outdated() {
    String revision = set.view().updateRevision();
    return set.podObjects().stream()
        .map(PodObject::new)
        .filter(pod -> !revision.isEmpty() && !pod.revision().equals(revision));
  }
}
