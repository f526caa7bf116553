package io.setkeeper.remote.cluster;

import io.setkeeper.kubernetes.SetScope;
import io.setkeeper.kubernetes.SetScopes;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.CommandException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * A StatefulSet whose pods form a replica set.
 *
 * @param name the StatefulSet's name
 * @param setName the replica set's name, from mongod's options; the StatefulSet's name if the
 *     manifests do not show it
 * @param service the Service that gives the members their host names
 * @param domain the cluster's domain
 * @param container the container that runs mongod
 * @param port the port that mongod listens on
 * @param demandsTls whether mongod's flags make it refuse connections without TLS
 * @param requiresAuth whether they make it require authentication
 * @param claimTemplates the names of the StatefulSet's volumeClaimTemplates
 */
public record MongoSet(
    String namespace,
    String name,
    String setName,
    int replicas,
    int firstOrdinal,
    String service,
    String domain,
    String container,
    int port,
    boolean demandsTls,
    boolean requiresAuth,
    List<String> claimTemplates) {

  public MongoSet {
    claimTemplates = List.copyOf(claimTemplates);
  }

  /** Reads a StatefulSet. Empty if its pods are no members of a replica set. */
  public static Optional<MongoSet> of(Kube kube, JsonNode statefulSet) {
    return of(statefulSet, template(kube, statefulSet));
  }

  /** The pod template of a StatefulSet, with mongod's config file if it is in a ConfigMap. */
  public static PodTemplate template(Kube kube, JsonNode statefulSet) {
    return new StatefulSetObject(statefulSet)
        .template(name -> configMap(kube, Json.namespace(statefulSet), name));
  }

  /** Does the same without reading config files. */
  public static Optional<MongoSet> of(JsonNode statefulSet) {
    return of(statefulSet, PodTemplate.of(statefulSet));
  }

  /** Does the same with a template that has its config file from elsewhere. */
  public static Optional<MongoSet> of(JsonNode statefulSet, PodTemplate template) {
    return template
        .member()
        .filter(MongodSpec::mayBeMember)
        .map(member -> of(new StatefulSetObject(statefulSet), member));
  }

  static MongoSet of(StatefulSetObject statefulSet, MongodSpec member) {
    SetScope scope = SetScopes.of(statefulSet);
    return new MongoSet(
        scope.namespace(),
        scope.statefulSet(),
        member.setName().orElse(scope.statefulSet()),
        statefulSet.replicas(),
        statefulSet.firstOrdinal(),
        scope.service(),
        scope.domain(),
        member.container().name(),
        member.port(),
        member.demandsTls(),
        member.requiresAuth(),
        statefulSet.claimTemplates().stream().map(Json::name).toList());
  }

  private static Optional<? extends JsonNode> configMap(Kube kube, String namespace, String name) {
    return kube.findIfAllowed(Ref.to(Kind.CONFIG_MAP, namespace, name));
  }

  /**
   * The port of a pod's mongod or mongos.
   *
   * @param configMaps those of the pod's namespace; mongod's config file may be in one
   */
  public static Optional<Integer> portOf(JsonNode pod, ConfigMaps configMaps) {
    return new PodObject(pod).template(configMaps).server().map(MongodSpec::port);
  }

  /** The replica sets in a namespace. */
  public static List<MongoSet> in(Kube kube, String namespace) {
    return kube.list(Kind.STATEFUL_SET, namespace).stream()
        .flatMap(object -> of(kube, object).stream())
        .toList();
  }

  /**
   * The replica set that a command works on: the named one, or else the only one.
   *
   * @param remedy what the user can do if there is none
   * @throws CommandException if there is none, or if several could be meant
   */
  public static MongoSet choose(
      Kube kube, String namespace, Optional<String> named, String remedy) {
    return choose(kube, namespace, in(kube, namespace), named, remedy);
  }

  /** Does the same among the sets that were read from the namespace. */
  public static MongoSet choose(
      Kube kube, String namespace, List<MongoSet> sets, Optional<String> named, String remedy) {
    if (sets.isEmpty() && isMissing(kube, namespace)) {
      throw new CommandException("There is no namespace '%s'".formatted(namespace), remedy);
    }
    List<String> names = sets.stream().map(MongoSet::name).toList();
    List<MongoSet> meant =
        sets.stream().filter(set -> named.map(set.name()::equals).orElse(true)).toList();
    if (meant.size() > 1) {
      throw new CommandException(
          "There are several replica sets in namespace '%s'".formatted(namespace),
          "Specify one of " + names);
    }
    if (meant.isEmpty()) {
      String missing =
          "There is no StatefulSet%s with a mongod --replSet in namespace '%s'"
              .formatted(named.map(" '%s'"::formatted).orElse(""), namespace);
      throw SavedStatefulSet.interrupted(kube, namespace, named)
          .orElseGet(() ->
              new CommandException(missing, names.isEmpty() ? remedy : "There are: " + names));
    }
    return meant.getFirst();
  }

  /** The reference to the StatefulSet. */
  public Ref ref() {
    return Ref.to(Kind.STATEFUL_SET, namespace, name);
  }

  /** Reads the pods of this set, sorted by name. */
  public List<JsonNode> pods(Kube kube) {
    return kube.list(Kind.POD, namespace).stream().filter(pod -> owns(Json.name(pod))).toList();
  }

  /** The refusal for a StatefulSet that no longer exists. */
  public CommandException gone() {
    return new CommandException(
        "The StatefulSet %s no longer exists".formatted(name), "It was deleted a moment ago");
  }

  private static boolean isMissing(Kube kube, String namespace) {
    try {
      return kube.find(Ref.to(Kind.NAMESPACE, "", namespace)).isEmpty();
    } catch (ApiException mayNotBeRead) {
      return false;
    }
  }

  /** Whether a pod belongs to this set, judged by its name. */
  public boolean owns(String pod) {
    return pod.startsWith(name + "-") && pod.substring(name.length() + 1).matches("[0-9]+");
  }

  /**
   * Whether a PersistentVolumeClaim belongs to a pod of this set. Its name is made of the
   * template's and the pod's.
   */
  public boolean ownsPvc(String pvc) {
    return claimTemplates.stream()
        .anyMatch(t -> pvc.startsWith(t + "-") && owns(pvc.substring(t.length() + 1)));
  }

  /** The host of a pod's member in the replica set's config, as {@code host:port}. */
  public String host(String pod) {
    return hostName(pod) + ":" + port;
  }

  /**
   * The names that a certificate must cover. A set that is scaled to 0 has that of its first pod.
   */
  public List<String> hostNames() {
    return podNames().stream().map(this::hostName).toList();
  }

  /** The pods that the StatefulSet wants. */
  public List<String> wantedPods() {
    return IntStream.range(0, replicas).mapToObj(this::podName).toList();
  }

  /** The same, but at least its first one. */
  public List<String> podNames() {
    return replicas > 0 ? wantedPods() : List.of(podName(0));
  }

  /** The name of a pod, where the first one has the index 0. */
  public String podName(int index) {
    return name + "-" + (firstOrdinal + index);
  }

  private String hostName(String pod) {
    return "%s.%s.%s.svc.%s".formatted(pod, service, namespace, domain);
  }

  /** The same set for a client that uses TLS, even if mongod only prefers it. */
  public MongoSet demandingTls() {
    return requiring(true, requiresAuth);
  }

  /** The same set for a client that never logs in, and so needs neither password nor key. */
  public MongoSet withoutAuth() {
    return requiring(demandsTls, false);
  }

  /** The same set in a Kubernetes cluster with this domain. */
  public MongoSet inDomain(String other) {
    return with(namespace, other, demandsTls, requiresAuth);
  }

  /** A set of the same name in another namespace. */
  public MongoSet inNamespace(String other) {
    return with(other, domain, demandsTls, requiresAuth);
  }

  private MongoSet requiring(boolean tls, boolean authentication) {
    return with(namespace, domain, tls, authentication);
  }

  private MongoSet with(String namespace, String domain, boolean tls, boolean authentication) {
    return new MongoSet(
        namespace,
        name,
        setName,
        replicas,
        firstOrdinal,
        service,
        domain,
        container,
        port,
        tls,
        authentication,
        claimTemplates);
  }
}
