package io.setkeeper.manifests.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/**
 * The character set of older files. Every byte is kept, also the few that it does not define: each
 * becomes a character for private use.
 */
final class Windows1252 {
  static final Charset CHARSET = Charset.forName("windows-1252");
  private static final char PRIVATE = '\uF700';
  private static final char UNDEFINED = '\uFFFD';

  private Windows1252() {}

  static String decode(byte[] file, int start) {
    StringBuilder text = new StringBuilder(new String(file, start, file.length - start, CHARSET));
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) == UNDEFINED) {
        text.setCharAt(i, (char) (PRIVATE + (file[start + i] & 0xFF)));
      }
    }
    return text.toString();
  }

  static byte[] encode(String text) {
    byte[] file = text.getBytes(CHARSET);
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) > PRIVATE && text.charAt(i) <= PRIVATE + 0xFF) {
        file[i] = (byte) text.charAt(i);
      }
    }
    return file;
  }

  /** Whether the file is UTF-8 with a few Windows-1252 bytes. */
  static boolean isRare(byte[] file) {
    String text = new String(file, StandardCharsets.UTF_8);
    long odd = text.chars().filter(c -> c == UNDEFINED).count();
    return text.chars().filter(c -> c > 0x7F).count() > 2 * odd;
  }

  /** Decodes a UTF-8 file that has a few Windows-1252 bytes. */
  static String decodeAmongUtf8(byte[] file, int start) {
    StringBuilder text = new StringBuilder();
    ByteBuffer bytes = ByteBuffer.wrap(file, start, file.length - start);
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    CharBuffer chars = CharBuffer.allocate(file.length);
    while (bytes.hasRemaining()) {
      CoderResult result = decoder.reset().decode(bytes, chars, true);
      text.append(chars.flip());
      chars.clear();
      if (result.isError()) {
        text.append(decode(new byte[] {bytes.get()}, 0));
      }
    }
    return text.toString();
  }
}
