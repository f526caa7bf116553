package io.setkeeper.restore.newset;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.desired.ExternalPolicy;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.rule.OwnPodsOnly;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.users.SecretData;
import io.setkeeper.manifests.users.UserObjects;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.ReferencedObjects;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The original's objects as a user would write them in a file, for another namespace. Pure.
 *
 * <p>They have no mark of a tool that manages the originals. Argo CD would take a marked copy for
 * surplus of its application, and prune it. Helm and Flux write annotations too, and none is
 * copied. Selectors and the pods' labels stay, because they must match each other.
 *
 * @param original the StatefulSet
 * @param account the service account that the user has prepared for the pods
 */
public record ObjectCopies(JsonNode original, String namespace, Optional<String> account) {
  /** What a Service needs to give the pods their names. */
  private static final Set<String> OF_HEADLESS =
      Set.of("clusterIP", "selector", "ports", "publishNotReadyAddresses");

  /** The labels and annotations by which Argo CD, Helm, Flux and kubectl know their objects. */
  private static final Pattern OWNER =
      Pattern.compile(
          "app\\.kubernetes\\.io/(instance|managed-by)|heritage"
              + "|([^/]*\\.)?(argoproj\\.io|helm\\.sh|fluxcd\\.io|applyset\\.kubernetes\\.io)/.*");

  private static final Pattern NAMESPACE = Pattern.compile("\\.[a-z0-9-]+\\.svc\\.(?![^/]*@)");

  ObjectNode statefulSet() {
    ObjectNode copy = copy(original, Kind.STATEFUL_SET);
    for (ObjectNode pvc : Fields.objects(copy, "spec", "volumeClaimTemplates")) {
      // The templates are immutable, so the original's manifests must find them unchanged.
      if (!namespace.equals(Json.namespace(original))) {
        dropMarks(pvc, "labels");
        dropMarks(pvc, "annotations");
      }
    }
    account.ifPresent(
        name -> PodEditor.of(copy).spec().put("serviceAccountName", name).remove("serviceAccount"));
    return copy;
  }

  /** The objects that the pods need. */
  List<Manifest> of(List<Manifest> around) {
    return around.stream()
        // CompleteSet grants the permissions for Secrets, if the restored set declares users.
        .filter(it ->
            it.ref().type() == Kind.SECRET
                || !Json.has(it.object(), "metadata", "labels", Labels.USERS_OF))
        .filter(it -> !opensToOutside(it))
        .filter(it -> account.isEmpty() || !it.ref().type().equals(Kind.SERVICE_ACCOUNT))
        .map(this::of)
        .toList();
  }

  Manifest of(Manifest object) {
    return Original.manifest(object.ref().type(), copy(object.object(), object.ref().type()));
  }

  /**
   * A restored set has neither the original's outside addresses nor its Services for them, and does
   * not admit the source of a migration, or another site.
   */
  private boolean opensToOutside(Manifest object) {
    String name = object.ref().name();
    return object.ref().type().equals(Kind.NETWORK_POLICY)
        && (name.equals(ExternalPolicy.name(Json.name(original)))
            || name.equals(Json.name(original) + "-join")
            || (name + "-").startsWith(Json.name(original) + "-standby-"));
  }

  private ObjectNode copy(JsonNode object, Kind type) {
    ObjectNode copy = ((ObjectNode) object).deepCopy();
    // The secrets of a service account are tokens, which Kubernetes makes.
    copy.remove(List.of("status", "secrets"));
    ObjectNode metadata = Json.object().put("name", Json.name(object)).put("namespace", namespace);
    if (Json.has(object, "metadata", "labels")) {
      metadata.set("labels", Json.at(object, "metadata", "labels").deepCopy());
    }
    copy.set("metadata", metadata);
    dropMarks(copy, "labels");
    copy.put("apiVersion", type.apiVersion()).put("kind", type.kind());
    switch (type) {
      case SERVICE -> {
        if (!Json.has(copy, "spec", "selector", Labels.ROLE)) {
          makeHeadless(copy);
        }
      }
      case SECRET -> {
        if (Meta.labels(copy).containsKey(Labels.ACTIVE_TLS_FOR)) {
          copy.remove("data"); // it would hide the restored set's own certificate
        }
        redirect(copy);
        keepCaMarks(object, copy);
      }
      case NAMESPACE -> keepPodSecurity(copy);
      case ROLE -> {
        if (Json.name(copy).equals(DeclaredSet.recordName(Json.name(original)))) {
          copy.setAll(OwnPodsOnly.applyTo(copy, original));
        }
      }
      case ROLE_BINDING -> bindOnlyThePods(copy);
      default -> {}
    }
    return copy;
  }

  /** With these, {@code rotate certificates} renews the certificate of the restored set. */
  private static void keepCaMarks(JsonNode secret, ObjectNode copy) {
    for (String name : List.of(Annotations.CA_SECRET, Annotations.CA_OF)) {
      Fields.optional(secret, "metadata", "annotations", name)
          .ifPresent(value -> Json.with(copy, "metadata", "annotations").put(name, value));
    }
  }

  private static void dropMarks(JsonNode object, String field) {
    if (Json.at(object, "metadata", field) instanceof ObjectNode marks) {
      marks.remove(marks.propertyNames().stream().filter(OWNER.asMatchPredicate()).toList());
    }
  }

  private static void makeHeadless(ObjectNode service) {
    ObjectNode spec = Json.with(service, "spec").retain(OF_HEADLESS).put("clusterIP", "None");
    Fields.objects(spec, "ports").forEach(port -> port.remove("nodePort"));
  }

  private void keepPodSecurity(ObjectNode copy) {
    Map<String, String> all = Fields.strings(copy, "metadata", "labels");
    ObjectNode labels = copy.putObject("metadata").put("name", namespace).putObject("labels");
    all.entrySet().stream()
        .filter(label -> label.getKey().startsWith(ReferencedObjects.POD_SECURITY))
        .forEach(label -> labels.put(label.getKey(), label.getValue()));
    copy.remove("spec");
  }

  /**
   * Nobody else gets permissions in the user's namespace. The binding for another account has
   * another name, because that of the original may be there.
   */
  private void bindOnlyThePods(ObjectNode binding) {
    String own = PodTemplate.of(original).serviceAccount();
    account
        .filter(name -> !name.equals(own))
        .ifPresent(
            name -> Json.with(binding, "metadata").put("name", Json.name(binding) + "-" + name));
    binding
        .putArray("subjects")
        .addObject()
        .put("kind", "ServiceAccount")
        .put("name", account.orElse(own))
        .put("namespace", namespace);
  }

  /**
   * Points a connection Secret, such as that of an exporter, at the restored members. The pods may
   * start before a sidecar writes it.
   */
  private void redirect(ObjectNode secret) {
    if (!Json.text(secret, "type").equals(UserObjects.CONNECTION_TYPE)
        || !secret.has("data")
        || !Json.has(secret, "metadata", "labels", Labels.USERS_OF)) {
      return;
    }
    ObjectNode data = Json.with(secret, "data");
    data.remove("uri-external");
    for (String key : List.of("uri", "connectionString.standard", "host")) {
      new SecretData(secret)
          .text(key)
          .map(text -> NAMESPACE.matcher(text).replaceAll("." + namespace + ".svc."))
          .ifPresent(
              text -> data.put(key, Base64.getEncoder().encodeToString(text.getBytes(UTF_8))));
    }
  }
}
