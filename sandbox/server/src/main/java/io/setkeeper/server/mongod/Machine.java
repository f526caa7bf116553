package io.setkeeper.server.mongod;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A machine, as far as it decides which of MongoDB's archives run on it.
 *
 * <p>MongoDB names an archive after the distribution that built it. Such a program also runs on
 * later versions of that distribution. So the names begin at the machine's own version and go back,
 * and the server says which of them exist. A version that is newer than this build needs no change
 * here.
 *
 * @param system as Java names it: {@code Linux}, {@code Mac OS X}
 * @param processor as Java names it: {@code amd64}, {@code aarch64}
 * @param osRelease the text of {@code /etc/os-release}
 */
record Machine(String system, String processor, String osRelease) {
  private static final Map<String, Integer> UBUNTU_YEARS =
      Map.of("bionic", 18, "focal", 20, "jammy", 22, "noble", 24);

  /** The versions of Red Hat whose archives are not named {@code rhelVERSION}. */
  private static final Map<Integer, List<String>> RED_HAT_NAMES =
      Map.of(
          7, List.of("rhel70"),
          8, List.of("rhel8", "rhel80", "rhel82"),
          9, List.of("rhel93", "rhel90"));

  /** The machine that runs this process. */
  static Machine here() {
    return new Machine(
        System.getProperty("os.name", ""),
        System.getProperty("os.arch", ""),
        Stream.of("/etc/os-release", "/usr/lib/os-release")
            .flatMap(Machine::text)
            .findFirst()
            .orElse(""));
  }

  private static Stream<String> text(String file) {
    try {
      return Stream.of(Files.readString(Path.of(file)));
    } catch (IOException none) {
      return Stream.empty();
    }
  }

  /** The paths on MongoDB's server at which a release for this machine may be, best first. */
  List<String> archives(String release) {
    return stems().map(stem -> "%s-%s.tgz".formatted(stem, release)).toList();
  }

  private Stream<String> stems() {
    boolean isArm = processor.equals("aarch64");
    if (!isArm && !processor.equals("amd64") && !processor.equals("x86_64")) {
      return Stream.empty();
    }
    if (system.startsWith("Mac")) {
      // Before 6.0 there is only the program for Intel, which Rosetta runs.
      return (isArm ? Stream.of("arm64", "x86_64") : Stream.of("x86_64"))
          .map(name -> "/osx/mongodb-macos-" + name);
    }
    String stem = "/linux/mongodb-linux-%s-".formatted(isArm ? "aarch64" : "x86_64");
    return system.equals("Linux") ? distributions().map(name -> stem + name) : Stream.empty();
  }

  private Stream<String> distributions() {
    String id = field("ID");
    List<String> family = List.of((id + " " + field("ID_LIKE")).split(" ", -1));
    if (id.equals("alpine")) {
      return Stream.empty(); // every archive needs glibc
    }
    if (id.equals("amzn")) {
      return Stream.of("amazon" + version(2023), "amazon2023", "amazon2")
          .distinct()
          .filter(name -> version(2023) > 2 || name.equals("amazon2"));
    }
    if (id.equals("ubuntu")) {
      return ubuntu(version(24));
    }
    if (family.contains("ubuntu")) {
      return ubuntu(UBUNTU_YEARS.getOrDefault(field("UBUNTU_CODENAME"), 24));
    }
    if (family.contains("debian")) {
      return debian(id.equals("debian") ? version(13) : 12);
    }
    if (field("PLATFORM_ID").startsWith("platform:el") || family.contains("rhel")) {
      return redHat(version(9));
    }
    if (family.contains("fedora")) {
      // Fedora 36 has brought OpenSSL 3. The programs for Red Hat 10 need a newer processor.
      return version(36) < 36 ? redHat(8) : Stream.of("rhel93", "rhel90", "rhel10", "rhel8");
    }
    return family.contains("suse") ? Stream.of("suse15") : ubuntu(22);
  }

  private static Stream<String> ubuntu(int year) {
    return IntStream.iterate(Math.min(year - year % 2, 98), y -> y >= 16, y -> y - 2)
        .mapToObj(y -> "ubuntu" + y + "04");
  }

  /** Debian has no archives for Arm, and none of some series. The Ubuntu of its time has them. */
  private static Stream<String> debian(int version) {
    return IntStream.iterate(Math.min(version, 50), v -> v >= 9, v -> v - 1)
        .boxed()
        .flatMap(v -> Stream.of(v == 9 ? "debian92" : "debian" + v, "ubuntu" + (2 * v - 2) + "04"));
  }

  private static Stream<String> redHat(int version) {
    return IntStream.iterate(Math.min(version, 50), v -> v >= 7, v -> v - 1)
        .boxed()
        .flatMap(v -> RED_HAT_NAMES.getOrDefault(v, List.of("rhel" + v)).stream());
  }

  /** The first number of the distribution's version. Rolling distributions have none. */
  private int version(int otherwise) {
    Matcher number = Pattern.compile("\\d{1,4}").matcher(field("VERSION_ID"));
    return number.lookingAt() ? Integer.parseInt(number.group()) : otherwise;
  }

  private String field(String name) {
    Matcher line = Pattern.compile("(?m)^" + name + "=[\"']?([^\"'\\n]*)").matcher(osRelease);
    return line.find() ? line.group(1).strip() : "";
  }
}
