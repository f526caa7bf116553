package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Access to the fields of untyped objects. */
final class Fields {
  /** The label in which every pod of a StatefulSet has its own name. */
  private static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

  private Fields() {}

  /** The string at a path; empty if it is absent, empty or not a string. */
  static Optional<String> text(GenericKubernetesResource object, Object... path) {
    Object value = object.get(path);
    return value instanceof String text && !text.isEmpty() ? Optional.of(text) : Optional.empty();
  }

  /** The whole number at a path. */
  static OptionalInt number(GenericKubernetesResource object, Object... path) {
    Object value = object.get(path);
    return value instanceof Number number ? OptionalInt.of(number.intValue()) : OptionalInt.empty();
  }

  /** The objects in the list at a path. */
  static List<Map<?, ?>> objects(GenericKubernetesResource object, Object... path) {
    Object value = object.get(path);
    return objects(value);
  }

  /** The objects among a list's elements; none if the value is not a list. */
  static List<Map<?, ?>> objects(@Nullable Object value) {
    if (!(value instanceof List<?> list)) {
      return List.of();
    }
    return list.stream()
        .<Map<?, ?>>mapMulti(
            (e, to) -> {
              if (e instanceof Map<?, ?> map) {
                to.accept(map);
              }
            })
        .toList();
  }

  /** Whether the object is being deleted. */
  static boolean deleting(GenericKubernetesResource object) {
    return object.getMetadata().getDeletionTimestamp() != null;
  }

  /** The owner that is the object's controller. */
  static Optional<OwnerReference> controller(GenericKubernetesResource object) {
    return object.getMetadata().getOwnerReferences().stream()
        .filter(owner -> Boolean.TRUE.equals(owner.getController()))
        .findFirst();
  }

  /**
   * The name of the StatefulSet that a pod belongs to. If a StatefulSet is deleted without its
   * pods, they have no controller until the next StatefulSet of that name takes them over. Until
   * then the label tells, with which every pod of a StatefulSet is created.
   */
  static Optional<String> statefulSet(GenericKubernetesResource pod) {
    Optional<OwnerReference> controller = controller(pod);
    if (controller.isPresent()) {
      return controller
          .filter(owner -> owner.getKind().equals("StatefulSet"))
          .map(OwnerReference::getName);
    }
    return Optional.ofNullable(pod.getMetadata().getLabels())
        .map(labels -> labels.get(POD_NAME))
        .filter(pod.getMetadata().getName()::equals)
        .map(name -> name.replaceFirst("-[0-9]+$", ""));
  }

  /** The ordinal in {@code <prefix>-<ordinal>}. */
  static OptionalInt ordinal(String name, String prefix) {
    if (!name.startsWith(prefix + "-")) {
      return OptionalInt.empty();
    }
    String digits = name.substring(prefix.length() + 1);
    return digits.matches("0|[1-9][0-9]{0,8}")
        ? OptionalInt.of(Integer.parseInt(digits))
        : OptionalInt.empty();
  }
}
