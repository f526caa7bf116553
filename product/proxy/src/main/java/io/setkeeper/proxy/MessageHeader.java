package io.setkeeper.proxy;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The header that every wire-protocol message begins with.
 *
 * @param length the length of the whole message in bytes, header included
 * @see <a href="https://www.mongodb.com/docs/manual/reference/mongodb-wire-protocol/">MongoDB Wire
 *     Protocol</a>
 */
record MessageHeader(int length, int requestId, int responseTo, int opCode) {
  static final int SIZE = 16;

  static final int OP_REPLY = 1;
  static final int OP_QUERY = 2004;
  static final int OP_COMPRESSED = 2012;
  static final int OP_MSG = 2013;

  /** mongod's limit for a message, MaxMessageSizeBytes. */
  private static final int LARGEST = 48_000_000;

  /**
   * The first two bytes of a TLS handshake (RFC 8446, 5.1), as they appear in the lower half of the
   * length field.
   */
  private static final int TLS_HANDSHAKE = 0x0316;

  /**
   * Reads the header at the beginning of {@code bytes}, which must have at least {@link #SIZE}
   * bytes.
   */
  static MessageHeader read(byte[] bytes) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    return new MessageHeader(buffer.getInt(), buffer.getInt(), buffer.getInt(), buffer.getInt());
  }

  /**
   * Checks that the proxy can pass the message on.
   *
   * @throws ProtocolException if the message is a TLS handshake, has an invalid length, or is
   *     compressed
   */
  void check() throws ProtocolException {
    if ((length & 0xffff) == TLS_HANDSHAKE && (opCode < OP_REPLY || opCode > OP_MSG)) {
      throw new ProtocolException(
          "a TLS handshake: the proxy accepts plain connections only; remove tls from the"
              + " connection string");
    }
    if (length < SIZE || length > LARGEST) {
      throw new ProtocolException("a message of " + length + " bytes: not MongoDB's protocol");
    }
    if (opCode == OP_COMPRESSED) {
      throw new ProtocolException(
          "a compressed message, although the proxy never negotiates compression");
    }
  }
}
