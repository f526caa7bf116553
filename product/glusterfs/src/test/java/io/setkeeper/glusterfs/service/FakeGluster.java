package io.setkeeper.glusterfs.service;

import io.setkeeper.glusterfs.volume.VolumeLabels;
import io.setkeeper.glusterfs.volume.VolumeRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A program that stands in for {@code gluster}, and its state in a directory. */
final class FakeGluster {
  private final Path directory;

  private FakeGluster(Path directory) {
    this.directory = directory;
  }

  static FakeGluster in(Path directory) throws IOException {
    Path program = directory.resolve("gluster");
    try (InputStream script = FakeGluster.class.getResourceAsStream("gluster.sh")) {
      Files.copy(Objects.requireNonNull(script), program);
    }
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.createDirectories(directory.resolve("volumes"));
    Files.createDirectories(directory.resolve("bricks"));
    return new FakeGluster(directory);
  }

  ServiceSettings settings(InetSocketAddress listen, Optional<String> key) throws IOException {
    return new ServiceSettings(
        listen,
        InetAddress.getByName("192.0.2.1"),
        directory.resolve("bricks"),
        1,
        key,
        Set.of(),
        directory.resolve("gluster").toString(),
        Optional.empty());
  }

  Path bricks() {
    return directory.resolve("bricks");
  }

  /** Adds a complete volume that has not been started, and so has no files. */
  void add(String id, VolumeRequest request) throws IOException {
    String name = request.name().orElse("vol_" + id);
    Map<String, String> options =
        new TreeMap<>(VolumeLabels.description(id, name, request, Instant.EPOCH));
    options.putAll(VolumeLabels.complete());
    add(name, "vol_" + id, options);
  }

  void add(String name, String brick, Map<String, String> options) throws IOException {
    Path volume = directory.resolve("volumes").resolve(name);
    Files.createDirectories(volume.resolve("options"));
    Files.writeString(volume.resolve("status"), "0\n");
    Files.writeString(volume.resolve("bricks"), "192.0.2.1:" + bricks().resolve(brick) + "\n");
    for (Map.Entry<String, String> option : options.entrySet()) {
      Files.writeString(volume.resolve("options").resolve(option.getKey()), option.getValue());
    }
  }

  List<String> volumes() throws IOException {
    try (Stream<Path> volumes = Files.list(directory.resolve("volumes"))) {
      return volumes.map(volume -> volume.getFileName().toString()).toList();
    }
  }

  /** Makes a file that the program looks for: away, hold, missing or fail. */
  void make(String file, String text) throws IOException {
    Files.writeString(directory.resolve(file), text);
  }

  void remove(String file) throws IOException {
    Files.delete(directory.resolve(file));
  }
}
