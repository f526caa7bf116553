package io.setkeeper.proxy;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A complete wire-protocol message that is small enough to hold in memory. Its document is the
 * command or the reply: the first section of an OP_MSG, the query of an OP_QUERY that is a command,
 * or the first document of an OP_REPLY.
 */
final class Message {
  private static final Logger LOG = LoggerFactory.getLogger(Message.class);

  private static final String COMMAND_COLLECTION = ".$cmd";
  private static final int CHECKSUM_PRESENT = 1;
  private static final int MORE_TO_COME = 1 << 1;
  private static final int CHECKSUM_SIZE = Integer.BYTES;
  private static final int SMALLEST_DOCUMENT = 5;
  private static final int REPLY_DOCUMENT = MessageHeader.SIZE + 20;
  private static final int MSG_KIND = MessageHeader.SIZE + 4;

  private final byte[] bytes;
  private final MessageHeader header;
  private final Optional<Span> document;

  /**
   * The document's position in the message, from {@code start} (inclusive) to {@code end}
   * (exclusive).
   */
  private record Span(int start, int end) {}

  /**
   * Wraps a message whose header gives its length as {@code bytes.length}. The array must not
   * change afterwards.
   */
  Message(byte[] bytes) {
    this.bytes = bytes;
    this.header = MessageHeader.read(bytes);
    this.document = find();
  }

  byte[] bytes() {
    return bytes;
  }

  MessageHeader header() {
    return header;
  }

  /**
   * Whether the {@code moreToCome} flag is set: a request that expects no reply, or a reply that is
   * followed by another one.
   */
  boolean moreToCome() {
    return hasFlag(MORE_TO_COME);
  }

  /** The name of the document's first element. In a request this is the command's name. */
  Optional<String> firstName() {
    return document.flatMap(at -> {
      int name = at.start() + Integer.BYTES + 1;
      int end = endOfName(name, at.end());
      return end < at.end() ? Optional.of(nameAt(name, end)) : Optional.empty();
    });
  }

  /**
   * Returns the message with its document's elements changed. Returns this message if nothing
   * changed, if it has no document, or if the document is not BSON.
   */
  Message edit(UnaryOperator<List<BsonElement>> change) {
    return document.map(at -> edit(at, change)).orElse(this);
  }

  private Message edit(Span at, UnaryOperator<List<BsonElement>> change) {
    try {
      List<BsonElement> elements =
          BsonElement.split(Arrays.copyOfRange(bytes, at.start(), at.end()));
      List<BsonElement> changed = change.apply(elements);
      return changed.equals(elements) ? this : with(at, BsonElement.join(changed));
    } catch (RuntimeException malformed) {
      // The BSON reader throws different exceptions for malformed input.
      LOG.warn("Passing on a hello message unchanged: it is not valid BSON", malformed);
      return this;
    }
  }

  /** Replaces the document and updates the message's length and checksum. */
  private Message with(Span at, byte[] replacement) {
    int length = bytes.length - (at.end() - at.start()) + replacement.length;
    ByteBuffer changed = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    changed.put(bytes, 0, at.start()).put(replacement);
    changed.put(bytes, at.end(), bytes.length - at.end()).putInt(0, length);
    if (hasFlag(CHECKSUM_PRESENT)) {
      CRC32C checksum = new CRC32C();
      checksum.update(changed.array(), 0, length - CHECKSUM_SIZE);
      changed.putInt(length - CHECKSUM_SIZE, (int) checksum.getValue());
    }
    return new Message(changed.array());
  }

  private Optional<Span> find() {
    return switch (header.opCode()) {
      case MessageHeader.OP_MSG ->
          MSG_KIND < bytes.length && bytes[MSG_KIND] == 0 ? span(MSG_KIND + 1) : Optional.empty();
      case MessageHeader.OP_REPLY -> span(REPLY_DOCUMENT);
      case MessageHeader.OP_QUERY -> query();
      default -> Optional.empty();
    };
  }

  /**
   * Finds the command of an OP_QUERY. It follows the flags, the collection's name, numberToSkip and
   * numberToReturn.
   */
  private Optional<Span> query() {
    int name = MessageHeader.SIZE + Integer.BYTES;
    int end = endOfName(name, bytes.length);
    boolean command = end < bytes.length && nameAt(name, end).endsWith(COMMAND_COLLECTION);
    return command ? span(end + 1 + 2 * Integer.BYTES) : Optional.empty();
  }

  private Optional<Span> span(int start) {
    int limit = bytes.length - (hasFlag(CHECKSUM_PRESENT) ? CHECKSUM_SIZE : 0);
    if (limit - start < SMALLEST_DOCUMENT) {
      return Optional.empty();
    }
    int length = intAt(start);
    return length >= SMALLEST_DOCUMENT && length <= limit - start
        ? Optional.of(new Span(start, start + length))
        : Optional.empty();
  }

  private int endOfName(int start, int limit) {
    int end = start;
    while (end < limit && bytes[end] != 0) {
      end++;
    }
    return end;
  }

  private String nameAt(int start, int end) {
    return new String(bytes, start, end - start, StandardCharsets.UTF_8);
  }

  private boolean hasFlag(int flag) {
    return header.opCode() == MessageHeader.OP_MSG
        && bytes.length >= MSG_KIND
        && (intAt(MessageHeader.SIZE) & flag) != 0;
  }

  private int intAt(int offset) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt(offset);
  }
}
