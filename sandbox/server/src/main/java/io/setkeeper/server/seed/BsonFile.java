package io.setkeeper.server.seed;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.bson.RawBsonDocument;

/** A file of BSON documents, one after the other. It may be compressed with gzip. */
final class BsonFile implements AutoCloseable {
  private static final byte[] GZIP = {0x1f, (byte) 0x8b, 8};
  private static final int SMALLEST = 5;

  /** MongoDB's limit for a document, with its allowance for internal ones. */
  private static final int LARGEST = (16 * 1024 + 16) * 1024;

  /** What an archive has in place of a length at the end of a block. */
  private static final int END_OF_BLOCK = -1;

  private final InputStream in;

  BsonFile(Path file) throws IOException {
    this.in = open(file);
  }

  /** Opens a file of a dump. A compressed archive may have any name. */
  static InputStream open(Path file) throws IOException {
    InputStream in = new BufferedInputStream(Files.newInputStream(file));
    try {
      in.mark(GZIP.length);
      // The length of a document may have the same bytes.
      boolean isCompressed =
          Arrays.equals(in.readNBytes(GZIP.length), GZIP) && !file.toString().endsWith(".bson");
      in.reset();
      return isCompressed ? new BufferedInputStream(new GZIPInputStream(in)) : in;
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  boolean isAtEnd() throws IOException {
    in.mark(1);
    boolean isAtEnd = in.read() < 0;
    in.reset();
    return isAtEnd;
  }

  /** Reads a number of four bytes. */
  int number() throws IOException {
    return ByteBuffer.wrap(bytes(Integer.BYTES)).order(ByteOrder.LITTLE_ENDIAN).getInt();
  }

  /** Reads a document; empty at the end of an archive's block. */
  Optional<RawBsonDocument> next() throws IOException {
    int length = number();
    if (length == END_OF_BLOCK) {
      return Optional.empty();
    }
    if (length < SMALLEST || length > LARGEST) {
      throw notBson();
    }
    return Optional.of(
        new RawBsonDocument(
            ByteBuffer.allocate(length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(length)
                .put(bytes(length - Integer.BYTES))
                .array()));
  }

  /** Reads a document that must follow. */
  RawBsonDocument document() throws IOException {
    return next().orElseThrow(BsonFile::notBson);
  }

  private static IOException notBson() {
    return new IOException("it is not BSON");
  }

  private byte[] bytes(int count) throws IOException {
    byte[] bytes = in.readNBytes(count);
    if (bytes.length < count) {
      throw new EOFException("it is truncated");
    }
    return bytes;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
