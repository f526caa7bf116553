package io.setkeeper.remote.cluster;

import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The cluster of a kubeconfig context.
 *
 * @param secrets completes the user's credentials and TLS settings; empty to take them as they are
 */
public record KubernetesTarget(KubeContext context, Optional<SidecarSecrets> secrets)
    implements RuntimeTarget {
  /** The cluster for a caller that reads no Secrets. */
  public KubernetesTarget(KubeContext context) {
    this(context, Optional.empty());
  }

  @Override
  public CommandException refusal(ApiException e, String permissions) {
    return switch (e.code()) {
      case 0 ->
          new CommandException("The API server can't be reached: " + e.getMessage(), target());
      case HttpURLConnection.HTTP_UNAUTHORIZED ->
          new CommandException(
              "The API server does not accept the credentials of " + this,
              "Test them: kubectl get pods");
      // The message names the account, the verb, the resource and the namespace.
      case HttpURLConnection.HTTP_FORBIDDEN ->
          new CommandException(
              "Not allowed: " + e.getMessage(), "This command needs " + permissions);
      default ->
          new CommandException(
              "The API server refused: %d %s".formatted(e.code(), e.getMessage()), target());
    };
  }

  private String target() {
    return "The request went to " + this;
  }

  /** The context may have a namespace of its own, so this one is always named. */
  @Override
  public String options(String namespace) {
    return " -n " + namespace + context.options();
  }

  @Override
  public Environment environment() {
    return context.environment();
  }

  @Override
  public String kubectlOptions() {
    return context.options();
  }

  @Override
  public MongodAccess access(MongoSet set, Supplier<MongodAccess> given) {
    MongodAccess own = given.get();
    return secrets.map(it -> it.complete(set, own)).orElse(own);
  }

  @Override
  public boolean isLocal() {
    return false;
  }

  @Override
  public Optional<String> domain() {
    return Optional.empty();
  }

  @Override
  public long rssMiB(long pid) {
    return -1;
  }

  @Override
  public Optional<String> connection(MongoSet set, List<String> pods) {
    return Optional.empty();
  }

  @Override
  public String toString() {
    return "context %s, %s".formatted(context.name(), context.server());
  }
}
