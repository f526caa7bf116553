package io.setkeeper.remote.kubeconfig;

import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The part of the HTTP client that adds the user's credentials to each request. If the API server
 * does not accept them, it asks for new ones once and tries again.
 */
record AuthorizationInterceptor(Authorization authorization) implements Interceptor {
  private static final String HEADER = "Authorization";

  @Override
  public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
    authorization.header().ifPresent(value -> builder.setHeader(HEADER, value));
  }

  @Override
  public CompletableFuture<Boolean> afterFailure(
      BasicBuilder builder, HttpResponse<?> response, RequestTags tags) {
    if (response.code() != HttpURLConnection.HTTP_UNAUTHORIZED) {
      return CompletableFuture.completedFuture(false);
    }
    Optional<String> rejected = Optional.ofNullable(response.request().header(HEADER));
    authorization.renew(rejected);
    Optional<String> renewed = authorization.header();
    renewed.ifPresent(value -> builder.setHeader(HEADER, value));
    return CompletableFuture.completedFuture(renewed.isPresent() && !renewed.equals(rejected));
  }
}
