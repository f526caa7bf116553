package io.setkeeper.manifests.template;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * The Secret with the TLS files that a set uses now. The sidecars copy them from the Secret that an
 * issuer writes, and do so in steps if the CA changes.
 *
 * <p>Pods mount both Secrets in one projected volume, in which the files of the later source win.
 * So a new set starts with the issued files, and the first copy hides them.
 *
 * @param issued the name of the issuer's Secret
 */
public record ActiveTlsSecret(String issued) {

  /** The one that a pod mounts, if any. */
  public static Optional<ActiveTlsSecret> of(PodTemplate pod) {
    return pod.volumes().stream().flatMap(it -> ofVolume(it).stream()).findFirst();
  }

  /** The one in a volume, if any. */
  public static Optional<ActiveTlsSecret> ofVolume(JsonNode volume) {
    JsonNode sources = Json.at(volume, "projected", "sources");
    return Fields.optional(sources.path(0), "secret", "name")
        .map(ActiveTlsSecret::new)
        .filter(it -> it.sources().equals(sources));
  }

  /** The entry that a pod sees in place of one that {@link SecretEntry#ofFile} has found. */
  public SecretEntry resolve(SecretEntry entry, Predicate<SecretEntry> exists) {
    SecretEntry copy = new SecretEntry(name(), entry.key());
    return issued.equals(entry.secret()) && exists.test(copy) ? copy : entry;
  }

  public String name() {
    return issued + "-active";
  }

  /** The sources of the projected volume. */
  public ArrayNode sources() {
    ArrayNode sources = Json.array();
    sources.addObject().putObject("secret").put("name", issued);
    sources.addObject().putObject("secret").put("name", name()).put("optional", true);
    return sources;
  }
}
