package io.setkeeper.manifests.text;

import static org.assertj.core.api.Assertions.assertThat;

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
    "UTF-16LE, true",
    "UTF-16BE, true",
    "UTF-32LE, true",
    "UTF-32BE, true"
  })
  void eachOfUnicodesEncodingsIsRecognizedAndKept(String charset, boolean mark) {
    byte[] file = ((mark ? "\uFEFF" : "") + TEXT).getBytes(Charset.forName(charset));
    Encoding encoding = new Encoding(Charset.forName(charset), mark);

    assertThat(Encoding.decode(file)).contains(new Encoding.Decoded(TEXT, encoding));
    assertThat(encoding.encode(TEXT)).isEqualTo(file);
  }

  @ParameterizedTest
  @ValueSource(strings = {"windows-1252", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
  void anotherEncodingWithoutAMarkIsRefusedInsteadOfMisread(String charset) {
    assertThat(Encoding.text("password: süß".getBytes(Charset.forName(charset)))).isEmpty();
  }

  @Test
  void asciiInUtf16WithoutAMarkIsRefusedAlthoughItsBytesAreValidUtf8() {
    assertThat(Encoding.text("secret".getBytes(StandardCharsets.UTF_16LE))).isEmpty();
  }

  @Test
  void marksOfJoinedFilesAreLeftOut() {
    byte[] file = "\uFEFFa: 1\r\n---\r\n\uFEFFb: 2\r\n".getBytes(StandardCharsets.UTF_8);
    assertThat(Encoding.text(file)).hasValue("a: 1\r\n---\r\nb: 2\r\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "a", "ü"})
  void aShortFileIsUtf8(String text) {
    assertThat(Encoding.decode(text.getBytes(StandardCharsets.UTF_8)))
        .contains(new Encoding.Decoded(text, Encoding.UTF_8));
  }

  @Test
  void aPictureIsNoText() {
    assertThat(Encoding.decode(new byte[] {(byte) 0x89, 'P', 'N', 'G', 0, (byte) 0xff})).isEmpty();
    assertThat(Encoding.decode(new byte[] {(byte) 0xff, (byte) 0xfe, 'P'})).isEmpty();
  }
}
