package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.pod.PodAuthentication;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.manifests.users.KeyText;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The check that shards and routers have the authentication and TLS settings of their config
 * servers.
 */
final class ClusterAccessCheck implements Check {

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return scope
        .objects()
        .clusterOf(set)
        .filter(it -> it.is(ClusterRole.CONFIG))
        .limit(1)
        .filter(config -> config.member().gaps().isEmpty() && set.member().gaps().isEmpty())
        .flatMap(config ->
            Stream.of(auth(set, config), key(set, config, scope.objects()), tls(set, config)))
        .flatMap(Optional::stream);
  }

  private static Optional<Diagnostic> auth(DeclaredSet set, DeclaredSet config) {
    return EnumSet.of(set.member().authMode(), config.member().authMode())
            .equals(EnumSet.of(AuthMode.OFF, AuthMode.REQUIRED))
        ? Optional.of(
            CheckCode.CLUSTER_KEY.error(
                set.item(),
                ("it and %s differ in whether they require authentication, so they reject each"
                        + " other's connections")
                    .formatted(config.item()),
                "Give all parts of the cluster the same --keyFile"))
        : Optional.empty();
  }

  private static Optional<Diagnostic> key(DeclaredSet set, DeclaredSet config, Bundle objects) {
    Optional<SecretEntry> own = PodAuthentication.keyOf(set.template());
    Optional<SecretEntry> theirs = PodAuthentication.keyOf(config.template());
    if (own.isEmpty() || theirs.isEmpty() || own.equals(theirs)) {
      return Optional.empty();
    }
    List<String> texts =
        Stream.of(own.get(), theirs.get())
            .flatMap(it ->
                objects
                    .find("Secret", it.secret(), set.item())
                    .flatMap(secret -> KeyText.in(secret.tree(), it.key()))
                    .stream())
            .map(text -> text.replaceAll("\\s", ""))
            .filter(text -> text.matches("[A-Za-z0-9+/=]+"))
            .toList();
    boolean differ = texts.stream().distinct().count() == 2;
    String problem =
        "its key file is %s, and that of %s is %s"
            .formatted(described(own.get()), config.item(), described(theirs.get()));
    String remedy = "Mount the same entry in all parts of the cluster";
    return Optional.of(
        differ
            ? CheckCode.CLUSTER_KEY.error(
                set.item(), problem + ". The keys differ, so they refuse each other", remedy)
            : CheckCode.CLUSTER_KEY.warning(
                set.item(),
                problem + ". They refuse each other as soon as the keys differ",
                remedy));
  }

  private static String described(SecretEntry entry) {
    return "entry %s of Secret %s".formatted(entry.key(), entry.secret());
  }

  /** Servers reach each other only if their modes are the same or neighbours. */
  private static Optional<Diagnostic> tls(DeclaredSet set, DeclaredSet config) {
    List<TlsMode> modes = List.of(TlsMode.DISABLED, TlsMode.ALLOW, TlsMode.PREFER, TlsMode.REQUIRE);
    return Math.abs(
                modes.indexOf(set.member().tlsMode()) - modes.indexOf(config.member().tlsMode()))
            > 1
        ? Optional.of(
            CheckCode.CLUSTER_TLS.error(
                set.item(),
                ("its --tlsMode is incompatible with that of %s, so they can't connect to each"
                        + " other")
                    .formatted(config.item()),
                "Give all parts of the cluster the same options for TLS"))
        : Optional.empty();
  }
}
