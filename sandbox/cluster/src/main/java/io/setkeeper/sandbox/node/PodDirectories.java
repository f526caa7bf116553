package io.setkeeper.sandbox.node;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.pod.ServiceAccountToken;
import io.setkeeper.manifests.template.ActiveTlsSecret;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.system.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The volumes of a pod, as directories on this machine. PVCs and emptyDir volumes are directories.
 * ConfigMaps, Secrets and the downward API become files, written when a container starts. Those of
 * a Secret are written again when it changes.
 *
 * @param directory the pod's own directory
 */
record PodDirectories(Path directory) {
  /**
   * The directory or file for each mountPath of a container.
   *
   * @throws ConfigMissingException a referenced object or key does not exist
   */
  Map<String, Path> mounts(ObjectNode pod, ObjectNode container, Environment.Objects objects) {
    Map<String, Path> volumes = new HashMap<>();
    for (ObjectNode volume : Fields.objects(pod, "spec", "volumes")) {
      volumes.put(Json.text(volume, "name"), path(pod, volume, objects));
    }
    Map<String, Path> mounts = new LinkedHashMap<>();
    for (ObjectNode mount : Fields.objects(container, "volumeMounts")) {
      String name = Json.text(mount, "name");
      Path volume =
          Optional.ofNullable(volumes.get(name))
              .orElseThrow(
                  () -> new ConfigMissingException("no volume \"" + name + "\" in the pod"));
      String mountPath = Json.text(mount, "mountPath").replaceFirst("(?<=.)/$", "");
      mounts.put(mountPath, within(volume, Json.text(mount, "subPath"), "subPath"));
    }
    return mounts;
  }

  /** Writes the files of a Secret again, because it has changed. */
  void update(ObjectNode pod, String secret, Environment.Objects objects) {
    for (ObjectNode volume : Fields.objects(pod, "spec", "volumes")) {
      if (new PodReferences(volume).contains("Secret", secret)) {
        Path ignored = path(pod, volume, objects);
      }
    }
  }

  static Path within(Path directory, String name, String what) {
    Path path = directory.resolve(name).normalize();
    if (!path.startsWith(directory.normalize())) {
      throw new ConfigMissingException(
          "%s \"%s\" points outside its directory".formatted(what, name));
    }
    return path;
  }

  private Path path(ObjectNode pod, ObjectNode volume, Environment.Objects objects) {
    Path own = within(directory.resolve(PodData.VOLUMES), Json.text(volume, "name"), "volume name");
    int added = new FilePermissions(pod, objects).addedMode();
    if (volume.has("persistentVolumeClaim")) {
      return claimed(Json.text(volume, "persistentVolumeClaim", "claimName"), objects);
    } else if (volume.has("hostPath")) {
      return Path.of(Json.text(volume, "hostPath", "path"));
    } else if (ServiceAccountToken.isVolume(volume)) {
      make(own); // the sidecar finds its token through PodIdentity's variables
    } else if (volume.has("configMap")) {
      files(own, Json.with(volume, "configMap"), data(volume, "configMap", "name", objects), added);
    } else if (volume.has("secret")) {
      files(own, Json.with(volume, "secret"), data(volume, "secret", "secretName", objects), added);
    } else if (ActiveTlsSecret.ofVolume(volume).isPresent()) {
      Map<String, String> merged = new HashMap<>();
      Fields.objects(volume, "projected", "sources")
          .forEach(source -> merged.putAll(data(source, "secret", "name", objects)));
      files(own, Json.with(volume, "projected"), merged, added);
    } else if (volume.has("downwardAPI")) {
      Fields.objects(volume, "downwardAPI", "items").forEach(item -> fieldFile(own, pod, item));
    } else if (volume.has("emptyDir") || volume.has("ephemeral")) {
      make(own);
    } else {
      throw new ConfigMissingException(
          "volume \"%s\": the sandbox supports only persistentVolumeClaim, emptyDir, ephemeral, configMap, secret, downwardAPI and hostPath"
              .formatted(Json.text(volume, "name")));
    }
    return own;
  }

  private static Path claimed(String name, Environment.Objects objects) {
    return objects
        .find(Kinds.PERSISTENT_VOLUME_CLAIM, name)
        .flatMap(pvc -> Fields.optional(pvc, "spec", "volumeName"))
        .flatMap(volume -> objects.find(Kinds.PERSISTENT_VOLUME, volume))
        .flatMap(volume -> Fields.optional(volume, "spec", "hostPath", "path"))
        .map(Path::of)
        .map(PodDirectories::make)
        .orElseThrow(() -> new ConfigMissingException("PVC \"" + name + "\" is not bound"));
  }

  private static Map<String, String> data(
      ObjectNode volume, String source, String nameField, Environment.Objects objects) {
    return Environment.data(
        new ContainerVariables.Source(
            source.equals("secret") ? Kind.SECRET : Kind.CONFIG_MAP,
            Json.text(volume, source, nameField),
            Fields.flag(volume, source, "optional")),
        objects);
  }

  private static void files(Path own, ObjectNode source, Map<String, String> data, int added) {
    make(own);
    int mode = Fields.number(source, 0644, "defaultMode");
    List<ObjectNode> items = Fields.objects(source, "items");
    if (items.isEmpty()) {
      data.forEach((name, content) -> file(within(own, name, "key"), content, mode | added));
    }
    for (ObjectNode item : items) {
      String content = data.get(Json.text(item, "key"));
      if (content == null && Fields.flag(source, "optional")) {
        continue;
      }
      if (content == null) {
        throw new ConfigMissingException("no key \"" + Json.text(item, "key") + "\" for a volume");
      }
      file(
          within(own, Json.text(item, "path"), "path"),
          content,
          Fields.number(item, mode, "mode") | added);
    }
  }

  private static void fieldFile(Path own, ObjectNode pod, ObjectNode item) {
    String value = FieldReference.value(pod, Json.text(item, "fieldRef", "fieldPath"));
    file(within(own, Json.text(item, "path"), "path"), value, 0644);
  }

  private static Path make(Path path) {
    try {
      return Files.createDirectories(path);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot make a volume's directory: " + e.getMessage(), e);
    }
  }

  /** Writes a file with these permissions, and replaces an existing one at once. */
  static void file(Path path, String content, int mode) {
    try {
      Files.createDirectories(path.resolveSibling("."));
      var permissions = PosixFilePermissions.fromString(letters(mode));
      AtomicFile.replace(
          path,
          Files.createTempFile(path.resolveSibling("."), ".", ""),
          fresh -> Files.setPosixFilePermissions(Files.writeString(fresh, content), permissions));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a volume's file: " + e.getMessage(), e);
    }
  }

  private static String letters(int mode) {
    StringBuilder letters = new StringBuilder();
    for (int bit = 8; bit >= 0; bit--) {
      letters.append((mode >> bit & 1) == 1 ? "xwr".charAt(bit % 3) : '-');
    }
    return letters.toString();
  }
}
