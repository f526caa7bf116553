package io.setkeeper.e2e;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.stream.Stream;

/** The containers of a pod. A native sidecar is among its init containers. */
final class Containers {
  private Containers() {}

  static Stream<Container> of(PodSpec pod) {
    return Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream());
  }

  static Container named(PodSpec pod, String name) {
    return of(pod).filter(it -> it.getName().equals(name)).findFirst().orElseThrow();
  }

  static Stream<ContainerStatus> statuses(Pod pod) {
    return Stream.concat(
        pod.getStatus().getInitContainerStatuses().stream(),
        pod.getStatus().getContainerStatuses().stream());
  }
}
