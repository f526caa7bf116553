package io.setkeeper.glusterfs.csi;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers gRPC calls, and logs the reason of each failure. */
final class Calls {
  private static final Logger LOG = LoggerFactory.getLogger(Calls.class);

  private Calls() {}

  /** The work behind a call. */
  @FunctionalInterface
  interface Call<T> {
    T answer() throws IOException, InvalidRequest;
  }

  static <T> void answer(StreamObserver<T> observer, Call<T> call) {
    T answer;
    try {
      answer = call.answer();
    } catch (InvalidRequest e) {
      refuse(observer, Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
      return;
    } catch (IOException e) {
      refuse(observer, Status.UNAVAILABLE.withDescription(e.getMessage()));
      return;
    } catch (StatusRuntimeException e) {
      refuse(observer, e.getStatus());
      return;
    } catch (RuntimeException e) {
      LOG.error("A call failed", e);
      observer.onError(Status.INTERNAL.withDescription(e.toString()).asRuntimeException());
      return;
    }
    observer.onNext(answer);
    observer.onCompleted();
  }

  private static void refuse(StreamObserver<?> observer, Status status) {
    LOG.warn("{}: {}", status.getCode(), status.getDescription());
    observer.onError(status.asRuntimeException());
  }
}
