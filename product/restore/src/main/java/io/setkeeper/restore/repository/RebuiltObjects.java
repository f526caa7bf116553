package io.setkeeper.restore.repository;

import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.engine.RandomSecrets;
import io.setkeeper.manifests.desired.DesiredObjects;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.users.DeclarationSecrets;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.restore.common.Original;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects beside a rebuilt StatefulSet. Those that the user has given take precedence over the
 * ones that {@code create} would write.
 */
record RebuiltObjects(LostSet lost, ObjectNode statefulSet, SecretsAndConfigMaps contents) {
  /**
   * What the pods need, in the order of creation.
   *
   * @param backup a further container, which is not in the StatefulSet yet
   */
  List<Manifest> around(Optional<ObjectNode> backup) {
    List<ObjectNode> all = new ArrayList<>();
    lost.given(Kind.NAMESPACE, Json.namespace(statefulSet)).ifPresent(all::add);
    DesiredObjects.of(statefulSet, contents.configMaps()).trees().stream()
        .flatMap(this::choose)
        .forEach(all::add);
    ArrayNode pod = Json.array().add(PodTemplate.of(statefulSet).spec());
    backup.ifPresent(pod::add);
    lost.given().stream()
        .filter(it -> new PodReferences(pod).contains(Meta.kind(it), Json.name(it)))
        .forEach(all::add);
    all.addAll(contents.made());
    return manifests(all.stream());
  }

  /** The other generated objects are only for a writable set, and are added later. */
  private Stream<ObjectNode> choose(ObjectNode generated) {
    Kind kind = Kind.named(Meta.kind(generated)).orElseThrow();
    String name = Json.name(generated);
    Stream<ObjectNode> preferred = Stream.of(lost.given(kind, name).orElse(generated));
    return switch (kind) {
      case SERVICE ->
          preferred.filter(_ -> name.equals(new StatefulSetObject(statefulSet).service()));
      case SERVICE_ACCOUNT ->
          preferred.filter(_ -> name.equals(PodTemplate.of(statefulSet).serviceAccount()));
      case ROLE, ROLE_BINDING ->
          Stream.of(generated)
              .filter(_ -> name.equals(DeclaredSet.recordName(Json.name(statefulSet))));
      case NETWORK_POLICY -> generatesPolicy() ? Stream.of(generated) : givenPolicies();
      default -> Stream.empty();
    };
  }

  /** Whether the set gets the NetworkPolicy of {@code create}. The lost set may have had none. */
  boolean generatesPolicy() {
    return givenPolicies().findAny().isEmpty();
  }

  private Stream<ObjectNode> givenPolicies() {
    return lost.given(Kind.NETWORK_POLICY).filter(it -> PodSelector.policyAppliesTo(it, labels()));
  }

  /** See {@link Original#related}. */
  List<Manifest> related(List<Manifest> around) {
    return manifests(
        Stream.concat(
            Original.relatedSecrets(statefulSet, around).stream()
                .flatMap(name -> lost.given(Kind.SECRET, name).or(() -> described(name)).stream()),
            lost.given(Kind.POD_DISRUPTION_BUDGET)
                .filter(it -> PodSelector.matches(Json.at(it, "spec", "selector"), labels()))));
  }

  /** The Secrets of the users who get a new password. */
  List<String> lostUsers() {
    return declared().secrets(Principal.Kind.USER).stream()
        .filter(it -> lost.given(Kind.SECRET, it).isEmpty())
        .toList();
  }

  /** Removes the declarations whose Secrets are lost, so that these users keep their passwords. */
  void undeclareLost() {
    for (Principal.Kind kind : Principal.Kind.values()) {
      String given =
          declared().secrets(kind).stream()
              .filter(it -> lost.given(Kind.SECRET, it).isPresent())
              .collect(Collectors.joining(","));
      ObjectNode annotations = Json.with(statefulSet, "metadata", "annotations");
      if (given.isEmpty()) {
        annotations.remove(kind.declaredBy());
      } else {
        annotations.put(kind.declaredBy(), given);
      }
    }
  }

  private Optional<ObjectNode> described(String name) {
    Optional<ObjectNode> secret =
        lost.related(Kind.SECRET).filter(it -> Json.name(it).equals(name)).findFirst();
    secret
        .filter(_ -> lostUsers().contains(name))
        .ifPresent(it -> Json.with(it, "stringData").put("password", RandomSecrets.password()));
    return secret.map(it -> DeclarationSecrets.markRestored(it, Json.namespace(statefulSet)));
  }

  private UserAnnotations declared() {
    return UserAnnotations.of(Fields.strings(statefulSet, "metadata", "annotations"));
  }

  private Map<String, String> labels() {
    return new StatefulSetObject(statefulSet).podLabels();
  }

  private List<Manifest> manifests(Stream<ObjectNode> objects) {
    return objects
        .flatMap(it ->
            Ref.of(it, Json.namespace(statefulSet)).map(ref -> new Manifest("", ref, it)).stream())
        .toList();
  }
}
