package io.setkeeper.authoring.join;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.KnownImages;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.manifests.users.KeyText;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.remote.cluster.SetCredentials;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The StatefulSet or Deployment of a source, with the objects around it. Pure.
 *
 * @param objects the pods, Services, NetworkPolicies and PVCs of its namespace
 * @param sources the readable Secrets and ConfigMaps of its namespace
 * @param isUnmanaged whether Percona's operator was told to leave the config alone
 */
record SourceWorkload(
    JoinAddress.Workload address,
    JsonNode object,
    Map<Kind, List<JsonNode>> objects,
    ContainerVariables.Sources sources,
    boolean isUnmanaged) {
  private static final Pattern KEY_FILE = Pattern.compile("--keyFile[= ](\\S+)");

  List<JsonNode> all(Kind kind) {
    return objects.getOrDefault(kind, List.of());
  }

  PodTemplate template() {
    return new StatefulSetObject(object)
        .template(name -> sources.find(Kind.CONFIG_MAP, name).map(JsonNode.class::cast));
  }

  Map<String, String> podLabels() {
    return new StatefulSetObject(object).podLabels();
  }

  Map<String, String> selector() {
    return new StatefulSetObject(object).selector();
  }

  List<JsonNode> runningPods() {
    return all(Kind.POD).stream()
        .filter(it -> Json.name(it).startsWith(address.name() + "-"))
        .filter(it -> PodSelector.matches(Json.at(object, "spec", "selector"), Meta.labels(it)))
        .filter(it -> new PodObject(it).phase().equals("Running") && !Json.terminating(it))
        .toList();
  }

  /**
   * Whether a pod reports Setkeeper's sidecar, which a sandbox runs in place of other sidecars'
   * images.
   */
  boolean runsSetkeeper() {
    return runningPods().stream()
        .anyMatch(it -> !Meta.annotation(it, Annotations.CAPABILITIES).isEmpty());
  }

  /** The container of mongod. A script may hide the command, so its image or name can decide. */
  Container container() {
    List<Container> all = template().containers();
    return server()
        .map(MongodSpec::container)
        .or(() ->
            all.stream()
                .filter(it -> KnownImages.isMongod(it.image()) || it.name().matches("mongo(db?)?"))
                .findFirst())
        .orElseGet(all::getFirst);
  }

  private Optional<MongodSpec> server() {
    return template().server().or(template()::mongod);
  }

  int port() {
    return server()
        .flatMap(it -> it.value("--port"))
        .or(() -> variable("MONGODB_PORT_NUMBER"))
        .or(() ->
            Fields.objects(container().tree(), "ports").stream()
                .filter(it -> Json.text(it, "name").matches("mongo(db?)?"))
                .map(it -> Json.text(it, "containerPort"))
                .findFirst())
        .filter(it -> it.matches("\\d{1,5}"))
        .map(Integer::parseInt)
        .orElse(HostPort.DEFAULT_PORT);
  }

  /**
   * Whether the scripts of Bitnami's image configure mongod. A mirror may have renamed the image.
   */
  boolean isBitnami() {
    return container().image().contains("bitnami") || container().hasVariable("BITNAMI_DEBUG");
  }

  /** The text of the members' key file. */
  Optional<String> key() {
    String arguments = String.join(" ", Fields.texts(container().tree(), "args"));
    return server()
        .flatMap(it -> it.value("--keyFile"))
        .or(() -> KEY_FILE.matcher(arguments).results().map(it -> it.group(1)).findFirst())
        .flatMap(this::file)
        .or(() -> variable("MONGODB_REPLICA_SET_KEY"));
  }

  /** The user of Setkeeper's sidecar. */
  Optional<Credentials> sidecarUser() {
    return SetCredentials.of(template(), sources).user();
  }

  /** An administrator, from the variables of the sidecar or of the well-known images. */
  Optional<Credentials> administrator() {
    return sidecarUser()
        .or(() -> root("MONGODB_ROOT_USER", "MONGODB_ROOT_PASSWORD"))
        .or(() -> root("MONGO_INITDB_ROOT_USERNAME", "MONGO_INITDB_ROOT_PASSWORD"))
        .or(() -> root("MONGODB_INITDB_ROOT_USERNAME", "MONGODB_INITDB_ROOT_PASSWORD"));
  }

  private Optional<Credentials> root(String user, String password) {
    return variable(password).map(it -> Credentials.of(variable(user).orElse("root"), it));
  }

  /** The images read each variable also from the file that {@code NAME_FILE} names. */
  private Optional<String> variable(String name) {
    Map<String, String> values =
        ContainerVariables.of(container().tree(), sources).values(Map.of(), _ -> Optional.empty());
    return Optional.ofNullable(values.get(name + "_FILE"))
        .flatMap(this::file)
        .map(it -> it.replaceFirst("\\n+\\z", ""))
        .or(() -> Optional.ofNullable(values.get(name)))
        .filter(it -> !it.isEmpty());
  }

  /** A file of mongod's container, if it comes from a Secret. */
  Optional<String> file(String path) {
    return SecretEntry.ofFile(template().spec(), container(), path)
        .flatMap(entry ->
            sources.find(Kind.SECRET, entry.secret()).flatMap(it -> KeyText.in(it, entry.key())));
  }

  /**
   * The certificates and keys that the pods use, and those of a CA that Setkeeper created for them.
   */
  List<String> pemTexts() {
    return new PodReferences(template().spec())
        .all()
        .filter(it -> it.kind() == Kind.SECRET || it.kind() == Kind.CONFIG_MAP)
        .flatMap(it ->
            Stream.concat(
                entries(it.kind(), it.name()),
                sources.find(it.kind(), it.name()).stream()
                    .flatMap(found ->
                        entries(Kind.SECRET, Meta.annotation(found, Annotations.CA_SECRET)))))
        .filter(it -> it.contains("-----BEGIN "))
        .distinct()
        .toList();
  }

  private Stream<String> entries(Kind kind, String name) {
    return ContainerVariables.data(new ContainerVariables.Source(kind, name, true), sources)
        .stream()
        .flatMap(it -> it.values().stream());
  }

  /** The size of the largest PVC of its pods, which may have grown beyond its template. */
  Optional<Quantity> volumeSize() {
    List<String> used =
        runningPods().stream().flatMap(it -> new PodObject(it).pvcs().stream()).toList();
    return Stream.concat(
            all(Kind.PERSISTENT_VOLUME_CLAIM).stream().filter(it -> used.contains(Json.name(it))),
            new StatefulSetObject(object).claimTemplates().stream())
        .flatMap(it -> Pvcs.findRequested(it).stream())
        .max(Comparator.naturalOrder());
  }

  /** The Services of its namespace that select pods with these labels. */
  List<JsonNode> services(Map<String, String> labels) {
    return all(Kind.SERVICE).stream()
        .filter(it ->
            PodSelector.of("Service", it)
                .filter(wanted -> Fields.matches(wanted, labels))
                .isPresent())
        .toList();
  }
}
