package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.ImageUser;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.text.Edit;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule for sets in a namespace that enforces the Pod Security Standard "restricted", which
 * accepts no pod that may run as root. Elsewhere, the user of mongod stays: the files of an
 * existing volume may belong to root.
 */
public final class RestrictedNamespace implements Rule.OfSet {
  private static final String ENFORCE = "pod-security.kubernetes.io/enforce";
  private static final String CONTEXT = "securityContext";

  private static final String CONTAINER =
      """
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop:
          - ALL
      """;

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return isEnforced(set.item(), bundle)
        ? Stream.concat(
            pod(set).stream(),
            set.template().allContainers().stream().flatMap(c -> container(set, c).stream()))
        : Stream.empty();
  }

  /** Whether the files show that the object's namespace enforces the standard. */
  public static boolean isEnforced(Item item, Bundle bundle) {
    String namespace = bundle.namespace(item);
    return bundle
        .items("Namespace")
        .filter(n -> n.name().equals(namespace))
        .anyMatch(n -> Json.text(n.tree(), "metadata", "labels", ENFORCE).equals("restricted"));
  }

  /**
   * The user who owns mongod's files: the one that its container names, or else the image's. It is
   * never guessed, because a mongod of another user can't open them.
   */
  public static Optional<Integer> user(DeclaredSet set) {
    return Optional.of(Fields.number(set.mongod().tree(), 0, CONTEXT, "runAsUser"))
        .filter(user -> user > 0)
        .or(ImageUser.of(set.mongod().image())::id);
  }

  private static Optional<Step> pod(DeclaredSet set) {
    return user(set)
        .filter(_ -> !set.pod().has(CONTEXT))
        .map(user ->
            Step.of(
                set.item(),
                new Edit.Put(PodPaths.POD, context(set, user), Optional.of("containers")),
                "the pod's securityContext, with user " + user,
                "its namespace enforces the Pod Security Standard \"restricted\""));
  }

  private static String context(DeclaredSet set, int user) {
    return """
    securityContext:
      runAsNonRoot: true
      runAsUser: %1$s%2$s
      fsGroup: %1$s
      seccompProfile:
        type: RuntimeDefault
    """
        .formatted(user, group(set, user));
  }

  /** Only the official image has a group of its user's number. Otherwise the group stays. */
  private static String group(DeclaredSet set, int user) {
    ImageUser own = ImageUser.of(set.mongod().image());
    return own == ImageUser.OFFICIAL && own.id().equals(Optional.of(user))
        ? "\n  runAsGroup: " + user
        : "";
  }

  private static Optional<Step> container(DeclaredSet set, Container container) {
    return container.tree().has(CONTEXT)
        ? Optional.empty()
        : Optional.of(
            Step.of(
                set.item(),
                new Edit.Put(container.at(), CONTAINER, Optional.empty()),
                "container %s: securityContext with no privileges".formatted(container.name()),
                "its namespace enforces the Pod Security Standard \"restricted\""));
  }
}
