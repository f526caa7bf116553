package io.setkeeper.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationTest {
  @TempDir private Path directory = Path.of("");
  private Installation installation = new Installation(directory);

  @BeforeEach
  void choosePrefix() {
    installation = new Installation(directory.resolve("prefix"));
  }

  private Dist release(String version) throws IOException {
    Path root = directory.resolve(version);
    for (String file :
        new String[] {"bin/setkeeper", "completion/setkeeper.bash", "completion/_setkeeper"}) {
      Files.createDirectories(root.resolve(file).resolveSibling("."));
      Files.writeString(root.resolve(file), version);
    }
    return new Dist(root, Optional.empty());
  }

  private String installed() throws IOException {
    return Files.readString(installation.commands().resolve("setkeeper"));
  }

  @Test
  void aNewVersionReplacesTheOldOne() throws IOException {
    installation.put(release("1"));
    assertThat(installed()).isEqualTo("1");

    installation.put(release("2"));
    assertThat(installed()).isEqualTo("2");
    assertThat(directory.resolve("prefix/share/zsh/site-functions/_setkeeper")).hasContent("2");
  }

  @Test
  void whatItInstalledItRemoves() throws IOException {
    installation.put(release("1"));
    installation.remove();

    try (Stream<Path> left = Files.walk(installation.prefix())) {
      assertThat(left.filter(path -> !Files.isDirectory(path))).isEmpty();
    }
  }

  @Test
  void aCommandOfAnotherOriginStays() throws IOException {
    Path command = installation.commands().resolve("setkeeper");
    Files.createDirectories(installation.commands());
    Files.writeString(command, "mine");

    assertThatThrownBy(() -> installation.put(release("1")))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining(command.toString())
        .hasMessageContaining("--prefix");
    assertThat(command).hasContent("mine");
    assertThat(installation.prefix().resolve("lib")).doesNotExist();
  }

  @Test
  void aLinkToTheLauncherOfACheckoutIsReplaced() throws IOException {
    Files.createDirectories(installation.commands());
    Path plugin = installation.commands().resolve("kubectl-setkeeper");
    Files.createSymbolicLink(plugin, Path.of("/src/checkout/setkeeper"));
    installation.put(release("1"));

    assertThat(plugin).hasContent("1");
  }

  @Test
  void aReleaseInAReadOnlyDirectoryIsInstalledToo() throws IOException {
    Dist release = release("1");
    Path directory = release.root().resolve("bin");
    assertThat(directory.toFile().setWritable(false)).isTrue();
    installation.put(release);

    assertThat(installed()).isEqualTo("1");
    installation.remove();
    assertThat(directory.toFile().setWritable(true)).isTrue();
  }

  @Test
  void aPackageManagersFilesAreNotRemoved() throws IOException {
    Files.createDirectories(installation.prefix().resolve("lib/setkeeper"));

    assertThatThrownBy(installation::remove)
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("package manager");
    assertThat(installation.prefix().resolve("lib/setkeeper")).exists();
  }

  @Test
  void aBuildWithoutALauncherIsNoRelease() {
    assertThatThrownBy(() -> installation.put(new Dist(directory, Optional.empty())))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("./setkeeper install");
  }
}
