package io.setkeeper.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code deploy/image/foreign} on a machine without apt and xz, with a mirror in a directory. */
@Needs(Need.DPKG)
class ForeignDownloadIT {
  /** Each package has a file with its version. GNU's gzip reads no xz, so the index is gzipped. */
  private static final String SETUP =
      """
      umask 022
      add() {
        mkdir -p "$3/DEBIAN" "$1/dists/$2/main/binary-arm64"
        echo "$4" >"$3/$3"
        printf '%s\\n' "Package: $3" "Version: $4" 'Architecture: arm64' >"$3/DEBIAN/control"
        dpkg-deb -Zgzip --build "$3" "$1/$3_$4.deb"
        printf '%s\\n' "Package: $3" "Version: $4" "Filename: $3_$4.deb" "SHA256: $(sha256sum <"$1/$3_$4.deb")" '' |
          gzip >>"$1/dists/$2/main/binary-arm64/Packages.xz"
      }
      for name in openjdk-25-{jdk,jre}-headless libc6 libgcc-s1 libstdc++6 zlib1g libselinux1 libpcre2-8-0 util-linux restic; do
        add debian trixie "$name" 1-1+deb13u9
      done
      add debian-security trixie-security libc6 1-1+deb13u10
      add debian-security trixie-security zlib1g 1-1+deb13u8
      mkdir bin
      for name in awk bash curl dirname dpkg-deb grep gzip ln mkdir mktemp mv rm sha256sum sort tail tar; do
        cp "$(command -v "$name")" bin
      done
      """;

  @TempDir private Path directory = Path.of("");

  @BeforeEach
  void createMirror() {
    var _ = Run.of(directory, Map.of(), List.of("bash", "-euc", SETUP)).succeeded();
  }

  @Test
  void itUnpacksTheNewestVersionOfEachPackage() {
    var _ = download().succeeded();

    assertThat(directory.resolve("my files/libc6")).hasContent("1-1+deb13u10");
    assertThat(directory.resolve("my files/zlib1g")).hasContent("1-1+deb13u9");
  }

  @Test
  void aDamagedPackageIsRefused() throws IOException {
    Files.writeString(directory.resolve("debian/restic_1-1+deb13u9.deb"), "damaged");

    Run run = download();

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("restic_1-1+deb13u9.deb does not have the SHA-256");
    assertThat(directory.resolve("my files")).doesNotExist();
  }

  private Run download() {
    return Run.of(
        directory,
        Map.of("PATH", directory + "/bin", "SETKEEPER_DEBIAN_MIRROR", "file://" + directory),
        List.of(Checkout.ROOT + "/deploy/image/foreign", "arm64", "my files"));
  }
}
