package io.setkeeper.remote.kubeconfig;

import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Supplier;

/** The source of the header {@code Authorization}, with which a user logs in. */
interface Authorization {
  /** The header's value for the next request; empty if there is none. */
  Optional<String> header();

  /** The client certificate to log in with, if it is not in the kubeconfig. */
  default Optional<PluginCredential.Certificate> certificate() {
    return Optional.empty();
  }

  /**
   * Gets new credentials, because the API server did not accept these.
   *
   * @param rejected the header that was not accepted
   */
  default void renew(Optional<String> rejected) {}

  /**
   * The credentials of a context's user. As with kubectl, a plugin runs only if there is no other
   * way.
   */
  static Authorization of(KubeconfigContext context, Environment environment) {
    Section user = context.credentials();
    Optional<String> token = user.text("token");
    Optional<Path> file = user.path("tokenFile");
    if (file.isPresent()) {
      return new TokenFile(file.get(), token);
    }
    Optional<String> password = user.text("username");
    boolean certificate =
        user.text("client-certificate").or(() -> user.text("client-certificate-data")).isPresent();
    Optional<Section> exec = user.section("exec");
    if (exec.isPresent() && token.isEmpty() && password.isEmpty() && !certificate) {
      CredentialPlugin plugin = new CredentialPlugin(exec.get(), context, environment);
      return new PluginAuthorization(plugin::run, Clock.systemUTC());
    }
    Optional<String> header =
        token
            .map(text -> "Bearer " + text)
            .or(() ->
                password.map(name ->
                    HttpClientUtils.basicCredentials(name, user.text("password").orElse(""))));
    return () -> header;
  }

  /**
   * Authentication through a credential plugin. The plugin runs again when its credential has
   * expired.
   */
  final class PluginAuthorization implements Authorization {
    private final Supplier<PluginCredential> plugin;
    private final Clock clock;
    private Optional<PluginCredential> last = Optional.empty();

    PluginAuthorization(Supplier<PluginCredential> plugin, Clock clock) {
      this.plugin = plugin;
      this.clock = clock;
    }

    /** A credential that has not expired. */
    private synchronized PluginCredential credential() {
      PluginCredential valid =
          last.filter(credential -> credential.isValidAt(clock.instant())).orElseGet(plugin);
      last = Optional.of(valid);
      return valid;
    }

    @Override
    public Optional<String> header() {
      return header(credential());
    }

    private static Optional<String> header(PluginCredential credential) {
      return credential.token().map(token -> "Bearer " + token);
    }

    @Override
    public Optional<PluginCredential.Certificate> certificate() {
      return credential().certificate();
    }

    /** Runs the plugin again, unless another request has done that already. */
    @Override
    public synchronized void renew(Optional<String> rejected) {
      last = last.filter(credential -> !header(credential).equals(rejected));
    }
  }

  /** A token in a file. Others renew it there, so it is read for each request. */
  final class TokenFile implements Authorization {
    private final Path file;
    private volatile Optional<String> last;

    /**
     * Creates the object.
     *
     * @param token the token to use while the file can't be read
     */
    TokenFile(Path file, Optional<String> token) {
      this.file = file;
      this.last = token;
    }

    @Override
    public Optional<String> header() {
      try {
        last = Optional.of(Files.readString(file).strip());
      } catch (IOException e) {
        if (last.isEmpty()) {
          throw new CommandException(
              "The token file %s can't be read: %s".formatted(file, e.getClass().getSimpleName()),
              "Correct tokenFile in the kubeconfig");
        }
      }
      return last.map(token -> "Bearer " + token);
    }
  }
}
