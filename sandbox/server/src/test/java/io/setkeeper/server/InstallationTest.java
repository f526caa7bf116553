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
  @TempDir private Path folder = Path.of("");
  private Installation installation = new Installation(folder);

  @BeforeEach
  void choosePrefix() {
    installation = new Installation(folder.resolve("prefix"));
  }

  private Dist release(String version) throws IOException {
    Path root = folder.resolve(version);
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
    assertThat(folder.resolve("prefix/share/zsh/site-functions/_setkeeper")).hasContent("2");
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
  void aReleaseInAReadOnlyFolderIsInstalledToo() throws IOException {
    Dist release = release("1");
    Path folder = release.root().resolve("bin");
    assertThat(folder.toFile().setWritable(false)).isTrue();
    installation.put(release);

    assertThat(installed()).isEqualTo("1");
    installation.remove();
    assertThat(folder.toFile().setWritable(true)).isTrue();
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
    assertThatThrownBy(() -> installation.put(new Dist(folder, Optional.empty())))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("./setkeeper install");
  }
}
