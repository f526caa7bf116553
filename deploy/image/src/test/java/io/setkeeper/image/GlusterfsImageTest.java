package io.setkeeper.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GlusterfsImageTest {
  /** Java removes the quotes in a file of options, unless other quotes enclose them. */
  @Test
  void theTimeFormatOfTheLogReachesTheJvmWithItsQuotes(@TempDir Path directory) throws Exception {
    Path options = Files.write(directory.resolve("options"), GlusterfsImage.flags());
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    Process process =
        new ProcessBuilder(java, "@" + options, "-XshowSettings:properties", "-version")
            .redirectErrorStream(true)
            .start();

    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
        .contains("dateTimeFormat = yyyy-MM-dd'T'HH:mm:ss.SSSXXX");
    assertThat(process.waitFor()).isZero();
  }
}
