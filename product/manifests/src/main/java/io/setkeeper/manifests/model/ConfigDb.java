package io.setkeeper.manifests.model;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.MongodSpec;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The address of the config servers, as a mongos takes it with {@code --configdb}.
 *
 * @param hosts each as {@code host:port}
 */
public record ConfigDb(String setName, List<String> hosts) {
  private static final int SEEDS = 3;

  public ConfigDb {
    hosts = List.copyOf(hosts);
  }

  /** The address of a StatefulSet whose pods form a replica set. */
  public static ConfigDb of(StatefulSetObject config, ConfigMaps configMaps, String namespace) {
    MongodSpec mongod = config.template(configMaps).member().orElseThrow();
    return new ConfigDb(
        mongod.setName().orElse(config.name()),
        IntStream.range(0, Math.max(1, config.replicas()))
            .mapToObj(index ->
                "%s-%d.%s.%s.svc.%s:%d"
                    .formatted(
                        config.name(),
                        config.firstOrdinal() + index,
                        config.service(),
                        namespace,
                        config.domain(),
                        mongod.port()))
            .toList());
  }

  /** The option's value. A router learns the other members from the first ones. */
  public String seeds() {
    return setName + "/" + hosts.stream().limit(SEEDS).collect(Collectors.joining(","));
  }

  /** Whether a value of the option names this set, and one of its pods or their Service. */
  public boolean isReachedBy(String value) {
    return value.startsWith(setName + "/")
        && Stream.of(value.substring(setName.length() + 1).split(",", -1))
            .anyMatch(seed -> hosts.stream().anyMatch(host -> leadsTo(seed.strip(), host)));
  }

  /**
   * A name may lack its last labels. The domain is not compared, because the files may not show it.
   */
  private static boolean leadsTo(String seed, String host) {
    String[] parts = seed.split(":", 2);
    String name = (parts[0] + ".").replaceFirst("\\.svc\\..*", ".svc.");
    String service = host.substring(host.indexOf('.') + 1);
    return host.endsWith(
            ":" + (parts.length > 1 ? parts[1] : Integer.toString(HostPort.DEFAULT_PORT)))
        && (service.startsWith(name) || (parts[0].contains(".") && host.startsWith(name)));
  }
}
