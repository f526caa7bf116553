package io.setkeeper.cli.status;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.StoppedSandbox;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.cli.option.TargetOptions;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeContext;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.ObjectArgument;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.sandbox.SavedLogs;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code setkeeper logs}. */
@Command(
    name = "logs",
    description = {
      "Prints the log of a container, even if the sandbox is stopped.",
      KubernetesPermissions.WHICH_CLUSTER_TO_READ
    })
public final class LogsCommand implements Callable<Integer> {
  @Mixin private Streams streams = new Streams();
  @Mixin private TargetOptions runtime = new TargetOptions();

  @Parameters(paramLabel = "POD", description = "For example mongo-0.")
  private String pod = "";

  @Option(
      names = {"-c", "--container"},
      paramLabel = "CONTAINER",
      description = "The container. The default is the pod's first one.")
  private Optional<String> container = Optional.empty();

  @Option(
      names = {"-f", "--follow"},
      description = "Keeps printing new log lines.")
  private boolean follow;

  @Override
  public Integer call() throws InterruptedException {
    try {
      runtime.with(KubernetesPermissions.TO_READ_LOGS, this::print);
    } catch (StoppedSandbox stopped) {
      if (!printSaved(stopped)) {
        runtime.readingInsteadOf(stopped, KubernetesPermissions.TO_READ_LOGS, this::print);
      }
    }
    return ExitCode.OK;
  }

  private String podName() {
    return pod.startsWith("pod/") ? pod.substring("pod/".length()) : pod;
  }

  /**
   * Prints what a sandbox has left behind, for example after {@code up} has given up.
   *
   * @return whether the sandbox had the pod
   */
  private boolean printSaved(StoppedSandbox stopped) {
    SavedLogs logs = new SavedLogs(stopped.directory().path());
    String namespace = runtime.namespaceOrOnly(() -> logs.namespaces(podName()));
    Optional<? extends JsonNode> found = logs.pod(namespace, podName());
    if (found.isEmpty()) {
      return false;
    }
    String log = logs.log(namespace, podName(), choose(found.get())).orElse("");
    stopped
        .current()
        .map(KubeContext::options)
        .map("This log is from the stopped sandbox. For the current context, add%s"::formatted)
        .ifPresent(streams.err()::println);
    streams.print(log);
    return true;
  }

  private Ref print(KubeSession opened) {
    String name = podName();
    Kube kube = opened.kube();
    Ref ref = Ref.to(Kind.POD, opened.namespace(), name);
    JsonNode found = ObjectArgument.require(kube, ref);
    String chosen = choose(found);
    if (follow) {
      kube.followLog(ref, chosen, streams::println);
    } else {
      streams.print(kube.logs(ref, chosen));
    }
    return ref;
  }

  private String choose(JsonNode found) {
    List<String> names =
        PodTemplate.ofSpec(found.path("spec")).allContainers().stream()
            .map(Container::name)
            .toList();
    String chosen = container.orElseGet(names::getFirst);
    if (!names.contains(chosen)) {
      throw new CommandException(
          "The pod %s has no container '%s'".formatted(podName(), chosen),
          "It has: " + String.join(", ", names));
    }
    return chosen;
  }
}
