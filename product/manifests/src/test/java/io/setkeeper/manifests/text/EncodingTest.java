package io.setkeeper.manifests.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The encodings in which people save their files. */
class EncodingTest {
  private static final String TEXT = "kind: Service # für \uD83D\uDE80\n";

  @ParameterizedTest
  @CsvSource({
    "UTF-8, false",
    "UTF-8, true",
    "UTF-16LE, false",
    "UTF-16LE, true",
    "UTF-16BE, false",
    "UTF-16BE, true",
    "UTF-32LE, false",
    "UTF-32LE, true",
    "UTF-32BE, false",
    "UTF-32BE, true"
  })
  void eachOfUnicodesEncodingsIsRecognizedAndKept(String charset, boolean mark) {
    byte[] file = ((mark ? "\uFEFF" : "") + TEXT).getBytes(Charset.forName(charset));
    Encoding encoding = Encoding.of(file).orElseThrow();

    assertThat(encoding).isEqualTo(new Encoding(Charset.forName(charset), mark));
    assertThat(encoding.decode(file)).isEqualTo(TEXT);
    assertThat(encoding.encode(TEXT)).isEqualTo(file);
  }

  @Test
  void anOlderFileIsReadAsWindows1252AndKeepsAllItsBytes() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes("a: \u201cfür\u201d € #".getBytes(Charset.forName("windows-1252")));
    for (int b = 0x80; b <= 0xFF; b++) {
      bytes.write(b);
    }
    byte[] file = bytes.toByteArray();
    Encoding encoding = Encoding.of(file).orElseThrow();

    assertThat(encoding.decode(file)).startsWith("a: \u201cfür\u201d € #");
    assertThat(encoding.encode(encoding.decode(file))).isEqualTo(file);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOddByteInAFileWithManyGoodLettersChangesOnlyItself(boolean mark) {
    String text = "a: für Größe\nb: für 漢\nc: grün\n";
    byte[] good = ((mark ? "\uFEFF" : "") + text).getBytes(StandardCharsets.UTF_8);
    byte[] file =
        new String(good, StandardCharsets.ISO_8859_1)
            .replaceFirst("c: gr..", "c: gr\u00fc")
            .getBytes(StandardCharsets.ISO_8859_1);
    Encoding encoding = Encoding.of(file).orElseThrow();

    assertThat(encoding.decode(file)).isEqualTo(text);
    assertThat(Encoding.remark(file, encoding)).map(Remark::line).contains(3);
    assertThat(encoding.encode(text)).isEqualTo(good);
  }

  @Test
  void marksOfJoinedFilesAreLeftOut() {
    byte[] file = "\uFEFFa: 1\r\n---\r\n\uFEFFb: 2\r\n".getBytes(StandardCharsets.UTF_8);
    Encoding encoding = Encoding.of(file).orElseThrow();
    assertThat(encoding.decode(file)).isEqualTo("a: 1\r\n---\r\nb: 2\r\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "a", "ü"})
  void aShortFileIsUtf8(String text) {
    assertThat(Encoding.of(text.getBytes(StandardCharsets.UTF_8)))
        .contains(new Encoding(StandardCharsets.UTF_8, false));
  }

  @Test
  void aPictureIsNoText() {
    assertThat(Encoding.of(new byte[] {(byte) 0x89, 'P', 'N', 'G', 0, (byte) 0xff})).isEmpty();
    assertThat(Encoding.of(new byte[] {(byte) 0xff, (byte) 0xfe, 'P'})).isEmpty();
  }
}
