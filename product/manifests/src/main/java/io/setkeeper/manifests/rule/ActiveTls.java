package io.setkeeper.manifests.rule;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.ExternalIssuer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.PodTls;
import io.setkeeper.manifests.template.ActiveTlsSecret;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.Scalars;
import io.setkeeper.manifests.text.Yaml;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The rules that give a set with an {@link ExternalIssuer} its {@link ActiveTlsSecret}. */
final class ActiveTls {
  private static final String RBAC = "rbac.authorization.k8s.io/v1";
  private static final String WHY =
      "the sidecars copy the issued certificate to the active TLS Secret; a new CA is trusted before it is used";

  private ActiveTls() {}

  /** Mounts the Secret. */
  static Stream<Step> volume(DeclaredSet set, Bundle bundle) {
    PodTemplate pod = PodTemplate.ofSpec(set.pod());
    return ExternalIssuer.ofUnprotected(set, bundle).stream()
        .filter(_ -> PodTls.mountsWhole(pod, ExternalIssuer.unprotectedSecret(pod).orElseThrow()))
        .map(issuer ->
            PodEditor.step(
                set, PodTls::mountActiveSecret, "mounts the active TLS Secret", issuer.risk()));
  }

  /** Adds the Secret and the permissions. In a sharded cluster, the config servers maintain it. */
  static Stream<Step> objects(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    Optional<ActiveTlsSecret> active = ActiveTlsSecret.of(PodTemplate.ofSpec(set.pod()));
    if (active.isEmpty() || (set.cluster().isPresent() && set.is(ClusterRole.SHARD))) {
      return Stream.empty();
    }
    String role = set.name() + "-tls-active";
    return Stream.of(
            add(set, bundle, "Role", role, rules(active.get())),
            add(set, bundle, "RoleBinding", role, Permissions.grant(role, set, options)),
            add(set, bundle, "Secret", active.get().name(), "type: Opaque\n"))
        .flatMap(Optional::stream);
  }

  private static String rules(ActiveTlsSecret active) {
    return """
    rules:
    - apiGroups: [""]
      resources: [secrets]
      resourceNames: [%s]
      verbs: [get, list, watch]
    - apiGroups: [""]
      resources: [secrets]
      resourceNames: [%s]
      verbs: [get, list, watch, patch]
    """
        .formatted(Scalars.text(active.issued()), Scalars.text(active.name()));
  }

  private static Optional<Step> add(
      DeclaredSet set, Bundle bundle, String kind, String name, String body) {
    if (bundle.find(kind, name, set.item()).isPresent()) {
      return Optional.empty();
    }
    ObjectNode head =
        Meta.create(kind.equals("Secret") ? "v1" : RBAC, kind, set.item().namespace(), name);
    Json.with(head, "metadata", "labels").put(Labels.ACTIVE_TLS_FOR, set.name());
    if (kind.equals("Secret")) {
      Json.with(head, "metadata", "annotations").put(WellKnownKeys.RELOADER_IGNORE, "true");
    }
    String yaml = Yaml.block(head) + "\n" + body;
    return Optional.of(Step.adding(set.item(), yaml, kind + " " + name, "", WHY));
  }
}
