package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.desired.ClientAccess;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.ConfigDb;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.rule.HeadlessService;
import io.setkeeper.manifests.template.MongodOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The check that routers find their config servers, and that a client stays with one router. */
final class RouterCheck implements Check {

  @Override
  public Stream<Diagnostic> findings(DeclaredSet routers, Scope scope) {
    List<Diagnostic> findings = new ArrayList<>();
    scope
        .objects()
        .clusterOf(routers)
        .filter(it -> it.is(ClusterRole.CONFIG))
        .findFirst()
        .flatMap(config -> configDb(routers, config, scope.objects()))
        .ifPresent(findings::add);
    if (!routers.member().listensForOthers()) {
      findings.add(
          CheckCode.BIND_ADDRESS.error(
              routers.item(),
              "mongos listens on loopback only, and no client reaches it",
              "Add --bind_ip_all to its command"));
    }
    if (routers.replicas() > 1) {
      ClientAccess.services(routers, scope.objects())
          .filter(it ->
              !HeadlessService.isHeadless(it)
                  && !Json.text(it.tree(), "spec", "sessionAffinity").equals("ClientIP"))
          .map(service ->
              CheckCode.ROUTER_SERVICE.warning(
                  service,
                  "it spreads a client's connections over the pods of %s, but only one router knows a cursor or a transaction"
                      .formatted(routers.item()),
                  "Name each router's pod in the connection string, or write sessionAffinity: ClientIP"))
          .forEach(findings::add);
    }
    return findings.stream();
  }

  private static Optional<Diagnostic> configDb(
      DeclaredSet routers, DeclaredSet config, Bundle objects) {
    Optional<MongodOption> option = routers.member().option("--configdb");
    boolean isShown = option.map(MongodOption::known).orElse(routers.member().gaps().isEmpty());
    if (!isShown || config.member().setName().isEmpty() || !config.member().gaps().isEmpty()) {
      return Optional.empty();
    }
    String value = option.map(MongodOption::value).orElse("");
    ConfigDb wanted =
        ConfigDb.of(
            new StatefulSetObject(config.item().tree()),
            config.template().configMaps(),
            namespace(config, value, objects));
    return wanted.isReachedBy(value)
        ? Optional.empty()
        : Optional.of(
            CheckCode.CONFIGDB.error(
                routers.item(),
                option.isEmpty()
                    ? "mongos has no --configdb, and does not start"
                    : "--configdb %s does not point to its config servers, %s"
                        .formatted(value, config.item()),
                "Write --configdb " + wanted.seeds()));
  }

  /** Files without a namespace may be applied to the one that the option names. */
  private static String namespace(DeclaredSet config, String value, Bundle objects) {
    return Pattern.compile("[./]" + Pattern.quote(config.service()) + "\\.([-a-z0-9]+)")
        .matcher(value)
        .results()
        .map(it -> it.group(1))
        .filter(_ -> config.item().namespace().isEmpty())
        .findFirst()
        .orElseGet(() -> objects.namespace(config.item()));
  }
}
