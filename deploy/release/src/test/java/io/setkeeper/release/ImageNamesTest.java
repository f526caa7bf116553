package io.setkeeper.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.image.Directories;
import io.setkeeper.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageNamesTest {
  @Test
  void theChartAndTheManifestsNameOnlyTheImagesOfTheRelease(@TempDir Path release)
      throws IOException {
    for (String part : Layout.FROM_CHECKOUT) {
      for (Path file : files(Checkout.ROOT.resolve(part))) {
        Directories.copy(file, release.resolve(Checkout.ROOT.relativize(file)));
      }
    }

    new ImageNames("example.org:5000/db", "1.2.0-rc.1").writeTo(release);

    StringBuilder all = new StringBuilder();
    for (Path file : files(release)) {
      all.append(Files.readString(file));
    }
    assertThat(all.toString().lines().map(String::strip))
        .contains(
            "version: \"1.2.0-rc.1\"",
            "appVersion: \"1.2.0-rc.1\"",
            "image: example.org:5000/db/keeper:1.2.0-rc.1",
            "image: example.org:5000/db/backup:1.2.0-rc.1",
            "image: example.org:5000/db/glusterfs:1.2.0-rc.1",
            "- \"@/opt/setkeeper/backup\"")
        .noneMatch(line -> line.contains("-SNAPSHOT"))
        .noneMatch(line -> line.matches("(.*[ \"])?setkeeper/\\w+:.*"));
  }

  private static List<Path> files(Path directory) throws IOException {
    return Directories.everything(directory).stream().filter(Files::isRegularFile).toList();
  }
}
