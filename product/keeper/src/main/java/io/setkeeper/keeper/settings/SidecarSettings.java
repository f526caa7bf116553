package io.setkeeper.keeper.settings;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.manifests.template.SidecarContract;
import io.setkeeper.mongodb.connection.MongodAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The sidecar's settings. They can be printed: secrets are left out.
 *
 * @param pod the name of this pod
 * @param namespace the namespace of this pod
 * @param podLabels the labels that every pod of the set has
 * @param service the governing Service, which is part of the members' host names; empty for the
 *     StatefulSet's own {@code serviceName}
 * @param domain the cluster's domain
 * @param port the port of every mongod
 * @param ownMongod the address of this pod's mongod
 * @param access authentication and TLS for the mongods
 * @param longestWait the longest wait between two passes; events end it earlier
 * @param configServer whether a set is initiated with {@code configsvr: true}
 * @param api the address of the API server
 * @param serviceAccount the directory with {@code token}, {@code ca.crt} and {@code namespace}
 * @param restartDirectory the volume for the restart probe's pipe, which a pod may lack
 * @param http the address for health, metrics and the preStop hook; empty to serve none of them
 * @param stuckAfter the time without a pass after which the sidecar counts as stuck
 * @param notes what a person should know about how the settings were understood
 */
public record SidecarSettings(
    String pod,
    String namespace,
    Map<String, String> podLabels,
    Optional<String> service,
    String domain,
    int port,
    HostPort ownMongod,
    MongodAccess access,
    Duration longestWait,
    boolean configServer,
    HostPort api,
    Path serviceAccount,
    Path restartDirectory,
    Optional<HostPort> http,
    Duration stuckAfter,
    LogSettings log,
    List<String> notes) {
  /** The default port of {@code http}. */
  public static final int DEFAULT_HTTP_PORT = SidecarContract.HTTP_PORT;

  /**
   * The settings of the log.
   *
   * @param json whether to write JSON objects, one per line
   * @param level the lowest level that is logged: error, warn, info or debug
   */
  public record LogSettings(boolean json, String level) {}

  public SidecarSettings {
    podLabels = Map.copyOf(podLabels);
    notes = List.copyOf(notes);
  }
}
