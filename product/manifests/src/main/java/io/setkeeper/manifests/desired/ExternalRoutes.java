package io.setkeeper.manifests.desired;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.state.Protection;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ExternalServices;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.NetworkSettings;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.text.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects for access from outside: a Service for each pod, and a way through the NetworkPolicy.
 * Only {@code --external} and {@code --member-names} open a set. Without them, a pod gets a Service
 * only if another pod has one, because the routes may be in other files. Of a sharded cluster, only
 * the routers are exposed.
 */
public record ExternalRoutes(DeclaredSet set, Bundle bundle, NetworkSettings wish) {
  /** The annotation and the pods of a set. */
  public static ExternalServices of(DeclaredSet set) {
    return new ExternalServices(new StatefulSetObject(set.item().tree()));
  }

  /** The Services that lead to a single pod of the set. */
  public static List<Item> services(DeclaredSet set, Bundle bundle) {
    return RelatedObjects.of("Service", set, bundle)
        .filter(it -> of(set).ordinalOf(it.tree()).isPresent())
        .toList();
  }

  /** What the files do not show of TLS and enforced authentication; empty if they show both. */
  public static Optional<Diagnostic> lacks(DeclaredSet set) {
    return lacks(set.member());
  }

  /** The same for the options of a mongod. */
  public static Optional<Diagnostic> lacks(MongodSpec mongod) {
    boolean tls = mongod.tlsMode() != TlsMode.DISABLED;
    boolean auth = mongod.authMode() == AuthMode.REQUIRED;
    return new Protection(auth, tls, Set.of()).lack();
  }

  /** Whether the files have routers that take the set's place for clients. */
  public static boolean hasRouters(DeclaredSet set, Bundle bundle) {
    return set.cluster().isPresent()
        && !set.is(ClusterRole.ROUTER)
        && bundle.clusterOf(set).anyMatch(it -> it.is(ClusterRole.ROUTER));
  }

  /** Whether an option asks for a change of this set's access. */
  public boolean isRequested() {
    return wish.memberNames().isPresent()
        || (wish.external().isPresent() && !hasRouters(set, bundle));
  }

  Stream<? extends Desired> desired() {
    if (!isRequested()) {
      boolean mayBeOpen = lacks(set).isEmpty() || of(set).memberNames().pattern().isPresent();
      return mayBeOpen ? missingServices() : Stream.empty();
    }
    boolean removesAll =
        wish.memberNames()
            .map(it -> it.pattern().isEmpty())
            .orElseGet(() -> wish.external().orElseThrow().removesAll());
    return Stream.of(
            removesAll ? unwantedServices() : existingServices(),
            missingServices(),
            ExternalPolicy.desired(set, bundle, removesAll))
        .flatMap(it -> it);
  }

  /** The Services that have the names that Setkeeper gives. */
  private Stream<Item> ownServices() {
    return services(set, bundle).stream().filter(it -> it.name().equals(of(set).name(ordinal(it))));
  }

  private int ordinal(Item service) {
    return of(set).ordinalOf(service.tree()).orElseThrow();
  }

  private Stream<Desired> unwantedServices() {
    return ownServices()
        .map(it ->
            new Desired.Absence(
                it::equals,
                "removed; also run kubectl delete service " + it.name(),
                "it exposes its pod, with or without horizons"));
  }

  private Stream<Desired> existingServices() {
    return ownServices()
        .flatMap(service ->
            podService(ordinal(service)).stream()
                .map(it ->
                    object(it, it.of(PodService.typeOf(service.tree())))
                        .withOwned(List.of(it.ownedAddress(wish.externalOption())))));
  }

  private Stream<Desired> missingServices() {
    if (of(set).pattern().isEmpty()) {
      return Stream.empty();
    }
    List<JsonNode> present = services(set, bundle).stream().map(Item::tree).toList();
    if (present.isEmpty() && !isRequested()) {
      return Stream.empty();
    }
    return of(set).missing(present).stream()
        .flatMap(ordinal -> podService(ordinal).stream())
        .map(it -> object(it, present.isEmpty() ? it.of(type(it)) : it.like(present.getLast())));
  }

  private ExternalServices.Type type(PodService pod) {
    return wish.externalType()
        .orElseGet(() -> ExternalServices.Type.of(pod.pattern(), pod.address()));
  }

  private DesiredObject object(PodService pod, ObjectNode service) {
    return DesiredObject.of(
            service.deepCopy().without("spec"),
            () -> Yaml.block(service.deepCopy().retain("spec")) + "\n",
            "a driver connects to each %s; this address must route to this Service"
                .formatted(set.is(ClusterRole.ROUTER) ? "router" : "member"))
        .withTitle(
            "Service %s of type %s".formatted(Json.name(service), PodService.typeOf(service)))
        .withDetail("for " + pod.address());
  }

  private Optional<PodService> podService(int ordinal) {
    return of(set)
        .pattern()
        .flatMap(pattern ->
            pattern
                .address(ordinal)
                .map(address -> new PodService(set, pattern, ordinal, address)));
  }
}
