package io.setkeeper.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImageOptionsTest {
  private static final List<String> GIVEN =
      List.of(
          "work=/work",
          "flags=/flags",
          "licence=/LICENSE",
          "version=1.2",
          "time=2026-01-01T00:00:00Z",
          "prefix=setkeeper",
          "tag=1.2",
          "base=",
          "revision=",
          "aot=yes");

  private static ImageOptions with(String... changed) {
    List<String> arguments = new ArrayList<>(GIVEN);
    arguments.removeIf(argument ->
        List.of(changed).stream()
            .anyMatch(other -> other.split("=", 2)[0].equals(argument.split("=", 2)[0])));
    arguments.addAll(List.of(changed));
    return ImageOptions.of(arguments.toArray(String[]::new));
  }

  @Test
  void imagesAreNamedByPrefixProgramAndTag() {
    assertThat(with().name(Program.KEEPER)).isEqualTo("setkeeper/keeper:1.2");
  }

  @Test
  void theDefaultImageHasTheNameThatAKubeletReadsInTheManifestsAndItsFormerOne() {
    assertThat(with().names(Program.KEEPER))
        .containsExactly("docker.io/setkeeper/keeper:1.2", "localhost/setkeeper/keeper:1.2");
    assertThat(with("prefix=registry.example.org/db").names(Program.KEEPER))
        .containsExactly("registry.example.org/db/keeper:1.2");
  }

  @Test
  void eachReleaseOfMongoDbHasItsOwnTagAndTarball() {
    ImageOptions order = with("releases=/7/mongod,/8/mongod");

    assertThat(order.releases()).containsExactly(Path.of("/7/mongod"), Path.of("/8/mongod"));
    assertThat(order.forRelease("8.0").name(Program.MONGOD)).isEqualTo("setkeeper/mongod:8.0");
    assertThat(order.forRelease("8.0").tarball(Program.MONGOD))
        .isEqualTo(order.work().resolve("releases/8.0/setkeeper-mongod.tar"));
  }

  @Test
  void withoutABaseItIsThisMachines() {
    assertThat(with().base()).isEmpty();
  }

  @Test
  void anEmptyNameIsRefused() {
    assertThatThrownBy(() -> with("prefix="))
        .isInstanceOf(Unbuildable.class)
        .hasMessage("-Dimage.prefix is empty: give it a value");
  }

  @Test
  void aMongodIsNamedByItsWholePath() {
    assertThat(with("mongod=").mongod()).isEmpty();
    assertThat(with("mongod=/opt/bin/mongod").mongod()).hasValue(Path.of("/opt/bin/mongod"));
    assertThatThrownBy(() -> with("mongod=bin/mongod"))
        .isInstanceOf(Unbuildable.class)
        .hasMessage("-Dimage.mongod is not an absolute path: bin/mongod");
  }

  @Test
  void anotherWordThanYesOrNoIsRefused() {
    assertThatThrownBy(() -> with("aot=perhaps"))
        .isInstanceOf(Unbuildable.class)
        .hasMessage("-Dimage.aot may be yes or no, and is perhaps");
  }
}
