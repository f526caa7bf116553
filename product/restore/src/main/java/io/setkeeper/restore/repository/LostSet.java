package io.setkeeper.restore.repository;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.engine.RandomSecrets;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.live.ServerFields;
import io.setkeeper.manifests.model.ExpandedStorage;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.CommandException;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.VolumeSizes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What is known of a lost replica set: its description in the repository, and the user's files. An
 * object in the files wins over the description. Pure.
 *
 * @param given the objects from the files that may be of its namespace
 * @param variables the variables for authentication and TLS that are no secrets
 * @param mongodOptions the options that mongod ran with; empty if it had no config file
 * @param related the Secrets of users and roles without passwords, and the routers
 * @param ca the name of the CA that the members trusted, if the description has it
 */
public record LostSet(
    ObjectNode statefulSet,
    List<ObjectNode> given,
    Map<String, String> variables,
    ObjectNode mongodOptions,
    List<ObjectNode> related,
    Optional<String> ca) {
  /** A set with a description of format 2. */
  public LostSet(
      ObjectNode statefulSet,
      List<ObjectNode> given,
      Map<String, String> variables,
      ObjectNode mongodOptions) {
    this(statefulSet, given, variables, mongodOptions, List.of(), Optional.empty());
  }

  /**
   * Puts the two together.
   *
   * @param description its content; empty for a repository of format 1
   * @throws CommandException if neither has the StatefulSet
   */
  public static LostSet of(
      StoredSet stored, Optional<String> description, List<? extends JsonNode> files) {
    ObjectNode kept = description.map(Json::parse).orElseGet(Json::object);
    List<ObjectNode> all =
        files.stream().map(it -> (ObjectNode) ServerFields.without(it).deepCopy()).toList();
    List<ObjectNode> sets =
        all.stream().filter(it -> Meta.kind(it).equals(Kind.STATEFUL_SET.kind())).toList();
    Optional<ObjectNode> own =
        sets.stream()
            .filter(it -> Json.name(it).equals(stored.name()))
            .min(Comparator.comparing(it -> !Json.namespace(it).equals(stored.namespace())));
    ObjectNode statefulSet =
        own.or(() -> Optional.of(Json.with(kept, "statefulSet")).filter(it -> !it.isEmpty()))
            .orElseThrow(() -> undescribed(stored, files.isEmpty()));
    // The files may be those for another namespace.
    List<String> namespaces = List.of("", stored.namespace(), Json.namespace(statefulSet));
    Json.with(statefulSet, "metadata").put("namespace", stored.namespace());
    selectOwnLabels(statefulSet);
    ExpandedStorage.of(kept.path("statefulSet")).ifPresent(it -> it.annotate(statefulSet));
    BackupContainer.removeRestore(statefulSet);
    return new LostSet(
        statefulSet,
        all.stream().filter(it -> namespaces.contains(Json.namespace(it))).toList(),
        Fields.strings(kept, "variables"),
        Json.with(kept, "mongodOptions"),
        Fields.objects(kept, "related"),
        Fields.optional(kept, "tls", "ca"));
  }

  /** A description's content with the volumes of a later one, where those are larger. */
  public static String withVolumesOf(String later, String description) {
    ObjectNode kept = Json.parse(description);
    new VolumeSizes(Json.with(kept, "statefulSet")).growTo(Json.parse(later).path("statefulSet"));
    return kept.toString();
  }

  private static CommandException undescribed(StoredSet stored, boolean hasNoFiles) {
    return new CommandException(
        "The repository has the data of statefulset/%s, but no description of it (format 1)%s"
            .formatted(
                stored.name(),
                hasNoFiles ? "" : ", and the files have no StatefulSet of that name"),
        "Specify the manifests that it was created from: -f FILE|DIR");
  }

  /** The recipe's version of the kind needs no selector. */
  private static void selectOwnLabels(ObjectNode statefulSet) {
    statefulSet.put("apiVersion", Kind.STATEFUL_SET.apiVersion());
    if (!Json.has(statefulSet, "spec", "selector")) {
      Json.with(statefulSet, "spec", "selector")
          .set("matchLabels", PodEditor.of(statefulSet).labels().deepCopy());
    }
  }

  /**
   * The same set for a namespace that has these objects. A restore keeps them, so they win over all
   * others.
   */
  public LostSet beside(List<? extends JsonNode> existing) {
    List<ObjectNode> all = new ArrayList<>();
    existing.forEach(it -> all.add((ObjectNode) it.deepCopy()));
    Set<List<String>> taken =
        existing.stream().map(LostSet::kindAndName).collect(Collectors.toSet());
    given.stream().filter(it -> !taken.contains(kindAndName(it))).forEach(all::add);
    return new LostSet(statefulSet, all, variables, mongodOptions, related, ca);
  }

  /** The names of the Secrets with which the set authenticates, or opens its repositories. */
  public Set<String> credentials() {
    PodEntries pod = new PodEntries(PodEditor.ofCopy(statefulSet).spec());
    PodTemplate template = new PodTemplate(pod.pod(), new SecretsAndConfigMaps(given).configMaps());
    Stream<JsonNode> ofClients =
        template.clients().stream()
            .flatMap(it ->
                Stream.concat(
                    Stream.of(it.tree()),
                    it.volumeNames().flatMap(name -> template.volume(name).stream())));
    Stream<Entry> ofMongod =
        template.member().stream()
            .flatMap(AccessFile::of)
            .flatMap(it -> pod.ofFile(it.container(), it.path()).stream());
    Stream<String> ofPods =
        Stream.concat(ofClients.flatMap(it -> new PodReferences(it).all()).map(Entry::of), ofMongod)
            .filter(it -> it.kind() == Kind.SECRET)
            .map(Entry::object);
    List<String> connections =
        UserAnnotations.of(Fields.strings(statefulSet, "metadata", "annotations")).connections();
    return Stream.of(
            ofPods, Original.relatedSecrets(statefulSet, List.of()).stream(), connections.stream())
        .flatMap(it -> it)
        .collect(Collectors.toSet());
  }

  /** The same set with none of these Secrets. Its declared users get new passwords. */
  LostSet without(Set<String> secrets) {
    List<ObjectNode> kept = new ArrayList<>(given);
    kept.removeIf(
        it -> Meta.kind(it).equals(Kind.SECRET.kind()) && secrets.contains(Json.name(it)));
    for (ObjectNode declaration : related(Kind.SECRET).toList()) {
      if (Json.has(declaration, "stringData", "username")) {
        Json.with(declaration, "stringData").put("password", RandomSecrets.password());
      }
      kept.add(declaration);
    }
    return new LostSet(statefulSet, kept, variables, mongodOptions, related, ca);
  }

  /** The given objects of a kind. */
  Stream<ObjectNode> given(Kind kind) {
    return given.stream().filter(it -> Meta.kind(it).equals(kind.kind()));
  }

  Optional<ObjectNode> given(Kind kind, String name) {
    return given(kind).filter(it -> Json.name(it).equals(name)).findFirst();
  }

  /** Copies of the related objects of a kind. */
  Stream<ObjectNode> related(Kind kind) {
    return related.stream()
        .filter(it -> Meta.kind(it).equals(kind.kind()))
        .map(ObjectNode::deepCopy);
  }

  private static List<String> kindAndName(JsonNode object) {
    return List.of(Meta.kind(object), Json.name(object));
  }

  /** The release that the name of mongod's image shows. */
  public Optional<MongoVersion> releaseOfImage() {
    return PodTemplate.of(statefulSet).member().flatMap(MongodSpec::version);
  }

  /**
   * The text of a new config file. Sets with different roles on their command lines may share it.
   */
  String configFile(MongodSpec member) {
    boolean hasRole = member.has("--shardsvr", "--configsvr");
    return NewConfigFile.of(hasRole ? mongodOptions.deepCopy().without("sharding") : mongodOptions);
  }

  /** Only the name, because the files may have secrets. */
  @Override
  public String toString() {
    return "LostSet " + Meta.key(statefulSet);
  }

  /** A config file for mongod, made of the options that the lost mongod ran with. Pure. */
  private static final class NewConfigFile {

    /**
     * The text. JSON is YAML, too.
     *
     * @param parsed what {@code getCmdLineOpts} has returned. It also has the options of the
     *     command line, which mongod accepts in both places.
     */
    static String of(ObjectNode parsed) {
      ObjectNode options = parsed.deepCopy();
      options.remove("config");
      if (options.path("replication") instanceof ObjectNode replication
          && replication.has("replSet")) {
        // Only the command line can have it under this name.
        replication.remove("replSet");
      }
      if (options.path("net") instanceof ObjectNode net && Json.text(net, "bindIp").equals("*")) {
        net.remove("bindIp");
        net.put("bindIpAll", true);
      }
      tidy(options);
      return options.toPrettyString() + "\n";
    }

    /** Removes the passwords, which mongod has hidden, and the sections that are empty. */
    private static void tidy(ObjectNode section) {
      for (JsonNode value : section.values()) {
        if (value instanceof ObjectNode inner) {
          tidy(inner);
        }
      }
      section.removeIf(
          value -> Json.text(value).equals("<password>") || (value.isObject() && value.isEmpty()));
    }
  }
}
