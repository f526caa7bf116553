package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The body of a response as a stream. It asks for more bytes only when the last ones are read, so a
 * body of any size takes little memory. Unlike the client's own stream, it gives up on a server
 * that falls silent.
 */
final class ResponseBody extends InputStream {
  private final HttpResponse<AsyncBody> response;
  private final BlockingQueue<Arrival> arrivals;
  private final Duration timeout;
  private final Queue<ByteBuffer> unread = new ArrayDeque<>();
  private boolean ended;

  private sealed interface Arrival {}

  private record Bytes(List<ByteBuffer> buffers) implements Arrival {}

  private record End() implements Arrival {}

  private record Failure(Throwable cause) implements Arrival {}

  private ResponseBody(
      HttpResponse<AsyncBody> response, BlockingQueue<Arrival> arrivals, Duration timeout) {
    this.response = response;
    this.arrivals = arrivals;
    this.timeout = timeout;
  }

  /**
   * Sends a request and waits for the headers of its response.
   *
   * @param timeout how long the server may be silent, before the headers and within the body
   */
  static ResponseBody of(HttpClient client, HttpRequest.Builder request, Duration timeout)
      throws IOException {
    BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();
    try {
      HttpResponse<AsyncBody> response =
          client
              .consumeBytes(
                  request.timeout(timeout.toMillis(), TimeUnit.MILLISECONDS).build(),
                  (buffers, _) -> arrivals.add(new Bytes(buffers)))
              .get();
      var _ =
          response
              .body()
              .done()
              .whenComplete((_, e) -> arrivals.add(e == null ? new End() : new Failure(e)));
      return new ResponseBody(response, arrivals, timeout);
    } catch (ExecutionException e) {
      throw new IOException(e);
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  /** The HTTP status. */
  int code() {
    return response.code();
  }

  /** The server's time, if the response has it. */
  Optional<Instant> date() {
    try {
      return response.headers("Date").stream()
          .findFirst()
          .map(it -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(it, Instant::from));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] to, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    while (true) {
      ByteBuffer first = unread.peek();
      if (first == null) {
        if (ended) {
          return -1;
        }
        receive();
      } else if (first.hasRemaining()) {
        int count = Math.min(length, first.remaining());
        first.get(to, offset, count);
        return count;
      } else {
        unread.remove();
      }
    }
  }

  private void receive() throws IOException {
    response.body().consume();
    try {
      switch (arrivals.poll(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        case Bytes(List<ByteBuffer> buffers) -> unread.addAll(buffers);
        case End _ -> ended = true;
        case Failure(Throwable cause) -> throw new IOException(cause);
        case null -> throw new SocketTimeoutException("the response is incomplete");
      }
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  private static IOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("interrupted");
  }

  /** Drops the rest of the body. After its end, the connection stays open for the next request. */
  @Override
  public void close() {
    if (!ended) {
      response.body().cancel();
    }
  }
}
