package io.setkeeper.release;

import io.setkeeper.image.ForeignJdk;
import io.setkeeper.image.Unbuildable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The program that builds the release. The Maven profile {@code release} runs it. */
public final class Main {
  private static final double MB = 1e6;
  private static final String CHART_NAME = "setkeeper-mongo";

  private Main() {}

  /** Takes {@code key=value} arguments: see {@link ReleaseOptions}. */
  public static void main(String[] arguments) throws IOException {
    try {
      build(ReleaseOptions.of(arguments), Platform.ofThisMachine());
    } catch (Unbuildable e) {
      System.err.println(e.text());
      System.exit(Unbuildable.EXIT_CODE);
    }
  }

  private static void build(ReleaseOptions order, Platform own) throws IOException {
    Map<Platform, ForeignJdk> others = otherPlatforms(order, own);
    Layout layout = Layout.of(order);
    Set<String> modules = layout.modules();
    if (!order.archives()) {
      layout.useOwnRuntime(modules);
      return;
    }
    Files.createDirectories(order.output());
    Path plain = order.output().resolve(order.name() + ".tar.gz");
    pack(order, layout.root(), order.name(), plain);
    List<Path> files = new ArrayList<>(List.of(plain));
    for (Map.Entry<Platform, ForeignJdk> other : others.entrySet()) {
      layout.useForeignRuntime(other.getValue(), modules);
      files.addAll(packWithRuntime(order, layout, other.getKey()));
    }
    // This platform comes last, so that no other archive gets its class caches.
    layout.useOwnRuntime(modules);
    files.addAll(packWithRuntime(order, layout, own));
    if (order.registry().isPresent()) {
      Path chart = order.output().resolve("%s-%s.tgz".formatted(CHART_NAME, order.version()));
      pack(order, layout.root().resolve(Layout.CHART), CHART_NAME, chart);
      files.add(chart);
    }
    files.addAll(
        describe(order, Stream.concat(Stream.of(own), others.keySet().stream()).toList(), plain));
    list(order, files);
  }

  private static Map<Platform, ForeignJdk> otherPlatforms(ReleaseOptions order, Platform own)
      throws IOException {
    Map<Platform, ForeignJdk> jdks = new LinkedHashMap<>();
    for (Path home : order.jdks()) {
      ForeignJdk jdk = ForeignJdk.in(home);
      Platform platform = Platform.of(jdk.os(), jdk.architecture());
      if (platform.equals(own) || !platform.os().matches("linux|darwin")) {
        throw new Unbuildable(
            "The JDK in %s is for %s: name one for Linux or macOS, and for another platform than this machine's"
                .formatted(home, platform));
      }
      jdks.putIfAbsent(platform, jdk);
    }
    return jdks;
  }

  private static List<Path> packWithRuntime(ReleaseOptions order, Layout layout, Platform platform)
      throws IOException {
    Path archive = archive(order, platform);
    pack(order, layout.root(), order.name(), archive);
    if (!platform.os().equals("linux")) {
      return List.of(archive);
    }
    Path debian = order.output().resolve(DebianPackage.name(order, platform));
    DebianPackage.write(order, platform, layout.root(), debian);
    return List.of(archive, debian);
  }

  private static Path archive(ReleaseOptions order, Platform platform) {
    return order.output().resolve("%s-%s.tar.gz".formatted(order.name(), platform));
  }

  private static void pack(ReleaseOptions order, Path directory, String name, Path file)
      throws IOException {
    try (OutputStream out = Files.newOutputStream(file);
        Tar tar = Tar.to(out, order.time())) {
      tar.addAll(directory, name);
    }
  }

  private static List<Path> describe(ReleaseOptions order, List<Platform> platforms, Path plain)
      throws IOException {
    StringBuilder entries = new StringBuilder();
    for (Platform platform : platforms) {
      Path archive = archive(order, platform);
      entries.append(
          Templates.fill(
              "krew-platform.yaml",
              Map.of(
                  "VERSION", order.version(),
                  "OS", platform.os(),
                  "ARCH", platform.arch(),
                  "URI", order.url() + "/" + archive.getFileName(),
                  "SHA256", Checksum.of(archive))));
    }
    Map<String, String> values =
        Map.of(
            "VERSION", order.version(),
            "URL", order.url(),
            "PLATFORMS", entries.toString().stripTrailing(),
            "PLAIN", plain.getFileName().toString(),
            "PLAIN_SHA256", Checksum.of(plain));
    return List.of(
        Templates.write("krew.yaml", values, order.output()),
        Templates.write("setkeeper.rb", values, order.output()));
  }

  private static void list(ReleaseOptions order, List<Path> files) throws IOException {
    StringBuilder sums = new StringBuilder();
    for (Path file : files) {
      sums.append("%s  %s%n".formatted(Checksum.of(file), file.getFileName()));
      System.out.printf("%7.1f MB  %s%n", Files.size(file) / MB, file);
    }
    Files.writeString(order.output().resolve("SHA256SUMS"), sums);
  }

  /** The SHA-256 checksum of a file. */
  private static final class Checksum {

    static String of(Path file) throws IOException {
      try {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
          in.transferTo(OutputStream.nullOutputStream());
        }
        return HexFormat.of().formatHex(digest.digest());
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException("every JDK has SHA-256", e);
      }
    }
  }

  /** The files that package managers read: their text has {@code @KEYS@} for what a build knows. */
  private static final class Templates {

    /** Writes a template into a directory, under its own name. */
    static Path write(String name, Map<String, String> values, Path directory) throws IOException {
      return Files.writeString(directory.resolve(name), fill(name, values));
    }

    static String fill(String name, Map<String, String> values) throws IOException {
      try (InputStream in =
          Objects.requireNonNull(Templates.class.getResourceAsStream(name), name)) {
        String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        for (Map.Entry<String, String> value : values.entrySet()) {
          text = text.replace("@" + value.getKey() + "@", value.getValue());
        }
        return text;
      }
    }
  }
}
