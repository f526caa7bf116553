package io.setkeeper.manifests.template;

import io.setkeeper.manifests.json.Fields;
import java.util.Optional;
import java.util.regex.Pattern;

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

  /** The probe's output when it fails, which the kubelet puts into an Event. */
  public static final String MESSAGE = "the sidecar requested a restart";

  private static final Pattern PORT = Pattern.compile("/dev/tcp/[^/]+/(\\d{1,5})");

  private RestartProbe() {}

  /**
   * The container's field, without a grace period of its own.
   *
   * <p>The script uses only builtins, so it does not fork. It ignores SIGPIPE, because bash sends
   * the request line by line, and the sidecar may exit meanwhile. The kubelet counts a timeout as a
   * failure, so the timeout exceeds the longest run: Linux tries to connect for about 130 s, and
   * the script waits 90 s for the answer. A single failure is not enough for a restart, because
   * something else may have killed the script.
   *
   * @param port the sidecar's HTTP port
   */
  public static String yaml(int port) {
    return """
    livenessProbe:
      exec:
        command:
        - bash
        - "-c"
        - |
          trap '' PIPE
          { printf 'POST %s HTTP/1.0\\r\\nContent-Length: 0\\r\\n\\r\\n' >&0
            read -t 90 _ code _; } 2>/dev/null <>/dev/tcp/127.0.0.1/%d
          if [ "$code" = %d ]; then echo '%s'; exit 1; fi
      initialDelaySeconds: 10
      periodSeconds: 1
      timeoutSeconds: 300
      failureThreshold: 2
    """
        .formatted(PATH, port, RESTART, MESSAGE);
  }

  /** The port that a container's probe calls. Empty if the container does not have this probe. */
  public static Optional<Integer> portIn(Container container) {
    return Fields.texts(container.tree(), "livenessProbe", "exec", "command").stream()
        .filter(word -> word.contains(PATH))
        .flatMap(script -> PORT.matcher(script).results())
        .map(found -> Integer.valueOf(found.group(1)))
        .findFirst();
  }

  /** Whether a container has this probe. */
  public static boolean isIn(Container container) {
    return container
        .tree()
        .at("/livenessProbe/exec/command")
        .valueStream()
        .anyMatch(word -> word.asString("").contains(PATH));
  }
}
