package io.setkeeper.remote.kubeconfig;

import io.setkeeper.remote.Environment;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Base64;
import java.util.Optional;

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
   * The login of a context's user. As with kubectl, a plugin runs only if there is no other way.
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
      return new PluginLogin(plugin::run, Clock.systemUTC());
    }
    Optional<String> header =
        token
            .map(text -> "Bearer " + text)
            .or(() -> password.map(name -> basic(name, user.text("password").orElse(""))));
    return () -> header;
  }

  private static String basic(String name, String password) {
    String login = name + ":" + password;
    return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
  }
}
