package io.setkeeper.authoring.create;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.desired.ExternalRoutes;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeContext;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The checks that manifests do no harm to what a cluster has, when somebody applies them. */
public record LiveChecks(KubeContext context, Bundle files) {
  /** The checks of these files, whose objects are in this namespace unless they name another. */
  public static LiveChecks of(KubeContext context, List<Source> files, String namespace) {
    return new LiveChecks(context, Source.bundle(files, namespace));
  }

  /**
   * Refuses objects that exist. kubectl would overwrite them, and cert-manager the Secret of a
   * Certificate. What the caller may not read counts as free: kubectl can't apply that either.
   */
  public void requireFreeNames(String remedy) {
    with(kube -> {
      List<String> taken =
          files.items().stream().flatMap(item -> taken(kube, item)).distinct().toList();
      if (!taken.isEmpty()) {
        throw new CommandException(
            "Context %s already has these objects, and the files would overwrite them: %s"
                .formatted(context.name(), String.join(", ", taken)),
            remedy);
      }
    });
  }

  /** The warnings of the {@link PlatformCheck}. */
  public List<Diagnostic> warnings() {
    try (Kube kube = context.open()) {
      return new PlatformCheck(kube).findings(files);
    }
  }

  private Stream<String> taken(Kube kube, Item item) {
    String namespace = files.namespace(item);
    String path =
        Ref.of(item.tree(), namespace)
            .map(Ref::path)
            .orElseGet(() ->
                "/apis/%s/namespaces/%s/%ss/%s"
                    .formatted(
                        item.apiVersion(),
                        namespace,
                        item.kind().toLowerCase(Locale.ROOT),
                        item.name()));
    String secret = Json.text(item.tree(), "spec", "secretName");
    return Stream.concat(
        Stream.of(item.toString()).filter(_ -> exists(kube, path)),
        Stream.of("Secret " + secret)
            .filter(_ ->
                !secret.isEmpty() && exists(kube, Ref.to(Kind.SECRET, namespace, secret).path())));
  }

  private static boolean exists(Kube kube, String path) {
    return Kube.ifAllowed(() -> kube.findAt(path).isPresent()).orElse(false);
  }

  /**
   * Refuses sets with a pod that lacks TLS or enforced authentication. Its Service would open at
   * once, while a new template reaches the pods only one by one.
   */
  public void requireProtectedPods() {
    with(kube ->
        files
            .setsAndRouters()
            .map(set -> Ref.to(Kind.STATEFUL_SET, files.namespace(set.item()), set.name()))
            .flatMap(ref ->
                kube
                    .find(ref)
                    .flatMap(live -> MongoSet.of(kube, live).or(() -> routers(kube, live)))
                    .stream())
            .flatMap(set -> set.pods(kube).stream())
            .forEach(pod -> requireProtected(kube, pod)));
  }

  private static Optional<MongoSet> routers(Kube kube, JsonNode statefulSet) {
    return ShardedCluster.Part.of(statefulSet, MongoSet.template(kube, statefulSet))
        .map(ShardedCluster.Part::set);
  }

  private void requireProtected(Kube kube, JsonNode pod) {
    new PodObject(pod)
        .template(name -> kube.find(Ref.to(Kind.CONFIG_MAP, Json.namespace(pod), name)))
        .server()
        .flatMap(ExternalRoutes::lacks)
        .ifPresent(lack -> {
          throw new CommandException(
              "--external: the pod %s in context %s %s, so it must not be reachable from outside"
                  .formatted(Json.name(pod), context.name(), lack.cause()),
              "First run " + lack.remedy());
        });
  }

  private void with(Consumer<Kube> check) {
    try (Kube kube = context.open()) {
      check.accept(kube);
    } catch (ApiException e) {
      throw new CommandException(
          "Context %s can't be compared with the files: %s"
              .formatted(context.name(), e.getMessage()),
          "To write them without this check, omit --context and --kubeconfig");
    }
  }
}
