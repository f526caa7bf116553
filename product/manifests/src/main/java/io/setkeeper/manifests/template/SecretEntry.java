package io.setkeeper.manifests.template;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * One entry of a Secret.
 *
 * @param secret the Secret's name
 * @param key the entry's key
 */
public record SecretEntry(String secret, String key) {
  /** What separates the words of a shell script. */
  private static final String BETWEEN_WORDS = "[\\s;&|<>()\"']+";

  /** A command of a shell script that copies files, with its arguments. */
  private static final Pattern COPY = Pattern.compile("\\b(cp|install)\\s[^;&|\\n]*");

  /**
   * The entry that a file of a container comes from. An init container may have copied it to an
   * emptyDir, because mongod refuses a key file that others can read. Empty if it comes from
   * elsewhere, or if the manifest does not show it.
   *
   * @param pod the pod's spec
   */
  public static Optional<SecretEntry> ofFile(JsonNode pod, Container container, String path) {
    MountedFiles files = new MountedFiles(pod, container, ConfigMaps.NONE);
    return files
        .mount(path)
        .flatMap(mount -> {
          String volume = Json.text(mount, "name");
          String file = MountedFiles.relative(mount, path);
          return Json.has(files.volume(volume), "emptyDir")
              ? copied(pod, volume, file)
              : in(files.volume(volume), file);
        });
  }

  /** The entry with a sidecar's password. */
  public static Optional<SecretEntry> ofPassword(Container sidecar) {
    return ofVariable(sidecar, List.of("MONGODB_PASSWORD", "MONGO_PASSWORD"));
  }

  /** The entry that a container's variable comes from; the first of these names counts. */
  public static Optional<SecretEntry> ofVariable(Container container, List<String> names) {
    return names.stream()
        .flatMap(
            name -> container.env().stream().filter(entry -> Json.text(entry, "name").equals(name)))
        .findFirst()
        .map(entry -> Json.at(entry, "valueFrom", "secretKeyRef"))
        .filter(JsonNode::isObject)
        .map(from -> new SecretEntry(Json.text(from, "name"), Json.text(from, "key")));
  }

  /** Whether an init container copies this entry as it is, with {@code cp} or {@code install}. */
  public boolean isCopied(JsonNode pod) {
    return PodTemplate.ofSpec(pod).initContainers().stream()
        .flatMap(init ->
            COPY.matcher(text(init)).results().flatMap(copy -> read(pod, init, copy.group(), key)))
        .anyMatch(this::equals);
  }

  private static String text(Container init) {
    return String.join(" ", init.arguments().stream().map(Argument::text).toList());
  }

  private static Optional<SecretEntry> in(JsonNode volume, String file) {
    if (Json.has(volume, "secret")) {
      return in(volume.path("secret"), "secretName", file);
    }
    Optional<ActiveTlsSecret> active = ActiveTlsSecret.ofVolume(volume);
    if (active.isPresent()) {
      return Optional.of(new SecretEntry(active.get().issued(), file));
    }
    List<JsonNode> sources =
        Fields.objects(volume, "projected", "sources").stream()
            .map(source -> source.path("secret"))
            .filter(JsonNode::isObject)
            .toList();
    return sources.stream()
        .filter(source -> sources.size() == 1 || !source.path("items").isEmpty())
        .flatMap(source -> in(source, "name", file).stream())
        .findFirst();
  }

  private static Optional<SecretEntry> in(JsonNode source, String name, String file) {
    String secret = Json.text(source, name);
    return source.path("items").isEmpty()
        ? Optional.of(new SecretEntry(secret, file))
        : Fields.objects(source, "items").stream()
            .filter(item -> Json.text(item, "path").equals(file))
            .map(item -> new SecretEntry(secret, Json.text(item, "key")))
            .findFirst();
  }

  /**
   * The entry that an init container copies to a volume. If it copies several, it is the one with
   * the file's name.
   */
  private static Optional<SecretEntry> copied(JsonNode pod, String volume, String file) {
    String name = file.substring(file.lastIndexOf('/') + 1);
    List<SecretEntry> sources =
        PodTemplate.ofSpec(pod).initContainers().stream()
            .filter(init -> init.volumeNames().anyMatch(volume::equals))
            .flatMap(init -> read(pod, init, text(init), name))
            .distinct()
            .toList();
    return sources.size() == 1
        ? Optional.of(sources.getFirst())
        : sources.stream().filter(source -> source.key().equals(name)).findFirst();
  }

  /**
   * The entries whose files an init container's text names. It may name a directory, or use a
   * pattern.
   */
  private static Stream<SecretEntry> read(JsonNode pod, Container init, String text, String name) {
    MountedFiles files = new MountedFiles(pod, init, ConfigMaps.NONE);
    return Stream.of(text.split(BETWEEN_WORDS, -1))
        .map(word -> word.replaceFirst("/\\*?$", ""))
        .flatMap(word ->
            files.mount(word).stream()
                .flatMap(mount -> {
                  String file = MountedFiles.relative(mount, word);
                  return in(files.volume(Json.text(mount, "name")), file.isEmpty() ? name : file)
                      .stream();
                }));
  }
}
