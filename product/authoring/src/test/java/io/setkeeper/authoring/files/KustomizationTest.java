package io.setkeeper.authoring.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A directory with a kustomization, and programs that print how they are called. */
class KustomizationTest {
  @TempDir private Path directory = Path.of("");
  private Path shop = Path.of("");
  private Path bin = Path.of("");

  @BeforeEach
  void lay() throws IOException {
    shop = Files.createDirectories(directory.resolve("shop"));
    bin = Files.createDirectories(directory.resolve("bin"));
    Files.writeString(shop.resolve("kustomization.yaml"), "resources: [mongo.yaml]\n");
  }

  private void install(String program, String script) throws IOException {
    Path file = Files.writeString(bin.resolve(program), "#!/bin/sh\n" + script + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private SourceFile render(Path path) throws InterruptedException {
    return Kustomization.render(
        path.toString(), new Environment(Map.of("PATH", "/nowhere:" + bin)));
  }

  @Test
  void kubectlRendersItOrElseKustomize() throws Exception {
    install("kustomize", "echo \"kustomize $*\"");
    assertThat(render(shop).source().text()).isEqualTo("kustomize build " + shop + "\n");
    install("kubectl", "echo \"kubectl $*\"");
    assertThat(render(shop).source().text()).isEqualTo("kubectl kustomize " + shop + "\n");
  }

  @Test
  void withoutEitherTheRefusalSaysWhatToInstall() {
    assertThatThrownBy(() -> render(shop))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("kubectl or kustomize")
        .hasMessageContaining("Install one");
  }

  @Test
  void aDirectoryWithoutOneAndAFaultInItAreNamed() throws IOException {
    install("kubectl", "exit 1");
    assertThatThrownBy(() -> render(bin)).hasMessageContaining("no kustomization.yaml in");
    assertThatThrownBy(() -> render(shop))
        .hasMessageContaining("'kubectl kustomize " + shop + "' failed");
  }

  @Test
  void asADirectoryOrFileOfManifestsItIsRefusedWithTheRightOption() {
    for (Path path : new Path[] {shop, shop.resolve("kustomization.yaml")}) {
      assertThatThrownBy(() ->
              Kustomization.refuse(List.of("-", path.toString()), "Render it with -k "::concat))
          .hasMessageContaining("Render it with -k " + shop);
    }
  }
}
