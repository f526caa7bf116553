package io.setkeeper.authoring.create;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.KubernetesVersion;
import io.setkeeper.remote.cluster.Kube;
import java.util.List;
import java.util.Optional;

/**
 * The advice to install deploy/admission-policy.yaml, which limits the sidecars' tokens. The policy
 * is cluster-scoped and shared by all sets, so it is never among a set's manifests: their owner
 * needs no cluster-wide permission, and can't remove another set's protection.
 */
public final class AdmissionPolicy {
  /** The names of the policies in the file, and of their bindings. */
  public static final List<String> NAMES = List.of("setkeeper-sidecar", "setkeeper-snapshot");

  private static final KubernetesVersion SINCE = KubernetesVersion.v1(30);
  private static final String API = "/apis/admissionregistration.k8s.io/v1";
  private static final String POLICIES = "validatingadmissionpolicies";
  private static final String BINDINGS = "validatingadmissionpolicybindings";

  /** Whether a Kubernetes cluster enforces the policy. */
  public enum State {
    ENFORCED,
    MISSING,
    UNSUPPORTED,
    UNKNOWN
  }

  private AdmissionPolicy() {}

  /**
   * The paragraph for the output of {@code create}; empty if the target has no such policies.
   *
   * @param cluster the options that name the cluster, with a space before each
   */
  static String advice(Optional<KubernetesVersion> target, String cluster) {
    if (target.isPresent() && !target.get().has(SINCE)) {
      return "";
    }
    return """

    Limit the sidecars' tokens, once for each Kubernetes cluster%s. If you may not, ask its administrator:
      %s
    """
        .formatted(target.isEmpty() ? " (%s or later)".formatted(SINCE) : "", command(cluster));
  }

  /** The command that installs it. */
  public static String command(String cluster) {
    return "setkeeper admission-policy | kubectl apply%s -f -".formatted(cluster);
  }

  /** Reads whether a cluster enforces it. */
  public static State state(Kube kube) {
    try {
      if (!servesPolicies(kube)) {
        return State.UNSUPPORTED;
      }
      return NAMES.stream().allMatch(it -> isEnforced(kube, it)) ? State.ENFORCED : State.MISSING;
    } catch (ApiException unreadable) {
      return State.UNKNOWN;
    }
  }

  private static boolean servesPolicies(Kube kube) {
    return kube.findAt(API).stream()
        .flatMap(group -> Fields.objects(group, "resources").stream())
        .anyMatch(resource -> Json.text(resource, "name").equals(POLICIES));
  }

  private static boolean isEnforced(Kube kube, String name) {
    return kube.findAt(String.join("/", API, POLICIES, name)).isPresent()
        && kube.findAt(String.join("/", API, BINDINGS, name))
            .filter(it -> Fields.texts(it, "spec", "validationActions").contains("Deny"))
            .isPresent();
  }
}
