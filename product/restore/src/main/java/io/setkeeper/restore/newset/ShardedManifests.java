package io.setkeeper.restore.newset;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ConfigDb;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.sharding.ClusterAddresses;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestorePoint;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoringContainer;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects of a restored sharded cluster. Pure.
 *
 * <p>Three things could lead it to the original. The addresses in the data are changed by each
 * set's init container, before its mongod starts. The routers' {@code --configdb} and connection
 * strings are changed here, and then read again. A request to drain or to hold is not copied.
 *
 * @param sets the config servers, then the shards
 * @param request names the namespace
 * @param existing the objects that the namespace has already. The pods get these, and not the
 *     copies.
 */
record ShardedManifests(
    List<Original> sets,
    List<Original> routers,
    RestoreRequest request,
    Function<Ref, Optional<ObjectNode>> existing) {
  private static final String CONFIG_DB = "--configdb";

  /** The sets, then the routers. */
  List<Original> parts() {
    return Stream.concat(sets.stream(), routers.stream()).toList();
  }

  /**
   * The objects of each part. What several parts need is with the first of them.
   *
   * @throws BlockedException if one would keep an address of the original
   */
  List<RestoreManifests> at(RestorePoint point, ZoneId zone) {
    List<RestoreManifests> all = new ArrayList<>();
    sets.forEach(part -> all.add(ofSet(part, point, zone)));
    String seeds = address(sets.getFirst(), request.members(sets.getFirst().statefulSet()));
    routers.forEach(part -> all.add(ofRouters(part, seeds)));

    OldAddresses old = new OldAddresses(parts().stream().map(Original::set).toList(), namespace());
    Map<Ref, Manifest> objects = new LinkedHashMap<>();
    all.forEach(part ->
        part.manifests().forEach(it -> objects.merge(it.ref(), it, ShardedManifests::shared)));
    boolean needsAnyHostName =
        parts().stream()
            .anyMatch(it -> new RestoredCertificate(it, namespace()).needsAnyHostName(request));
    // Parts can share the ConfigMap of their start scripts, so edit the copy that is created.
    for (int i = 0; i < all.size(); i++) {
      ServerOptions options = new ServerOptions(all.get(i).statefulSet(), objects.values());
      if (needsAnyHostName) {
        options.acceptCertificatesOf(parts().get(i).set());
      }
      if ((request.readOnly() || request.pausesTtl(sets.getFirst().set().namespace()))
          && i < sets.size()) {
        options.disableTtlMonitor();
      }
    }
    for (Manifest each : objects.values()) {
      old.redirect(each.object());
      if (existing.apply(each.ref()).filter(old::areIn).isPresent()) {
        throw new BlockedException(
            RestoreReason.OLD_ADDRESS.with(each.ref().toString(), namespace()));
      }
    }
    all.stream().skip(sets.size()).forEach(it -> checkRouters(it.statefulSet(), objects, seeds));
    List<RestoreManifests> distinct = new ArrayList<>();
    Set<Ref> placed = new HashSet<>();
    for (RestoreManifests part : all) {
      Stream<Manifest> own = part.others().stream().filter(it -> placed.add(it.ref()));
      List<Manifest> edited = own.map(it -> objects.getOrDefault(it.ref(), it)).toList();
      distinct.add(new RestoreManifests(namespace(), part.statefulSet(), edited));
    }
    return distinct;
  }

  /** The last copy has the changes for the routers. The config servers write connection Secrets. */
  private static Manifest shared(Manifest first, Manifest last) {
    return Meta.labels(first.object()).containsKey(Labels.USERS_OF) ? first : last;
  }

  private RestoreManifests ofSet(Original part, RestorePoint point, ZoneId zone) {
    RestoreManifests restored = RestoreManifests.of(part, request, point, zone);
    ClusterAddresses addresses =
        new ClusterAddresses(
            address(sets.getFirst(), 1), sets.stream().skip(1).map(it -> address(it, 1)).toList());
    PodTemplate.of(restored.statefulSet()).initContainers().stream()
        .filter(it -> it.isBackup() && !it.isSeed())
        .forEach(it -> giveAddresses(it, addresses));

    return restored;
  }

  private static void giveAddresses(Container restore, ClusterAddresses addresses) {
    restore.env().stream()
        .filter(it -> Json.text(it, "name").equals(BackupSettings.RESTORE_AS))
        .forEach(it -> it.put("name", BackupSettings.RESTORE_PART_AS));
    PodEditor.env(restore.tree())
        .add(PodEditor.variable(ClusterAddresses.VARIABLE, addresses.text()));
  }

  private RestoreManifests ofRouters(Original part, String seeds) {
    RestoreManifests restored =
        RestoreManifests.copy(part, namespace(), request, Math.max(1, part.set().replicas()));
    Optional<String> old = configDb(part.template());
    for (Manifest each : restored.manifests()) {
      old.ifPresent(it -> OldAddresses.change(each.object(), text -> text.replace(it, seeds)));
    }
    return restored;
  }

  private void checkRouters(ObjectNode statefulSet, Map<Ref, Manifest> objects, String seeds) {
    ConfigMaps configMaps =
        name -> {
          Ref ref = Ref.to(Kind.CONFIG_MAP, namespace(), name);
          Optional<ObjectNode> copy = Optional.ofNullable(objects.get(ref)).map(Manifest::object);
          return existing.apply(ref).or(() -> copy);
        };
    PodTemplate template = new StatefulSetObject(statefulSet).template(configMaps);
    if (!configDb(template).equals(Optional.of(seeds))) {
      throw new BlockedException(RestoreReason.HIDDEN_CONFIG_DB.with(Json.name(statefulSet)));
    }
  }

  private static Optional<String> configDb(PodTemplate template) {
    return template.router().flatMap(it -> it.value(CONFIG_DB)).filter(it -> it.contains("/"));
  }

  /** The address of a restored set, with its first members. */
  private String address(Original part, int members) {
    RestoringContainer names = new RestoringContainer(part, request, namespace());
    return new ConfigDb(
            part.set().setName(), IntStream.range(0, members).mapToObj(names::host).toList())
        .seeds();
  }

  private String namespace() {
    return request.into().orElseThrow();
  }

  /**
   * The addresses of the original cluster in the objects of a restored one. A host name counts with
   * a port, or in a connection string: elsewhere, it may be the subject of a certificate. Pure.
   *
   * @param parts the original's StatefulSets
   * @param namespace that of the restored cluster
   */
  private record OldAddresses(List<MongoSet> parts, String namespace) {
    private static final Pattern CONNECTION_STRING = Pattern.compile("mongodb(\\+srv)?://");

    /** Lets those in an object lead to the restored cluster. */
    void redirect(ObjectNode object) {
      change(object, this::redirected);
    }

    /** Whether an object has one. */
    boolean areIn(ObjectNode object) {
      ObjectNode changed = object.deepCopy();
      redirect(changed);
      return !changed.equals(object);
    }

    private String redirected(String text) {
      String services =
          parts.stream().map(it -> Pattern.quote(it.service())).collect(Collectors.joining("|"));
      String end = CONNECTION_STRING.matcher(text).find() ? "(?![\\w.-])" : ":[0-9]";
      return text.replaceAll(
          "(?<![\\w-])(%s)\\.%s(?=(\\.svc[\\w.-]*)?%s)"
              .formatted(services, Pattern.quote(parts.getFirst().namespace()), end),
          "$1." + namespace);
    }

    /** Changes each text in the spec or the data of an object. */
    static void change(ObjectNode object, UnaryOperator<String> change) {
      Stream.of("spec", "stringData").forEach(field -> changeAll(object.path(field), change));
      changeAll(
          object.path("data"),
          Meta.kind(object).equals(Kind.SECRET.kind()) ? text -> encoded(text, change) : change);
    }

    /** The charset keeps any bytes as they are. */
    private static String encoded(String base64, UnaryOperator<String> change) {
      String text = new String(Base64.getMimeDecoder().decode(base64), StandardCharsets.ISO_8859_1);
      String changed = change.apply(text);
      return changed.equals(text)
          ? base64
          : Base64.getEncoder().encodeToString(changed.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static void changeAll(JsonNode parent, UnaryOperator<String> change) {
      parent.values().forEach(child -> changeAll(child, change));
      if (parent instanceof ObjectNode object) {
        for (String name : List.copyOf(object.propertyNames())) {
          if (object.path(name).isString()) {
            object.put(name, change.apply(object.path(name).asString()));
          }
        }
      } else if (parent instanceof ArrayNode array) {
        for (int i = 0; i < array.size(); i++) {
          if (array.path(i).isString()) {
            array.set(i, change.apply(array.path(i).asString()));
          }
        }
      }
    }
  }
}
