package io.setkeeper.kubernetes;

import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The objects of one kind that belong to a StatefulSet. Their names identify them, but the API
 * server can't select by the beginning of a name. So it selects by labels, where that is safe, and
 * the reader drops every other name while it arrives.
 *
 * @param labels what the API server selects by
 * @param names which of those objects are kept
 * @param onlyMetadata whether spec and status are not needed
 */
record Selection(
    Kind kind, Map<String, String> labels, Predicate<String> names, boolean onlyMetadata) {

  /** The pods with the labels and a name of the StatefulSet. Other sets may share the labels. */
  static Selection pods(String statefulSet, Map<String, String> labels) {
    return new Selection(
        Kind.POD, labels, name -> StatefulSetObject.ordinal(name, statefulSet).isPresent(), false);
  }

  /**
   * The PVCs that a pod of the StatefulSet would mount, at any ordinal.
   *
   * <p>They are evidence against a second initiation, so none may be missed. Kubernetes gives a pod
   * the PVC that has the right name, whatever its labels are. A PVC that was made by hand,
   * restored, or left by an earlier StatefulSet may lack the selector's labels, and its ordinal may
   * be far above {@code replicas}. So neither labels nor a range of ordinals narrow the request.
   */
  static Selection pvcs(StatefulSetObject statefulSet) {
    List<String> prefixes = StateMapper.pvcPrefixes(statefulSet);
    return new Selection(
        Kind.PERSISTENT_VOLUME_CLAIM,
        Map.of(),
        name ->
            prefixes.stream()
                .anyMatch(prefix -> StatefulSetObject.ordinal(name, prefix).isPresent()),
        true);
  }
}
