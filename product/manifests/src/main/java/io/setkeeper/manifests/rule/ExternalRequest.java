package io.setkeeper.manifests.rule;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.state.AddressPattern;
import io.setkeeper.core.state.ExternalAccess;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.desired.ExternalRoutes;
import io.setkeeper.manifests.desired.PodService;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ExternalServices;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.NetworkSettings;
import io.setkeeper.manifests.model.RoutableNames;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.Scalars;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * The rule that checks {@code --external} and {@code --member-names}, and writes them into a
 * StatefulSet's annotations. The {@link ExternalRoutes} follow from these.
 */
final class ExternalRequest implements Rule.OfSet {
  private static final JsonPointer METADATA = JsonPointer.compile("/metadata");
  private static final int LONGEST_NAME = 63;

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    NetworkSettings wish = options.network();
    if (wish.memberNames().isPresent()) {
      return named(set, bundle, wish, wish.memberNames().get());
    }
    if (!new ExternalRoutes(set, bundle, wish).isRequested()) {
      return Stream.empty();
    }
    if (of(set).memberNames().pattern().isPresent()) {
      throw new UnusableManifest(
          place(set, wish) + " has routable member names, which external clients use too",
          "Omit --external, or return to cluster names first (%s)".formatted(RoutableNames.DOCS));
    }
    ExternalAccess access = wish.external().orElseThrow();
    require(set, bundle, wish, access);
    if (!of(set).access().equals(wish.external())) {
      String effect =
          set.is(ClusterRole.ROUTER)
              ? "the connection Secrets list these addresses"
              : "the sidecar sets the members' horizons from it";
      return Stream.of(
          annotation(
              set,
              Annotations.EXTERNAL,
              access.toString(),
              effect
                  + "; the Services expose the pods immediately, so all running pods must already have TLS and authentication"));
    }
    return Stream.empty();
  }

  private static Stream<Step> named(
      DeclaredSet set, Bundle bundle, NetworkSettings wish, RoutableNames names) {
    requireOneSet(bundle, wish);
    requireRenamable(set, wish, names);
    names.pattern().ifPresent(it -> requireRoutes(set, bundle, wish, it));
    if (of(set).memberNames().equals(names)) {
      return Stream.empty();
    }
    return Stream.of(
        annotation(
            set,
            Annotations.MEMBER_NAMES,
            names.toString(),
            names.inUse().isPresent()
                ? "the members use these names, so pods and clients must reach them, and the certificate must have them"
                : "the members use their pods' DNS names"));
  }

  private static void requireRenamable(DeclaredSet set, NetworkSettings wish, RoutableNames names) {
    if (set.cluster().isPresent()) {
      throw new UnusableManifest(
          place(set, wish) + " is part of a sharded cluster",
          "To expose its routers, use --external");
    }
    if (of(set).access().flatMap(ExternalAccess::pattern).isPresent()) {
      throw new UnusableManifest(
          place(set, wish) + " has horizons, which use the same Services",
          "First run this command with --external none. External clients can use routable names too");
    }
    RoutableNames present = of(set).memberNames();
    if (present.inUse().filter(it -> !isKeptBy(it, names, set)).isPresent()) {
      throw new UnusableManifest(
          "%s uses the names %s, and its members would lose contact without their Services"
              .formatted(place(set, wish), present),
          "First run this command with --member-names '%s'. If the set is running, apply that, and wait until it is healthy"
              .formatted(present.standby()));
    }
    if (names.pattern().isPresent()
        && set.member().authMode() != AuthMode.REQUIRED
        && wish.externalType().isEmpty()
        && present.pattern().isEmpty()) {
      throw new UnusableManifest(
          place(set, wish) + " does not require authentication, and its Services may be public",
          "If only trusted machines can reach them, confirm their type: --external-service NodePort, LoadBalancer or ClusterIP");
    }
  }

  /** Whether each pod that has an address keeps it. A list may grow. */
  private static boolean isKeptBy(AddressPattern present, RoutableNames names, DeclaredSet set) {
    return of(set).ordinals().stream()
        .filter(ordinal -> present.address(ordinal).isPresent())
        .allMatch(ordinal ->
            present.address(ordinal).equals(names.pattern().flatMap(it -> it.address(ordinal))));
  }

  private static String place(DeclaredSet set, NetworkSettings wish) {
    return "%s: %s in %s".formatted(wish.externalOption(), set.item(), set.item().file());
  }

  private static ExternalServices of(DeclaredSet set) {
    return ExternalRoutes.of(set);
  }

  private static void require(
      DeclaredSet set, Bundle bundle, NetworkSettings wish, ExternalAccess access) {
    if (set.cluster().isPresent() && !set.is(ClusterRole.ROUTER) && access.pattern().isPresent()) {
      throw new UnusableManifest(
          "--external exposes the routers of the sharded cluster %s, and the files have none"
              .formatted(set.cluster().get()),
          "Specify the file with the routers' StatefulSet");
    }
    requireOneSet(bundle, wish);
    if (access.pattern().isEmpty()) {
      return;
    }
    String place = place(set, wish);
    ExternalRoutes.lacks(set)
        .ifPresent(lack -> {
          throw new UnusableManifest(
              "%s %s, so it must not be reachable from outside".formatted(place, lack.cause()),
              set.member().gaps().isEmpty()
                  ? "First run %s, and update these files".formatted(lack.remedy())
                  : "Name all files with mongod's options: " + set.member().gaps().getFirst());
        });
    requireRoutes(set, bundle, wish, access.pattern().get());
  }

  private static void requireOneSet(Bundle bundle, NetworkSettings wish) {
    if (bundle.setsAndRouters().filter(it -> !ExternalRoutes.hasRouters(it, bundle)).count() > 1) {
      throw new UnusableManifest(
          wish.externalOption() + " is for one replica set, and the files have several",
          "Name only the files of that set, or of one StatefulSet of routers");
    }
  }

  private static void requireRoutes(
      DeclaredSet set, Bundle bundle, NetworkSettings wish, AddressPattern pattern) {
    String place = place(set, wish);
    for (int ordinal : of(set).ordinals()) {
      if (pattern.address(ordinal).isEmpty()) {
        throw new UnusableManifest(
            "%s has the pod %s, which gets no address".formatted(place, of(set).pod(ordinal)),
            "Specify an address for each pod");
      }
      if (of(set).name(ordinal).length() > LONGEST_NAME) {
        throw new UnusableManifest(
            "%s needs the Service %s, whose name is too long"
                .formatted(place, of(set).name(ordinal)),
            "Write the annotation and the Services yourself (docs/deploy/external-access.md)");
      }
    }
    for (Item service : ExternalRoutes.services(set, bundle)) {
      if (wish.externalType().filter(it -> it != PodService.typeOf(service.tree())).isPresent()) {
        throw new UnusableManifest(
            "--external-service: %s in %s has the type %s"
                .formatted(service, service.file(), PodService.typeOf(service.tree())),
            "Remove the pods' Services from the files, and run this command again");
      }
    }
  }

  private static Step annotation(DeclaredSet set, String key, String value, String why) {
    JsonPointer all = METADATA.appendProperty("annotations");
    JsonNode present = set.item().tree().at(all);
    String entry = key + ": " + Scalars.text(value);
    List<Edit> edits = new ArrayList<>();
    if (present.has(key)) {
      edits.add(new Edit.Replace(all.appendProperty(key), StringNode.valueOf(value)));
    } else if (present.isObject()) {
      edits.add(new Edit.Put(all, entry, Optional.empty()));
    } else {
      if (present.isNull()) {
        edits.add(new Edit.Remove(all));
      }
      edits.add(new Edit.Put(METADATA, "annotations:\n  " + entry, Optional.empty()));
    }
    return new Step(set.item(), edits, entry, why);
  }
}
