package io.setkeeper.remote.cluster;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.kubeconfig.ApiConnection;
import io.setkeeper.remote.kubeconfig.Kubeconfig;
import io.setkeeper.remote.kubeconfig.KubeconfigContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * A context of a kubeconfig, which names a cluster for kubectl.
 *
 * @param file the kubeconfig, if the user has named one
 * @param environment the variables that name the kubeconfig and the proxies
 */
public record KubeContext(Optional<Path> file, KubeconfigContext context, Environment environment) {

  /**
   * Reads a context. No request is sent yet.
   *
   * @param kubeconfig the file; by default those that kubectl uses: the files in {@code
   *     KUBECONFIG}, or {@code ~/.kube/config}
   * @param context the context's name; by default the current context
   * @throws CommandException if there is no such file or context
   */
  public static KubeContext read(
      Optional<Path> kubeconfig, Optional<String> context, Environment environment) {
    return new KubeContext(
        kubeconfig, Kubeconfig.read(kubeconfig, environment).context(context), environment);
  }

  /**
   * The context of the pod in which this process runs.
   *
   * @throws CommandException if it runs in none, or if the pod has no ServiceAccount token
   */
  public static KubeContext ofPod(Environment environment) {
    Path serviceAccount = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    String host =
        environment
            .get("KUBERNETES_SERVICE_HOST")
            .orElseThrow(() ->
                new CommandException(
                    "KUBERNETES_SERVICE_HOST is not set", "Outside a pod, use the setkeeper CLI"));
    int port = Integer.parseInt(environment.get("KUBERNETES_SERVICE_PORT").orElse("443"));
    try {
      return new KubeContext(
          Optional.empty(),
          KubeconfigContext.ofPod(serviceAccount, new HostPort(host, port)),
          environment);
    } catch (IOException e) {
      throw new CommandException(
          "The ServiceAccount's files in %s can't be read: %s".formatted(serviceAccount, e),
          "Set automountServiceAccountToken: true in the pod");
    }
  }

  /** The context's name. */
  public String name() {
    return context.name();
  }

  /** The options that name this context in a command, with a space before each. */
  public String options() {
    if (context.isOfPod()) {
      return "";
    }
    return file.map(path -> " --kubeconfig " + ShellWord.of(path.toString())).orElse("")
        + " --context "
        + ShellWord.of(name());
  }

  /** The context's namespace, or else {@code default}. */
  public String namespace() {
    return context.namespace();
  }

  /** The address of the API server. */
  public String server() {
    return context.server().toString();
  }

  /**
   * Opens a client. No request is sent yet, but a credential plugin runs.
   *
   * @throws CommandException if the context's credentials or certificates can't be used
   */
  public Kube open() {
    try {
      return new Kube(ApiConnection.open(context, environment));
    } catch (KubernetesClientException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new CommandException(
          "The certificates of context %s can't be used: %s".formatted(name(), cause.getMessage()),
          "Test them: kubectl --context %s get pods".formatted(name()));
    }
  }
}
