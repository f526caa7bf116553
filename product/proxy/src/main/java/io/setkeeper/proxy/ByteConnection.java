package io.setkeeper.proxy;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** A two-way byte stream: a socket, or a port forwarded by an API server. */
public interface ByteConnection extends Closeable {
  /**
   * The bytes that the other side sends. A read blocks until there is data, the stream ends, or the
   * connection is closed.
   */
  InputStream in();

  /** The bytes to send to the other side. */
  OutputStream out();

  /** Signals that nothing more will be sent. The other side may still send. */
  void endOutput() throws IOException;

  /** Closes both directions at once and ends every blocked read and write. May be called twice. */
  @Override
  void close() throws IOException;
}
