package io.setkeeper.proxy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The hello requests of one connection that still await a reply. A reply is recognized by its
 * {@code responseTo} alone. Its content proves nothing, because a user's document may look the
 * same.
 *
 * <p>A streaming hello is answered many times. Each reply with {@code moreToCome} is followed by
 * another one. The {@code responseTo} of that next reply is the {@code requestID} of the previous
 * reply (mongod) or of the request (other servers).
 *
 * <p>Both threads of a connection use this class.
 */
final class PendingHellos {
  /** A driver has one at a time. The reply to a forgotten request passes unchanged. */
  private static final int MOST = 256;

  private final List<Exchange> open = new ArrayList<>();

  /**
   * A request and the last reply to it. {@code last} is the request's own id until a streaming
   * hello has been answered.
   */
  private record Exchange(int request, int last) {
    boolean isAnsweredBy(int responseTo) {
      return request == responseTo || last == responseTo;
    }
  }

  /** Records that a hello with this id is about to be sent. */
  synchronized void requested(int requestId) {
    superseded(requestId);
    open.add(new Exchange(requestId, requestId));
    if (open.size() > MOST) {
      open.removeFirst();
    }
  }

  /**
   * Records that another request is about to be sent. From now on, a reply to this id does not
   * answer a hello.
   */
  synchronized void superseded(int requestId) {
    open.removeIf(exchange -> exchange.isAnsweredBy(requestId));
  }

  /** Whether a reply to this id answers a hello. */
  synchronized boolean awaits(int responseTo) {
    return find(responseTo).isPresent();
  }

  /** Records that the reply to a hello has arrived. */
  synchronized void replied(MessageHeader reply, boolean moreToCome) {
    find(reply.responseTo())
        .ifPresent(exchange -> {
          open.remove(exchange);
          if (moreToCome) {
            open.add(new Exchange(exchange.request(), reply.requestId()));
          }
        });
  }

  private Optional<Exchange> find(int responseTo) {
    return open.stream().filter(exchange -> exchange.isAnsweredBy(responseTo)).findFirst();
  }
}
