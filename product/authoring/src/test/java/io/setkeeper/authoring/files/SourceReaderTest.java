package io.setkeeper.authoring.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.CommandException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that every command takes. */
class SourceReaderTest {
  @TempDir private Path directory = Path.of("");

  private static List<SourceFile> read(Path... paths) {
    return SourceReader.read(List.of(paths).stream().map(Path::toString).toList());
  }

  private static List<String> texts(List<SourceFile> files) {
    return files.stream().map(file -> file.source().text()).toList();
  }

  @Test
  void ofADirectoryTheYamlAndJsonFilesAreReadOnce() throws IOException {
    for (String name : new String[] {"b.yml", "a.YAML", "c.json", "notes.txt", "._a.yaml"}) {
      Files.writeString(directory.resolve(name), name);
    }
    assertThat(texts(read(directory, directory.resolve("b.yml"))))
        .containsExactly("a.YAML", "b.yml", "c.json");
  }

  @Test
  void eachFileKeepsItsEncoding() throws IOException {
    Path file = directory.resolve("f.yaml");
    for (String charset : new String[] {"UTF-8", "UTF-16"}) {
      byte[] bytes = "a: für\r\n".getBytes(Charset.forName(charset));
      SourceFile read = read(Files.write(file, bytes)).getFirst();
      assertThat(read.source().text()).isEqualTo("a: für\r\n");
      assertThat(read.encoding().encode(read.source().text())).isEqualTo(bytes);
    }
  }

  @Test
  void aFileThatIsNotUtf8IsRefused() throws IOException {
    byte[] bytes = "a: 1\nb: für\n".getBytes(StandardCharsets.ISO_8859_1);
    Path file = Files.write(directory.resolve("f.yaml"), bytes);
    assertThatThrownBy(() -> read(file)).hasMessageContaining("f.yaml is not UTF-8 text");
  }

  @Test
  void aMissingFileAnEmptyDirectoryAndAPictureAreNamed() throws IOException {
    assertThatThrownBy(() -> read(Path.of("nowhere.yaml")))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("nowhere.yaml");
    assertThatThrownBy(() -> read(directory)).hasMessageContaining("no .yaml");
    Path picture = Files.write(directory.resolve("picture.yaml"), new byte[] {(byte) 0xff, 0, 1});
    assertThatThrownBy(() -> read(picture)).hasMessageContaining("picture.yaml is not UTF-8 text");
  }

  @Test
  void filesBeyondTheLimitAreRefusedWithIt() throws IOException {
    Path small = Files.writeString(directory.resolve("a.yaml"), "a: 1\n");
    Path large = directory.resolve("b.yaml");
    try (RandomAccessFile file = new RandomAccessFile(large.toFile(), "rw")) {
      file.setLength(32L << 20);
    }
    assertThatThrownBy(() -> read(small, large))
        .hasMessageContaining("b.yaml is too large: the limit is 32 MiB");
  }

  @Test
  void aDashStandsForStandardInput() {
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream("a: ü\n".getBytes(StandardCharsets.UTF_8)));
    try {
      assertThat(texts(SourceReader.read(List.of("-", "-")))).containsExactly("a: ü\n");
    } finally {
      System.setIn(before);
    }
  }
}
