package io.setkeeper.manifests.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/**
 * The way in which a file stores its text: UTF-8, unless a byte-order mark names another of
 * Unicode's encodings. Windows PowerShell writes UTF-16 with such a mark.
 *
 * @param mark whether the file begins with a byte-order mark
 */
public record Encoding(Charset charset, boolean mark) {
  /** UTF-8 without a mark. */
  public static final Encoding UTF_8 = new Encoding(StandardCharsets.UTF_8, false);

  private static final String MARK = "\uFEFF";

  /** The text of a file, and the encoding in which to write it back. */
  public record Decoded(String text, Encoding encoding) {}

  /** The text of a stream, without its mark. Invalid bytes cause an exception. */
  public static Reader reader(InputStream in) {
    return new YamlUnicodeReader(in);
  }

  /** The text of a file; empty if it has invalid bytes, or zeros. */
  public static Optional<String> text(byte[] file) {
    return decode(file).map(Decoded::text);
  }

  /** The same with its encoding. Files that were joined have further marks, which are left out. */
  public static Optional<Decoded> decode(byte[] file) {
    try (YamlUnicodeReader in = new YamlUnicodeReader(new ByteArrayInputStream(file))) {
      String text = in.readAllAsString();
      if (text.contains("\0")) {
        return Optional.empty();
      }
      byte[] mark = MARK.getBytes(in.getEncoding());
      Encoding encoding =
          new Encoding(in.getEncoding(), Arrays.equals(mark, Arrays.copyOf(file, mark.length)));
      return Optional.of(
          new Decoded(text.contains(MARK) ? text.replaceAll("(?m)^" + MARK, "") : text, encoding));
    } catch (IOException invalid) {
      return Optional.empty();
    }
  }

  /** A file with a text. Without any text it is empty. */
  public byte[] encode(String text) {
    return ((mark && !text.isEmpty() ? MARK : "") + text).getBytes(charset);
  }
}
