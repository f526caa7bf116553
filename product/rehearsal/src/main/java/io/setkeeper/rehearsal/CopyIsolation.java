package io.setkeeper.rehearsal;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.network.Mesh;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.restore.common.RestoringContainer;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The edits that keep a copy from affecting its original, and closed to applications. Pure.
 *
 * <p>Why a closed copy is safe even if NetworkPolicies are not enforced: every password in its data
 * is random, and it declares no users. So its sidecars neither set the passwords that the
 * applications of a kept copy have, nor write a connection Secret. Each object has the patch that
 * opens it in {@link Annotations#WHEN_OPEN}.
 */
record CopyIsolation(CopyPlace place) {
  static final String SHARED_PROCESSES = "shareProcessNamespace";

  /** Edits an object in place. */
  void apply(ObjectNode object) {
    boolean isEdited = !Meta.annotation(object, Annotations.WHEN_OPEN).isEmpty();
    place.mark(object);
    if (!isEdited && Meta.kind(object).equals(Kind.STATEFUL_SET.kind())) {
      withhold(object, isolate(object));
    } else if (!isEdited && Meta.kind(object).equals(Kind.NETWORK_POLICY.kind())) {
      withhold(object, close(object));
    }
  }

  /** Leaves a restored replica set only its first member. Other objects stay as they are. */
  static void restoreOneMember(ObjectNode object) {
    if (!Meta.kind(object).equals(Kind.STATEFUL_SET.kind())) {
      return;
    }
    for (Container container : PodEditor.of(object).pod().initContainers()) {
      if (container.name().equals(RestoringContainer.NAME)) {
        Json.with(object, "spec").put("replicas", 1);
        container.env().stream()
            .filter(it -> Json.text(it, "name").equals(RestoreProtocol.HOSTS))
            .forEach(it -> it.put("value", Json.text(it, "value").replaceFirst(",.*", "")));
      }
    }
  }

  /** The patch that opens an object; empty if it is open. */
  static Optional<ObjectNode> opening(JsonNode object) {
    return Fields.optional(object, "metadata", "annotations", Annotations.WHEN_OPEN)
        .map(Json::parse)
        .map(AnnotationPatch.remove(Annotations.WHEN_OPEN)::addTo);
  }

  /** The Secrets of the users whom a StatefulSet declares, now or once it is open. */
  static List<String> users(JsonNode statefulSet) {
    JsonNode open = opening(statefulSet).map(JsonNode.class::cast).orElse(statefulSet);
    return UserAnnotations.of(Fields.strings(open, "metadata", "annotations"))
        .secrets(Principal.Kind.USER);
  }

  private static void withhold(ObjectNode object, ObjectNode patch) {
    Json.with(object, "metadata", "annotations").put(Annotations.WHEN_OPEN, patch.toString());
  }

  private ObjectNode isolate(ObjectNode statefulSet) {
    ObjectNode patch = Json.object();
    ObjectNode annotations = Json.with(statefulSet, "metadata", "annotations");
    if (annotations.has(Annotations.USERS)) {
      Json.with(patch, "metadata", "annotations")
          .set(Annotations.USERS, annotations.remove(Annotations.USERS));
    }
    PodEditor pod = PodEditor.of(statefulSet);
    place.mark(pod.template());
    new StatefulSetObject(statefulSet).claimTemplates().forEach(place::mark);
    // It would preempt other pods, take the original's ports, or see the original's processes.
    pod.spec()
        .remove(List.of("priorityClassName", "priority", "hostNetwork", "hostPID", "hostIPC"));
    for (Container container : pod.pod().allContainers()) {
      Fields.objects(container.tree(), "ports")
          .forEach(port -> port.remove(List.of("hostPort", "hostIP")));
      if (container.name().equals(RestoringContainer.NAME)) {
        PodEditor.env(container.tree())
            .put(PodEditor.variable(RestoreProtocol.NEW_PASSWORDS, "true"));
      }
    }
    // Nothing in a container can kill its process 1, so mongod must be another one.
    if (pod.pod().member().isPresent() && !Fields.flag(pod.spec(), SHARED_PROCESSES)) {
      pod.spec().put(SHARED_PROCESSES, true);
      PodEditor.of(patch).spec().putNull(SHARED_PROCESSES);
    }
    return patch;
  }

  /** A closed copy admits its own pods. An open one also admits clients from its namespace. */
  private ObjectNode close(ObjectNode policy) {
    ObjectNode spec = Json.with(policy, "spec");
    ArrayNode closed = Json.array();
    ArrayNode peers = closed.addObject().putArray("from");
    Json.with(peers.addObject(), "podSelector", "matchLabels").put(Labels.REHEARSAL, place.id());
    List.of(Mesh.PROBES_IPV4, Mesh.PROBES_IPV6)
        .forEach(it -> peers.addObject().putObject("ipBlock").put("cidr", it));
    ArrayNode open = closed.deepCopy();
    for (ObjectNode rule : Fields.objects(spec, "ingress")) {
      ArrayNode from = Json.list(rule, "from");
      if (from.isEmpty()) {
        from.addObject().putObject("podSelector");
      }
      if (!from.removeIf(it -> it.has("namespaceSelector") || it.has("ipBlock")).isEmpty()) {
        open.add(rule);
      }
    }
    spec.set("ingress", closed);
    if (spec.has("policyTypes") && !Fields.texts(spec, "policyTypes").contains("Ingress")) {
      Json.list(spec, "policyTypes").add("Ingress");
      open.addObject().putArray("from").addObject().putObject("podSelector");
    }
    ObjectNode patch = Json.object();
    patch.putObject("spec").set("ingress", open);
    return patch;
  }
}
