package io.setkeeper.authoring.create;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MemberKeys;
import io.setkeeper.core.users.Principal;
import io.setkeeper.kubernetes.AnnotationReader;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.text.Yaml;
import io.setkeeper.mongodb.connection.Credentials;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * How a new StatefulSet joins a running replica set, its source. The members must authenticate and
 * use TLS as the source does, because they could not replicate otherwise.
 *
 * @param annotations those of the StatefulSet
 * @param authentication empty if the source has none
 * @param anyClient whether clients need no certificate
 * @param peers the source's members, as the peers of a NetworkPolicy
 * @param sourcePolicies the NetworkPolicies that the source needs for the new members
 * @param declarations the Secrets of the users and roles that the source declares
 * @param inheritanceNotes the notes about the source's settings, which also apply in a sandbox
 * @param notes everything that the user should know
 */
public record JoinSettings(
    String setName,
    Map<String, String> annotations,
    Optional<Authentication> authentication,
    TlsMode tlsMode,
    boolean anyClient,
    List<ObjectNode> peers,
    List<ObjectNode> sourcePolicies,
    Map<Principal.Kind, List<ObjectNode>> declarations,
    List<String> inheritanceNotes,
    List<String> notes) {

  /**
   * The credentials of the new pods.
   *
   * @param declaresUser whether the application's user is declared. An existing one is not
   */
  public record Authentication(
      AuthMode mode, MemberKeys keys, Credentials sidecar, boolean declaresUser) {}

  public JoinSettings {
    annotations = Collections.unmodifiableMap(new TreeMap<>(annotations));
    peers = List.copyOf(peers);
    sourcePolicies = List.copyOf(sourcePolicies);
    inheritanceNotes = List.copyOf(inheritanceNotes);
    notes = List.copyOf(notes);
  }

  /**
   * Whether a StatefulSet with these annotations joins a source on loopback, as only a sandbox can.
   */
  public static boolean isLocal(Map<String, String> annotations) {
    List<HostPort> seeds = AnnotationReader.read(annotations).join().seeds();
    return !seeds.isEmpty() && seeds.stream().allMatch(HostPort::isLoopback);
  }

  JoinPurpose purpose() {
    return JoinPurpose.of(annotations);
  }

  /** The Secrets of all {@link #declarations}. */
  List<ObjectNode> declaredSecrets() {
    return declarations.values().stream().flatMap(List::stream).distinct().toList();
  }

  /** The annotations that name these Secrets, and all others. */
  Map<String, String> allAnnotations() {
    Map<String, String> all = new TreeMap<>(annotations);
    all.put(Annotations.SIZE, Annotations.SIZE_OF_REPLICAS);
    declarations.forEach((kind, secrets) ->
        all.put(
            kind.declaredBy(), secrets.stream().map(Json::name).collect(Collectors.joining(","))));
    return all;
  }

  /** The file with all NetworkPolicies; empty if none is needed. */
  Optional<Source> file(NewSet set) {
    // A rule without peers would admit everybody.
    return file(
        Stream.concat(
                peers.isEmpty() ? Stream.empty() : Stream.of(policy(set)), sourcePolicies.stream())
            .toList());
  }

  Optional<Source> file(List<ObjectNode> policies) {
    String text =
        "# %s\n".formatted(purpose().policyComment())
            + policies.stream()
                .map(it -> Yaml.block(it) + "\n")
                .collect(Collectors.joining("---\n"));
    return policies.isEmpty()
        ? Optional.empty()
        : Optional.of(new Source(purpose().policyFile(), text));
  }

  private ObjectNode policy(NewSet set) {
    ObjectNode policy =
        Meta.create(
            Kind.NETWORK_POLICY.apiVersion(),
            "NetworkPolicy",
            set.namespace(),
            set.name() + "-" + purpose().policyName());
    ObjectNode spec = policy.putObject("spec");
    set.podLabels().forEach(Json.with(spec, "podSelector", "matchLabels")::put);
    spec.putArray("policyTypes").add("Ingress");
    ObjectNode rule = spec.putArray("ingress").addObject();
    rule.putArray("from").addAll(peers);
    rule.putArray("ports").addObject().put("port", HostPort.DEFAULT_PORT);
    return policy;
  }
}
