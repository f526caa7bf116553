package io.setkeeper.remote.kubeconfig;

import java.time.Clock;
import java.util.Optional;
import java.util.function.Supplier;

/** The login through a credential plugin. The plugin runs again when its credential has expired. */
final class PluginLogin implements Authorization {
  private final Supplier<PluginCredential> plugin;
  private final Clock clock;
  private Optional<PluginCredential> last = Optional.empty();

  PluginLogin(Supplier<PluginCredential> plugin, Clock clock) {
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
