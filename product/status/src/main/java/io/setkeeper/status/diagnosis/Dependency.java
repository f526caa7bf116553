package io.setkeeper.status.diagnosis;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.Mongod;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * An object, or one of its keys, without which a pod can't start. Pure.
 *
 * @param key empty if the object only has to exist
 */
record Dependency(Kind kind, String name, Optional<String> key) {
  private static final List<String> FILE_OPTIONS =
      List.of(
          "--tlsCertificateKeyFile",
          "--sslPEMKeyFile",
          "--tlsCAFile",
          "--sslCAFile",
          "--tlsClusterFile",
          "--tlsClusterCAFile",
          "--tlsCRLFile",
          "--keyFile",
          "--config",
          "-f");

  /** The dependencies of a pod. Optional references don't count. */
  static Stream<Dependency> of(PodTemplate pod) {
    return Stream.of(
            references(pod, Kind.SECRET, "secret"),
            references(pod, Kind.CONFIG_MAP, "configMap"),
            pod.server().stream().flatMap(server -> files(pod, server)),
            Fields.optional(pod.spec(), "serviceAccountName")
                .map(name -> new Dependency(Kind.SERVICE_ACCOUNT, name, Optional.empty()))
                .stream())
        .flatMap(it -> it)
        .filter(it -> !it.name.isEmpty())
        .distinct();
  }

  /** Volumes, projected volumes, {@code envFrom} and {@code env}. */
  private static Stream<Dependency> references(PodTemplate pod, Kind kind, String field) {
    return Stream.of(field, field + "Ref", field + "KeyRef")
        .flatMap(it -> pod.spec().findValues(it).stream())
        .filter(reference -> !Fields.flag(reference, "optional"))
        .flatMap(
            reference ->
                Stream.concat(Stream.of(reference), reference.path("items").valueStream())
                    .map(
                        it -> new Dependency(kind, nameIn(reference), Fields.optional(it, "key"))));
  }

  /** A volume without {@code items} names no keys, but the server's options do. */
  private static Stream<Dependency> files(PodTemplate pod, Mongod server) {
    return FILE_OPTIONS.stream()
        .flatMap(option -> server.value(option).stream())
        .flatMap(
            path -> server.mount(pod.spec(), path).flatMap(mount -> file(mount, path)).stream());
  }

  private static Optional<Dependency> file(Mongod.Mount mount, String path) {
    boolean isSecret = mount.volume().has("secret");
    return Optional.of(mount.volume().path(isSecret ? "secret" : "configMap"))
        .filter(it -> it.path("items").isEmpty())
        .map(
            it ->
                new Dependency(
                    isSecret ? Kind.SECRET : Kind.CONFIG_MAP,
                    nameIn(it),
                    Optional.of(mount.inVolume(path))));
  }

  private static String nameIn(JsonNode reference) {
    return Json.text(reference, "name") + Json.text(reference, "secretName");
  }

  /** The object, as kubectl names it. */
  String object() {
    return kind.kind().toLowerCase(Locale.ROOT) + "/" + name;
  }

  /** What is missing; empty if nothing is, or if the object can't be read. */
  Optional<String> fault(ObjectLookup objects) {
    if (objects.isMissing(kind, name)) {
      return Optional.of("the %s %s does not exist".formatted(kind.kind(), name));
    }
    return objects
        .find(kind, name)
        .flatMap(
            object ->
                key.filter(
                    it ->
                        Stream.of("data", "binaryData", "stringData")
                            .noneMatch(field -> object.path(field).has(it))))
        .map(it -> "the %s %s has no key %s".formatted(kind.kind(), name, it));
  }
}
