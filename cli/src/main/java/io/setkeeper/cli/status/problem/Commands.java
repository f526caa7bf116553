package io.setkeeper.cli.status.problem;

import io.setkeeper.cli.base.Environment;
import io.setkeeper.cli.base.ShellWord;
import io.setkeeper.cli.cluster.Place;
import io.setkeeper.cli.manifest.Manifests;

/**
 * The commands that a person can type to look further, or to help.
 *
 * @param place where the set runs
 * @param namespace the set's namespace
 */
public record Commands(Place place, String namespace) {

  /** Prints the log of a container. */
  public String logs(String pod, String container) {
    return "setkeeper logs %s -c %s%s".formatted(pod, container, options());
  }

  /** Continues, finishes or reverts an upgrade. */
  public String upgrade(String statefulSet, String option) {
    return "setkeeper upgrade statefulset/%s %s%s".formatted(statefulSet, option, options());
  }

  /**
   * Switches TLS on or off.
   *
   * @param how the verb's next words, such as {@code on --require}
   */
  public String tls(String how, String statefulSet) {
    return "setkeeper tls %s statefulset/%s%s".formatted(how, statefulSet, options());
  }

  /** Prints an entry of a Secret. */
  public String secret(String name, String key) {
    return "kubectl get secret %s -o jsonpath='{.data.%s}' -n %s%s | base64 -d"
        .formatted(name, key.replace(".", "\\."), namespace, kubectlOptions());
  }

  /** Gives the members other volumes. */
  public String resize(String statefulSet, String options) {
    return "setkeeper resize statefulset/%s %s%s".formatted(statefulSet, options, options());
  }

  /** Gives a StatefulSet three pods. */
  String scale(String statefulSet) {
    return "setkeeper scale statefulset/%s --replicas=3%s".formatted(statefulSet, options());
  }

  /** Lets a cordoned node take pods again. */
  String uncordon() {
    return "kubectl uncordon NODE" + kubectlOptions();
  }

  private String kubectlOptions() {
    return switch (place) {
      case Place.Sandbox(var folder) -> " --kubeconfig " + ShellWord.of("" + folder.kubeconfig());
      case Place.Cluster(var context) -> context.options();
    };
  }

  private String options() {
    return switch (place) {
      case Place.Sandbox(var folder) ->
          (namespace.equals(Manifests.DEFAULT_NAMESPACE) ? "" : " -n " + namespace)
              + folder.option(Environment.ofProcess());
      // The context may have a namespace of its own, so this one is always named.
      case Place.Cluster(var context) -> " -n " + namespace + context.options();
    };
  }
}
