package io.setkeeper.image;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;

/**
 * The download of the restic for the backup image. Every file is verified against a pinned SHA-256.
 */
final class PinnedRestic {
  static final String VERSION = "0.18.1";

  private static final Map<String, String> RELEASE_SHA256 =
      Map.of(
          "amd64", "680838f19d67151adba227e1570cdd8af12c19cf1735783ed1ba928bc41f363d",
          "arm64", "87f53fddde38764095e9c058a3b31834052c37e5826d2acf34e18923c006bd45");
  private static final String CONDA_BUILD = "ha8f183a_0";
  private static final String CONDA_SHA256 =
      "47daa03e0cca13bfe1e2fc215c394c8cb1f068a0059d90fd7098a3b7bea28e30";

  /**
   * A place to get restic from.
   *
   * @param command creates the file, with the user's settings for proxies and mirrors
   * @param file the binary, or its bzip2 archive
   */
  record Source(List<String> command, Path file, String sha256) {}

  private PinnedRestic() {}

  /** The sources for an architecture, in the order in which they are tried. */
  static List<Source> sources(String architecture, Path directory) {
    List<Source> sources = new ArrayList<>();
    if (architecture.equals("amd64")) {
      Path prefix = directory.resolve("conda-" + VERSION);
      sources.add(
          new Source(
              List.of(
                  "micromamba",
                  "create",
                  "--yes",
                  "--quiet",
                  "--no-deps",
                  "--platform",
                  "linux-64",
                  "--prefix",
                  prefix.toString(),
                  "--override-channels",
                  "--channel",
                  "conda-forge",
                  "restic=%s=%s".formatted(VERSION, CONDA_BUILD)),
              prefix.resolve("bin/restic"),
              CONDA_SHA256));
    }
    String sha256 = RELEASE_SHA256.get(architecture);
    if (sha256 != null) {
      Path archive = directory.resolve("restic-%s-%s.bz2".formatted(VERSION, architecture));
      sources.add(
          new Source(
              List.of(
                  "curl",
                  "-fsSL",
                  "--connect-timeout",
                  "20",
                  "--max-time",
                  "600",
                  "--create-dirs",
                  "--output",
                  archive.toString(),
                  "https://github.com/restic/restic/releases/download/v%1$s/restic_%1$s_linux_%2$s.bz2"
                      .formatted(VERSION, architecture)),
              archive,
              sha256));
    }
    return sources;
  }

  /**
   * The binary from the first source that is available. An earlier download is reused.
   *
   * @throws Unbuildable no source is available, or a download has another checksum
   */
  static Path fetch(List<Source> sources) throws IOException {
    List<String> failures = new ArrayList<>();
    for (Source source : sources) {
      try {
        if (!isVerified(source)) {
          var _ = Commands.run(source.command());
        }
      } catch (Unbuildable e) {
        failures.add(String.valueOf(e.getMessage()));
        continue;
      }
      if (!isVerified(source)) {
        throw new Unbuildable(
            "%s does not have the SHA-256 %s: check your proxy or mirror, or use the restic on the PATH with -Dimage.restic=installed"
                .formatted(source.file(), source.sha256()));
      }
      return unpacked(source.file());
    }
    throw new Unbuildable(
        ("restic %s can't be downloaded for the backup image: check your network or proxy, or accept"
                + " an unverified restic with -Dimage.restic=installed (docs/deploy/images.md#restic)%n%s")
            .formatted(VERSION, String.join("\n", failures))
            .strip());
  }

  private static boolean isVerified(Source source) throws IOException {
    return Files.exists(source.file()) && sha256(source.file()).equals(source.sha256());
  }

  static String sha256(Path file) throws IOException {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Path unpacked(Path file) throws IOException {
    Path binary = Path.of(file.toString().replaceFirst("\\.bz2$", ""));
    if (!binary.equals(file)) {
      try (InputStream in =
          new BZip2CompressorInputStream(
              new BufferedInputStream(Files.newInputStream(file)), true)) {
        Files.copy(in, binary, StandardCopyOption.REPLACE_EXISTING);
      }
      Files.setPosixFilePermissions(binary, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    return binary;
  }
}
