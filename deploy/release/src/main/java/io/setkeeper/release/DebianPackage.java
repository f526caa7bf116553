package io.setkeeper.release;

import io.setkeeper.image.Directories;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.compress.archivers.ar.ArArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveOutputStream;

/**
 * The Debian package: an {@code ar} archive of two tar archives, one with the description and one
 * with the files.
 */
final class DebianPackage {
  private static final String HOME = "./usr/lib/setkeeper";
  private static final int FILE = 0100644;
  private static final int KIB = 1024;

  private DebianPackage() {}

  /** Returns the package's file name. A published one has no tilde, which GitHub would replace. */
  static String name(ReleaseOptions order, Platform platform) {
    String version = order.registry().isPresent() ? order.version() : version(order);
    return "setkeeper_%s_%s.deb".formatted(version, platform.arch());
  }

  /** Debian sorts a version with a tilde before the release. */
  private static String version(ReleaseOptions order) {
    return order.version().replace('-', '~');
  }

  /** Writes the package of an unpacked release that has a Java runtime. */
  static void write(ReleaseOptions order, Platform platform, Path release, Path file)
      throws IOException {
    Path data = file.resolveSibling("data.tar.gz");
    try (OutputStream out = Files.newOutputStream(data);
        Tar tar = Tar.to(out, order.time())) {
      tar.addAll(release, HOME);
      tar.link("./usr/bin/setkeeper", "../lib/setkeeper/bin/setkeeper");
      tar.link("./usr/bin/kubectl-setkeeper", "../lib/setkeeper/bin/setkeeper");
      tar.link(
          "./usr/share/bash-completion/completions/setkeeper",
          "../../../lib/setkeeper/completion/setkeeper.bash");
      tar.link(
          "./usr/share/zsh/vendor-completions/_setkeeper",
          "../../../lib/setkeeper/completion/_setkeeper");
      tar.link("./usr/share/doc/setkeeper/copyright", "../../../lib/setkeeper/LICENSE");
    }
    ByteArrayOutputStream control = new ByteArrayOutputStream();
    try (Tar tar = Tar.to(control, order.time())) {
      tar.text("./control", description(order, platform, release));
    }
    try (OutputStream out = Files.newOutputStream(file);
        ArArchiveOutputStream ar = new ArArchiveOutputStream(out)) {
      add(ar, order, "debian-binary", "2.0\n".getBytes(StandardCharsets.US_ASCII));
      add(ar, order, "control.tar.gz", control.toByteArray());
      ar.putArchiveEntry(entry(order, "data.tar.gz", Files.size(data)));
      Files.copy(data, ar);
      ar.closeArchiveEntry();
    }
    Files.delete(data);
  }

  private static void add(
      ArArchiveOutputStream ar, ReleaseOptions order, String name, byte[] content)
      throws IOException {
    ar.putArchiveEntry(entry(order, name, content.length));
    ar.write(content);
    ar.closeArchiveEntry();
  }

  private static ArArchiveEntry entry(ReleaseOptions order, String name, long size) {
    return new ArArchiveEntry(name, size, 0, 0, FILE, order.time().getEpochSecond());
  }

  private static long size(Path release) throws IOException {
    long bytes = 0;
    for (Path path : Directories.everything(release)) {
      bytes += Files.isRegularFile(path) ? Files.size(path) : 0;
    }
    return bytes / KIB;
  }

  private static String description(ReleaseOptions order, Platform platform, Path release)
      throws IOException {
    return """
    Package: setkeeper
    Version: %s
    Architecture: %s
    Maintainer: Setkeeper
    Installed-Size: %d
    Depends: bash, %s
    Recommends: libnss-wrapper
    Section: database
    Priority: optional
    Homepage: %s
    Description: MongoDB replica sets from Kubernetes manifests
     Runs a replica set on this machine from the manifests that a cluster would
     get, and checks, shows and scales those in a cluster.
    """
        .formatted(
            version(order),
            platform.arch(),
            size(release),
            SystemLibraries.of(release.resolve("java")),
            order.url());
  }
}
