package io.setkeeper.keeper;

import io.setkeeper.keeper.http.EndpointResponse;
import io.setkeeper.keeper.http.Endpoints;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The answers to a question of this pod's backup process about the StatefulSet. That process has no
 * permissions at the API server.
 */
final class StatefulSetRequests implements Endpoints.Receiver {
  private volatile Function<String, Optional<String>> reader = _ -> Optional.empty();

  /** Answers with what this reader returns from now on. */
  void readWith(Supplier<Optional<String>> found) {
    reader = _ -> found.get();
  }

  /** The same for an answer that depends on the request. */
  void answerWith(Function<String, Optional<String>> answer) {
    reader = answer;
  }

  @Override
  public EndpointResponse receive(String request) {
    return reader
        .apply(request)
        .map(text -> new EndpointResponse(200, "text/plain; charset=utf-8", text))
        .orElseGet(() -> EndpointResponse.unavailable("the StatefulSet is not known"));
  }
}
