package io.setkeeper.remote.kubeconfig;

import io.fabric8.kubernetes.api.model.AuthProviderConfig;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.Config;
import io.setkeeper.remote.CommandException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * fabric8's settings for a context: the server, the certificates and the impersonated user. They do
 * not depend on environment variables.
 */
final class ClientConfig {
  static final Duration TIMEOUT = Duration.ofSeconds(15);

  private ClientConfig() {}

  /**
   * The settings.
   *
   * @param fromPlugin the client certificate that a plugin has returned
   */
  static Config of(KubeconfigContext context, Optional<PluginCredential.Certificate> fromPlugin) {
    Config config = empty(context);
    config.setMasterUrl(context.server().toString());
    config.setNamespace(context.namespace());
    config.setConnectionTimeout(Math.toIntExact(TIMEOUT.toMillis()));
    config.setRequestTimeout(Math.toIntExact(TIMEOUT.toMillis()));
    config.setRequestRetryBackoffLimit(0);
    config.setTrustCerts(context.isInsecure());
    config.setDisableHostnameVerification(context.isInsecure());
    context.cluster().text("certificate-authority-data").ifPresent(config::setCaCertData);
    context
        .cluster()
        .path("certificate-authority")
        .map(Path::toString)
        .ifPresent(config::setCaCertFile);
    fromPlugin.ifPresentOrElse(
        certificate -> {
          config.setClientCertData(base64(certificate.certificate()));
          config.setClientKeyData(base64(certificate.key()));
        },
        () -> certificate(config, context));
    impersonate(config, context);
    return config;
  }

  /**
   * Settings without anything but authentication through an OpenID provider, which fabric8 does.
   */
  private static Config empty(KubeconfigContext context) {
    Optional<Section> provider = context.credentials().section("auth-provider");
    if (provider.isEmpty()) {
      return Config.empty();
    }
    // Renewed tokens are stored in the kubeconfig. From this method fabric8 knows in which file.
    Config config = Config.fromKubeconfig(context.name(), context.user().file().toFile());
    NamedContext found = config.getCurrentContext();
    if (found != null && found.getName().equals(context.name())) {
      return config;
    }
    Config inMemory = Config.empty();
    Map<String, String> settings = provider.get().map("config", Section::text);
    inMemory.setAuthProvider(
        new AuthProviderConfig(settings, provider.get().text("name").orElse("")));
    inMemory.setAutoOAuthToken(settings.get("id-token"));
    return inMemory;
  }

  private static void certificate(Config config, KubeconfigContext context) {
    Section user = context.credentials();
    user.text("client-certificate-data").ifPresent(config::setClientCertData);
    user.text("client-key-data").ifPresent(config::setClientKeyData);
    user.path("client-certificate").map(Path::toString).ifPresent(config::setClientCertFile);
    user.path("client-key").map(Path::toString).ifPresent(config::setClientKeyFile);
  }

  private static String base64(String pem) {
    return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
  }

  /** Sets the user and groups whose permissions the requests have, instead of the own ones. */
  private static void impersonate(Config config, KubeconfigContext context) {
    Section user = context.user();
    List<String> groups = user.texts("as-groups");
    Map<String, List<String>> extra = user.map("as-user-extra", Section::texts);
    Optional<String> uid = user.text("as-uid");
    Optional<String> as = user.text("as");
    if (as.isEmpty() && (uid.isPresent() || !groups.isEmpty() || !extra.isEmpty())) {
      throw new CommandException(
          "User '%s' in %s has as-groups, as-uid or as-user-extra, but no as"
              .formatted(context.userName(), context.user().file()),
          "Specify the user to impersonate: as");
    }
    as.ifPresent(config::setImpersonateUsername);
    config.setImpersonateGroups(groups.toArray(String[]::new));
    Map<String, List<String>> escaped = new LinkedHashMap<>();
    extra.forEach((key, values) -> escaped.put(escaped(key), values));
    config.setImpersonateExtras(escaped);
    uid.ifPresent(id -> config.setCustomHeaders(Map.of("Impersonate-Uid", id)));
  }

  /** A key as a part of a header's name, in which only some characters are allowed. */
  private static String escaped(String key) {
    StringBuilder escaped = new StringBuilder();
    for (byte b : key.getBytes(StandardCharsets.UTF_8)) {
      boolean allowed = b > ' ' && "%\"(),/:;<=>?@[\\]{}\u007f".indexOf(b) < 0;
      escaped.append(allowed ? String.valueOf((char) b) : "%%%02X".formatted(b));
    }
    return escaped.toString();
  }
}
