package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.rule.HeadlessService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The check of the governing Service, which gives each member its name. */
final class ServiceCheck implements Check {
  private static final Set<String> WITH_ADDRESS =
      Set.of("NodePort", "LoadBalancer", "ExternalName");

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    if (set.service().isEmpty()) {
      return Stream.of(
          CheckCode.SERVICE.error(
              set.item(),
              "it has no serviceName, and without a governing Service the members have no names",
              "Add a headless Service, and its name as serviceName. That can't be changed in an"
                  + " existing StatefulSet: create it again with kubectl delete statefulset %s"
                      .formatted(set.name())
                  + " --cascade=orphan and kubectl apply"));
    }
    Optional<Item> service = scope.objects().find("Service", set.service(), set.item());
    return service
        .map(there -> service(set, there))
        .orElseGet(() -> Stream.of(missing(set, scope)));
  }

  private static Diagnostic missing(DeclaredSet set, Scope scope) {
    Item item = set.item();
    return CheckCode.SERVICE.of(
        scope.missing("Service"),
        item,
        "its Service %s is not in %s: the members' names would not resolve"
            .formatted(set.service(), scope.place("Service")),
        "Add a Service %s with clusterIP: None and publishNotReadyAddresses: true"
            .formatted(set.service()));
  }

  private static Stream<Diagnostic> service(DeclaredSet set, Item service) {
    List<Diagnostic> findings = new ArrayList<>();
    String type = Json.text(service.tree(), "spec", "type");
    if (!HeadlessService.isHeadless(service)) {
      findings.add(
          CheckCode.HEADLESS_SERVICE.error(
              service,
              "it is not headless, so the members of StatefulSet %s have no names"
                  .formatted(set.name()),
              WITH_ADDRESS.contains(type)
                  ? "Give this Service of type %s another name, and add a headless one named %s"
                      .formatted(type, service.name())
                  : "Write clusterIP: None. For a Service that exists already, first run kubectl"
                      + " delete service "
                      + service.name()));
    }
    Map<String, String> selector = Fields.strings(service.tree(), "spec", "selector");
    if (selector.isEmpty() || !Fields.matches(selector, set.labels())) {
      findings.add(
          CheckCode.SERVICE_SELECTOR.error(
              service,
              "its selector %s does not select the pods of StatefulSet %s, which have %s"
                  .formatted(selector, set.name(), set.labels()),
              "Select by labels that the pods have"));
    }
    return findings.stream();
  }
}
