package io.setkeeper.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.remote.cluster.PrivateDirectory;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScrubScriptTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"use my-shop", "use my-shop;", "  use\tmy-shop ; x()", "use my-shop // the data"})
  void useBecomesACallOnAnyLine(String line) {
    assertThat(ScrubScript.asJavaScript(line + "\r\nrun()\n" + line).lines().map(String::strip))
        .hasSize(3)
        .filteredOn(it -> it.startsWith("use(\"my-shop\");"))
        .hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "use('shop')",
        "use ('shop')",
        "user = 1",
        "use with care",
        "'use strict'",
        "// use shop"
      })
  void otherLinesStay(String line) {
    assertThat(ScrubScript.asJavaScript(line)).isEqualTo(line);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void mongoshGetsAFileFromWindowsAsUtf8(String charset, @TempDir Path directory)
      throws IOException {
    Path file = directory.resolve("scrub.js");
    Files.writeString(file, "\uFEFFuse shop\r\ndb.bücher.drop()", Charset.forName(charset));

    try (PrivateDirectory files = PrivateDirectory.create()) {
      assertThat(Files.readString(Path.of(new ScrubScript(file).command(files).getLast())))
          .isEqualTo("use(\"shop\");\r\ndb.bücher.drop()");
    }
  }

  @Test
  void aFileThatNeedsNoChangeRunsInItsOwnDirectory(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("scrub.js"), "load(__dirname + '/more.js')");

    try (PrivateDirectory files = PrivateDirectory.create()) {
      assertThat(new ScrubScript(file).command(files)).endsWith(file.toString());
    }
  }
}
