package io.setkeeper.manifests.template;

/**
 * The liveness probe of the mongod container, through which the sidecar has the kubelet restart a
 * stalled or hung mongod.
 *
 * <p>The probe sends a request to the sidecar, which answers it after a minute, or as soon as it
 * decides on a restart. The probe fails only on that explicit answer. It succeeds if the sidecar is
 * missing, stuck or too old, which an {@code httpGet} probe would not. It never contacts mongod, so
 * a long startup recovery does not fail it.
 *
 * <p>This needs no permission in Kubernetes, no capability and no shared process namespace, which
 * would show the ServiceAccount's token and the backups' credentials to mongod.
 */
public final class RestartProbe {
  /** The sidecar's path. It accepts only POST requests from inside the pod. */
  public static final String PATH = "/restart-probe";

  /** The HTTP status with which the sidecar requests the restart. */
  public static final int RESTART = 410;

  private RestartProbe() {}

  /** Whether a container has this probe. */
  public static boolean isIn(Container container) {
    return container
        .tree()
        .at("/livenessProbe/exec/command")
        .valueStream()
        .anyMatch(word -> word.asString("").contains(PATH));
  }
}
