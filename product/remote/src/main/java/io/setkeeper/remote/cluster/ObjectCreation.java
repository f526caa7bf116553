package io.setkeeper.remote.cluster;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.CommandException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The creation of missing objects and namespaces, all or nothing. The server first checks each of
 * them in a dry run.
 *
 * @param out receives a line for each object
 */
public record ObjectCreation(Kube kube, Consumer<String> out) {

  /** A namespace that every cluster has, and in which nobody has objects. */
  private static final String SPARE = "kube-public";

  /**
   * Creates the objects that do not exist. Existing ones stay as they are, whether or not they were
   * changed.
   *
   * @throws CommandException if an object can't be created; then none is created
   */
  public void create(List<Manifest> manifests) {
    checkServices(manifests, ref -> kube.find(ref).isPresent());
    List<Manifest> missing = new ArrayList<>();
    for (Manifest manifest : Stream.concat(namespaces(manifests), manifests.stream()).toList()) {
      Optional<? extends JsonNode> there = kube.find(manifest.ref());
      if (there.isPresent()) {
        out.accept(manifest.ref() + kept(manifest, there.get()));
      } else {
        missing.add(manifest);
      }
    }
    missing.forEach(manifest -> ask(manifest, missing));
    missing.forEach(manifest -> {
      orRefuse(manifest, () -> kube.create(manifest.ref(), manifest.object()));
      out.accept(manifest.ref() + " created");
    });
  }

  /**
   * Checks that each StatefulSet's governing Service is in the files or in the cluster. Without it,
   * the members' names do not resolve.
   *
   * @param exists whether an object is in the cluster
   * @throws CommandException if a Service is missing
   */
  public static void checkServices(List<Manifest> manifests, Predicate<Ref> exists) {
    for (Manifest manifest : manifests) {
      String service = Json.text(manifest.object(), "spec", "serviceName");
      Ref wanted = Ref.to(Kind.SERVICE, manifest.ref().namespace(), service);
      if (manifest.ref().type().equals(Kind.STATEFUL_SET)
          && !service.isEmpty()
          && manifests.stream().map(Manifest::ref).noneMatch(wanted::equals)
          && !exists.test(wanted)) {
        throw new CommandException(
            "The StatefulSet '%s' in %s names the service '%s', which is neither in the files nor"
                    .formatted(manifest.ref().name(), manifest.file(), service)
                + " in the sandbox",
            "Add a Service '%s' with clusterIP: None to the files".formatted(service));
      }
    }
  }

  /** The namespaces that objects name, and that are neither in the files nor in the cluster. */
  private Stream<Manifest> namespaces(List<Manifest> manifests) {
    Map<Ref, Manifest> wanted = new LinkedHashMap<>();
    for (Manifest manifest : manifests) {
      if (!manifest.ref().namespace().isEmpty()) {
        Manifest namespace = namespace(manifest);
        wanted.putIfAbsent(namespace.ref(), namespace);
      }
    }
    manifests.forEach(manifest -> wanted.remove(manifest.ref()));
    return wanted.values().stream().filter(n -> kube.find(n.ref()).isEmpty());
  }

  private static Manifest namespace(Manifest manifest) {
    Ref ref = Ref.to(Kind.NAMESPACE, "", manifest.ref().namespace());
    ObjectNode object = Meta.create(ref.apiVersion(), "Namespace", "", ref.name());
    return new Manifest(manifest.file(), ref, object);
  }

  /**
   * Asks the server whether it would create an object. It refuses objects in a namespace that does
   * not exist yet. For those it is asked about the same object in another one.
   */
  private void ask(Manifest manifest, List<Manifest> missing) {
    Ref ref = manifest.ref();
    Ref namespace = Ref.to(Kind.NAMESPACE, "", ref.namespace());
    if (missing.stream().noneMatch(other -> other.ref().equals(namespace))) {
      orRefuse(manifest, () -> kube.askToCreate(ref, manifest.object()));
      return;
    }
    ObjectNode elsewhere = manifest.object().deepCopy();
    Json.with(elsewhere, "metadata").put("namespace", SPARE);
    Ref there = new Ref(ref.type(), ref.apiVersion(), SPARE, ref.name());
    orRefuse(manifest, () -> kube.askToCreate(there, elsewhere));
  }

  private static String kept(Manifest manifest, JsonNode there) {
    int now = new StatefulSetObject(there).replicas();
    int wanted = new StatefulSetObject(manifest.object()).replicas();
    return manifest.ref().type().equals(Kind.STATEFUL_SET) && now != wanted
        ? " kept with %d replicas, not %d".formatted(now, wanted)
        : " kept";
  }

  private static void orRefuse(Manifest manifest, Runnable request) {
    try {
      request.run();
    } catch (ApiException e) {
      if (!e.isConflict()) {
        throw new CommandException(
            "%s in %s can't be created: %s"
                .formatted(manifest.ref(), manifest.file(), e.getMessage()),
            "Correct the file");
      }
      // Another client created it first.
    }
  }
}
