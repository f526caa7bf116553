package io.setkeeper.manifests.template;

import io.setkeeper.manifests.json.Fields;

/**
 * The liveness probe of the mongod container, through which the sidecar has the kubelet restart a
 * stalled or hung mongod.
 *
 * <p>The probe waits for a minute on a named pipe, which the sidecar creates in a shared volume. It
 * fails only if it reads a line there. It succeeds if the sidecar is missing or stuck, which an
 * {@code httpGet} probe would not. It never contacts mongod, so a long startup recovery does not
 * fail it. It opens no socket, because runtime security tools take a shell whose input is a socket
 * for a reverse shell.
 *
 * <p>This needs no permission in Kubernetes, no capability and no shared process namespace, which
 * would show the ServiceAccount's token and the backups' credentials to mongod.
 */
public final class RestartProbe {
  /** The path at which mongod and the sidecar mount the shared volume. */
  public static final String DIRECTORY = "/run/setkeeper";

  /** The sidecar's variable for another path. */
  public static final String DIRECTORY_VARIABLE = "SETKEEPER_RESTART_DIR";

  /**
   * The pipe, within the volume. The volume's root has the sticky bit, and with {@code
   * fs.protected_fifos}, Linux does not let bash open another user's pipe there.
   */
  public static final String PIPE = "restart/pipe";

  /** The time for which one probe waits on the pipe. */
  public static final int WAIT_SECONDS = 60;

  /** The probe's output when it fails, which the kubelet puts into an Event. */
  public static final String MESSAGE = "the sidecar requested a restart";

  /**
   * The probe's script. It uses only builtins, so it does not fork. It opens the pipe for writing
   * too, because opening it only for reading would wait for the sidecar without a time limit.
   */
  public static final String SCRIPT =
      "if read -r -t %d 2>/dev/null <>%s/%s; then echo '%s'; exit 1; fi"
          .formatted(WAIT_SECONDS, DIRECTORY, PIPE, MESSAGE);

  /** The probe's action. */
  public static final String ACTION =
      """
      exec:
        command:
        - bash
        - "-c"
        - "%s"
      """
          .formatted(SCRIPT);

  /**
   * The container's field, without a grace period of its own. The kubelet counts a timeout as a
   * failure, so the timeout far exceeds the wait. A single failure is not enough for a restart,
   * because something else may have killed the script.
   */
  public static final String YAML =
      """
      livenessProbe:
      %s  initialDelaySeconds: 10
        periodSeconds: 1
        timeoutSeconds: 300
        failureThreshold: 2
      """
          .formatted(ACTION.indent(2));

  private RestartProbe() {}

  /** Whether a container has this probe. */
  public static boolean isIn(Container container) {
    return Fields.texts(container.tree(), "livenessProbe", "exec", "command").stream()
        .anyMatch(it -> it.contains(DIRECTORY + "/" + PIPE));
  }
}
