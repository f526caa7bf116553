package io.setkeeper.status.diagnosis;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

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
            references(pod),
            pod.server().stream().flatMap(server -> files(pod, server)),
            Fields.optional(pod.spec(), "serviceAccountName")
                .map(name -> new Dependency(Kind.SERVICE_ACCOUNT, name, Optional.empty()))
                .stream())
        .flatMap(it -> it)
        .filter(it -> !it.name.isEmpty())
        .distinct();
  }

  private static Stream<Dependency> references(PodTemplate pod) {
    return new PodReferences(pod.spec())
        .required()
        .filter(it -> it.kind() != Kind.PERSISTENT_VOLUME_CLAIM)
        .map(it ->
            new Dependency(
                it.kind(), it.name(), Optional.of(it.key()).filter(key -> !key.isEmpty())));
  }

  /** A volume without {@code items} names no keys, but the server's options do. */
  private static Stream<Dependency> files(PodTemplate pod, MongodSpec server) {
    return FILE_OPTIONS.stream()
        .flatMap(option -> server.value(option).stream())
        .flatMap(
            path -> server.mount(pod.spec(), path).flatMap(mount -> file(mount, path)).stream());
  }

  private static Optional<Dependency> file(MongodSpec.Mount mount, String path) {
    boolean isSecret = mount.volume().has("secret");
    return Optional.of(mount.volume().path(isSecret ? "secret" : "configMap"))
        .filter(it -> it.path("items").isEmpty())
        .map(it ->
            new Dependency(
                isSecret ? Kind.SECRET : Kind.CONFIG_MAP,
                PodReferences.nameIn(it),
                Optional.of(mount.inVolume(path))));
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
        .flatMap(object ->
            key.filter(it ->
                Stream.of("data", "binaryData", "stringData")
                    .noneMatch(field -> object.path(field).has(it))))
        .map(it -> "the %s %s has no key %s".formatted(kind.kind(), name, it));
  }
}
