package io.setkeeper.repository.undo;

import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.log.OplogEvent.EventType;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bson.BsonTimestamp;
import org.bson.RawBsonDocument;

/** A file of {@link DocumentWrite}s, which may be more than fit into memory. */
final class WriteFile implements AutoCloseable {
  private static final int BUFFER = 1 << 16;
  private static final long MOST_BYTES = 20L << 30;

  private final Path path;
  private long bytes;
  private final DataOutputStream out;

  /** A consumer that may wait for MongoDB. */
  interface Reader {
    void accept(DocumentWrite write) throws InterruptedException;
  }

  /** Creates or empties the file. */
  WriteFile(Path path) throws IOException {
    this.path = path;
    this.out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(path), BUFFER));
  }

  /**
   * Appends a write.
   *
   * @throws BackupFailure if the file becomes too large
   */
  void add(DocumentWrite write) {
    bytes += write.body().getByteBuffer().remaining();
    if (bytes > MOST_BYTES) {
      throw BackupFailure.withRemedy(
          "the documents and the writes since the event exceed the limit of 20 GiB: Restore the collection under another name, with restore --collection and --as");
    }
    try {
      out.writeByte(write.type().name().charAt(0));
      out.writeLong(write.at().getValue());
      out.writeLong(write.millis());
      out.writeUTF(write.collection());
      out.writeUTF(write.uuid());
      out.writeUTF(write.sender().session());
      out.writeLong(write.sender().number());
      out.writeBoolean(write.sender().isGrouped());
      add(write.body());
      if (write.type() == EventType.UPDATE) {
        add(write.key());
      }
      out.writeBoolean(write.isAccident());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void add(RawBsonDocument document) throws IOException {
    ByteBuffer raw = document.getByteBuffer().asNIO();
    out.writeInt(raw.remaining());
    out.write(raw.array(), raw.arrayOffset() + raw.position(), raw.remaining());
  }

  /** Reads the writes that were added so far. */
  void forEach(Reader to) throws IOException, InterruptedException {
    out.flush();
    read(path, to);
  }

  static void read(Path file, Reader to) throws IOException, InterruptedException {
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER))) {
      for (int letter = in.read(); letter >= 0; letter = in.read()) {
        EventType type =
            switch (letter) {
              case 'I' -> EventType.INSERT;
              case 'U' -> EventType.UPDATE;
              default -> EventType.DELETE;
            };
        BsonTimestamp at = new BsonTimestamp(in.readLong());
        long millis = in.readLong();
        String collection = in.readUTF();
        String uuid = in.readUTF();
        DocumentWrite.Sender sender =
            new DocumentWrite.Sender(in.readUTF(), in.readLong(), in.readBoolean());
        RawBsonDocument body = document(in);
        RawBsonDocument key = type == EventType.UPDATE ? document(in) : body;
        to.accept(
            new DocumentWrite(
                at, millis, type, collection, uuid, sender, key, body, in.readBoolean()));
      }
    }
  }

  private static RawBsonDocument document(DataInputStream in) throws IOException {
    return new RawBsonDocument(in.readNBytes(in.readInt()));
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
