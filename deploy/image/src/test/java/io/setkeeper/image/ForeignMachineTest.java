package io.setkeeper.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.image.BackupImage.BundledLibraries;
import io.setkeeper.image.Main.Machines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ForeignMachineTest {
  private static final Machine OWN = new OwnMachine();
  private static final String OTHER = OWN.architecture().equals("amd64") ? "arm64" : "amd64";
  private static final Path PROGRAM = Path.of("/bin/ls");

  @TempDir private Path directory;

  private static Machine machine(Path directory, String architecture) {
    return new ForeignMachine(directory, architecture, "a vendor", "25");
  }

  private static List<Path> names(Set<String> paths) {
    return paths.stream().map(path -> Path.of(path).getFileName()).sorted().toList();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theHeadersNameTheSameLibrariesAsTheLoader() throws IOException {
    assertThat(names(machine(Path.of("/"), OWN.architecture()).neededBy(PROGRAM, directory)))
        .isNotEmpty()
        .isEqualTo(names(OWN.neededBy(PROGRAM, directory)));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aMissingLibraryAndAProgramOfAnotherArchitectureAreNamed() {
    assertThatThrownBy(() -> machine(directory, OWN.architecture()).neededBy(PROGRAM, directory))
        .hasMessageMatching("ls needs lib\\S+, and \\S+ lacks it.*");
    assertThatThrownBy(() -> machine(directory, OTHER).neededBy(PROGRAM, directory))
        .hasMessageStartingWith("/bin/ls is for " + OWN.architecture());
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aRuntimeGetsItsLibrariesAndNamesTheirLoader() throws IOException {
    Path java = Layout.in(directory, Layout.JAVA + "/bin/java");
    Directories.copy(PROGRAM, java);
    List<String> needed = ElfFile.read(java).libraries();

    var _ = BundledLibraries.add(OWN, OWN.neededBy(PROGRAM, directory), directory);

    assertThat(ElfFile.read(java))
        .isEqualTo(new ElfFile(OWN.architecture(), Optional.of(BundledLibraries.LOADER), needed));
    assertThat(Layout.in(directory, BundledLibraries.LOADER)).isExecutable();
    assertThat(Layout.in(directory, Layout.JAVA + "/lib/libc.so.6")).exists();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theLibrariesInTheRuntimeServeOnlyItsOwnPrograms() throws IOException {
    Path java = Layout.in(directory, Layout.JAVA + "/bin/java");
    Directories.copy(PROGRAM, java);
    Directories.write(Layout.in(directory, Layout.JAVA + "/lib/libc.so.6"), "");
    Machine machine = machine(Path.of("/"), OWN.architecture());

    assertThat(names(machine.neededBy(java, directory))).doesNotContain(Path.of("libc.so.6"));
    assertThat(names(machine.neededBy(PROGRAM, directory))).contains(Path.of("libc.so.6"));
  }

  @Test
  void anAbsoluteLinkDoesNotLeadToThisMachinesLibrary() throws IOException {
    Path link = Files.createDirectories(directory.resolve("usr/lib64")).resolve("ld.so");
    Files.createSymbolicLink(link, Path.of("/lib/ld.so"));

    assertThat(machine(directory, OTHER).file("/lib64/ld.so"))
        .isEqualTo(directory.resolve("lib/ld.so"));
  }

  @Test
  void aMacTakesTheFilesForBothArchitecturesFromDirectories() throws IOException {
    for (String architecture : List.of("x86_64", "aarch64")) {
      Path jdk = directory.resolve(architecture).resolve("opt/jdk");
      Directories.write(jdk.resolve("release"), "OS_ARCH=" + architecture);
      Directories.write(jdk.resolve("jmods/java.base.jmod"), "");
    }
    Arguments given =
        Arguments.of(
            "image",
            "platforms=linux/amd64,linux/arm64",
            "foreign=%1$s/aarch64:%1$s/x86_64".formatted(directory));

    assertThat(Machines.of(given, "Mac OS X"))
        .hasOnlyElementsOfType(ForeignMachine.class)
        .extracting(Machine::architecture)
        .containsExactly("amd64", "arm64");
    assertThatThrownBy(() -> Machines.of(Arguments.of("image"), "Mac OS X"))
        .hasMessageContaining("download them with deploy/image/foreign");
  }

  @Test
  void anotherPlatformNeedsAJdkWithItsJmods() throws IOException {
    String both = "platforms=linux/%s,linux/%s".formatted(OWN.architecture(), OTHER);
    Arguments given = Arguments.of("image", both, "foreign=" + directory);
    Directories.write(
        directory.resolve("opt/jdk/release"),
        "OS_ARCH=\"%s\"\n".formatted(OTHER.equals("arm64") ? "aarch64" : "x86_64"));

    assertThatThrownBy(() -> Machines.of(Arguments.of("image", both), "Linux"))
        .hasMessageContaining("no JDK or C library for linux/" + OTHER);
    assertThatThrownBy(() -> Machines.of(given, "Linux"))
        .hasMessageContaining("opt/jdk has no jmods");
    Directories.write(directory.resolve("opt/jdk/jmods/java.base.jmod"), "");
    assertThat(Machines.of(given, "Linux"))
        .extracting(Machine::architecture)
        .containsExactly(OWN.architecture(), OTHER);
  }
}
