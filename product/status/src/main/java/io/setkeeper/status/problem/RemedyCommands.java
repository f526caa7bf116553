package io.setkeeper.status.problem;

import io.setkeeper.core.quorum.NodeFailure;
import io.setkeeper.core.users.Principal;
import io.setkeeper.manifests.template.HiddenVolume;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.RuntimeTarget;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commands that a person can type to investigate a problem, or to fix it.
 *
 * @param runtime where the set runs
 * @param namespace the set's namespace
 */
public record RemedyCommands(RuntimeTarget runtime, String namespace) {

  /** Prints the log of a container. */
  public String logs(String pod, String container) {
    return "setkeeper logs %s -c %s%s".formatted(pod, container, runtime.options(namespace));
  }

  /** Prints an entry of a Secret. */
  public String secret(String name, String key) {
    return "kubectl get secret %s -o jsonpath='{.data.%s}' -n %s%s | base64 -d"
        .formatted(name, key.replace(".", "\\."), namespace, runtime.kubectlOptions());
  }

  /**
   * What goes before a command of the CLI, so that it authenticates as an administrator. The
   * command does not run without the password. A pipe hides that kubectl has failed, so the shell
   * tests the value.
   *
   * @param admin the user of the pod's sidecar
   */
  public String asAdmin(PodTemplate pod, Optional<Principal> admin) {
    Optional<SecretEntry> password =
        pod.sidecars().stream().flatMap(it -> SecretEntry.ofPassword(it).stream()).findFirst();
    if (password.isEmpty() || admin.filter(it -> it.database().equals("admin")).isEmpty()) {
      return "MONGODB_USERNAME=\"${ADMIN_USERNAME:?}\" MONGODB_PASSWORD=\"${ADMIN_PASSWORD:?}\" ";
    }
    return "password=$(kubectl get secret %s -n %s%s -o %s | base64 -d) && MONGODB_USERNAME=%s MONGODB_PASSWORD=\"${password:?}\" "
        .formatted(
            ShellWord.of(password.get().secret()),
            namespace,
            runtime.kubectlOptions(),
            ShellWord.of("jsonpath={.data.%s}".formatted(password.get().key().replace(".", "\\."))),
            ShellWord.of(admin.orElseThrow().name()));
  }

  /** Copies entries of a Secret to the standby's Secret of the same name. */
  public String copyToStandby(String secret, String... keys) {
    String entries =
        Stream.of(keys)
            .map("%1$s: \"{{index .data \"%1$s\"}}\""::formatted)
            .collect(Collectors.joining(", "));
    return "kubectl get secret %1$s -n %2$s%3$s -o go-template='data: {%4$s}' | kubectl patch secret %1$s --patch-file /dev/stdin"
            .formatted(secret, namespace, runtime.kubectlOptions(), entries)
        + onStandby();
  }

  public String restartStandby(String statefulSet) {
    return "kubectl rollout restart statefulset/" + statefulSet + onStandby();
  }

  private String onStandby() {
    return " -n STANDBY_NAMESPACE "
        + (runtime.isLocal() ? "--kubeconfig STANDBY_DIR/kubeconfig" : "--context STANDBY_CONTEXT");
  }

  /** Runs a command of the CLI for an object, such as {@code statefulset/shop}. */
  public String setkeeper(String command, String object) {
    return "setkeeper %s %s%s".formatted(command, object, runtime.options(namespace));
  }

  /** Runs kubectl in the set's namespace. */
  public String kubectl(String words) {
    return "kubectl %s -n %s%s".formatted(words, namespace, runtime.kubectlOptions());
  }

  /** Restarts pods. */
  public String deletePods(List<String> pods) {
    return kubectl("delete pod " + String.join(" ", pods));
  }

  /** Restarts members with this spec, unless that would erase them. */
  public String restartMembers(List<String> pods, PodTemplate spec) {
    return HiddenVolume.isPossibleIn(spec) && !runtime.isLocal()
        ? "first read docs/reference/checks.md#a-hidden-volume, because a restart can erase the data"
        : deletePods(pods);
  }

  /** What a person can do about the failure of a pod's node, a sentence in each line. */
  String remedy(NodeFailure failure, NodeFailure.Volume volume) {
    return String.join(
        "\n",
        failure.remedy(volume, namespace, runtime.kubectlOptions(), runtime.options(namespace)));
  }

  /** Lets a cordoned node take pods again. */
  String uncordon() {
    return "kubectl uncordon NODE" + runtime.kubectlOptions();
  }
}
