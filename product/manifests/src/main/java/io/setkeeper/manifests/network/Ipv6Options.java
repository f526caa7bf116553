package io.setkeeper.manifests.network;

import io.setkeeper.manifests.option.OptionEditor;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What a mongod's options say about IPv6. Without {@code --ipv6}, mongod neither listens on an IPv6
 * address nor connects to one, whatever it is told to bind.
 */
public record Ipv6Options(MongodSpec mongod) {
  /** The switch. */
  public static final String FLAG = "--ipv6";

  private static final String SOME = "--bind_ip";
  private static final String ALL = "--bind_ip_all";

  /** Whether mongod has the switch. */
  public boolean isOn() {
    return mongod.option(FLAG).filter(option -> !option.value().equals("false")).isPresent();
  }

  /** Whether mongod is bound to addresses of which none can be the pod's IPv6 address. */
  public boolean bindsOnlyIpv4() {
    return mongod.gaps().isEmpty()
        && !mongod.has(ALL)
        && mongod
            .value(SOME)
            .filter(addresses ->
                Stream.of(addresses.split(",", -1))
                    .allMatch(it -> it.strip().matches("localhost|[0-9.]+|::1|/.*")))
            .isPresent();
  }

  /**
   * The change after which mongod listens on its pod's IPv6 address, as the start of a sentence.
   * Empty if it does already, or if its options are not all known.
   */
  public Optional<String> remedy() {
    List<String> changes = new ArrayList<>();
    if (!isOn() && mongod.gaps().isEmpty()) {
      changes.add(FLAG);
    }
    if (bindsOnlyIpv4()) {
      changes.add("%s in place of %s".formatted(ALL, SOME));
    }
    return changes.isEmpty()
        ? Optional.empty()
        : Optional.of("Start mongod with " + String.join(", and with ", changes));
  }

  /**
   * mongod's container after that change. Empty if none is needed, or if it can't be made on the
   * command line.
   */
  public Optional<JsonNode> edited(PodTemplate template) {
    List<List<String>> added = new ArrayList<>();
    if (bindsOnlyIpv4()) {
      added.add(List.of(ALL));
    }
    if (!isOn() && mongod.gaps().isEmpty()) {
      added.add(List.of(FLAG));
    }
    return added.isEmpty()
        ? Optional.empty()
        : new OptionEditor(template, mongod)
            .replace(flag -> flag.equals(SOME) && bindsOnlyIpv4(), added, Set.of());
  }
}
