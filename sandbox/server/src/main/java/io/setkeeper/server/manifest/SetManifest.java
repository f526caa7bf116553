package io.setkeeper.server.manifest;

import static java.util.stream.Collectors.joining;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The StatefulSet of a replica set or of routers, which options of {@code up} change before it is
 * created.
 *
 * @param all the objects of the files
 */
public record SetManifest(Manifest manifest, List<Manifest> all) {
  /** The replica sets in the files. */
  public static List<SetManifest> in(List<Manifest> all) {
    return withRouters(all).stream().filter(it -> !it.is(ClusterRole.ROUTER)).toList();
  }

  /** The replica sets and the routers in the files. */
  public static List<SetManifest> withRouters(List<Manifest> all) {
    return all.stream()
        .filter(manifest -> manifest.ref().type().equals(Kind.STATEFUL_SET))
        .map(manifest -> new SetManifest(manifest, all))
        .filter(set ->
            set.template().member().filter(MongodSpec::mayBeMember).isPresent()
                || set.is(ClusterRole.ROUTER))
        .toList();
  }

  /**
   * The parts of the sharded cluster in the files; empty unless all sets and routers belong to one.
   */
  public static List<SetManifest> ofOnlyCluster(List<Manifest> all) {
    List<SetManifest> parts = withRouters(all);
    List<Optional<Ref>> clusters =
        parts.stream()
            .map(part -> part.cluster().map(name -> part.ref(Kind.STATEFUL_SET, name)))
            .distinct()
            .toList();
    return clusters.size() == 1 && clusters.getFirst().isPresent() ? parts : List.of();
  }

  /**
   * What an option is for: the parts of the only sharded cluster, or the only replica set.
   *
   * @throws CommandException if the files have neither
   */
  public static List<SetManifest> targets(List<Manifest> all, String option) {
    List<SetManifest> parts = ofOnlyCluster(all);
    return parts.isEmpty() ? List.of(only(all, option)) : parts;
  }

  /**
   * The replica set that an option is for.
   *
   * @throws CommandException unless the files have exactly one
   */
  public static SetManifest only(List<Manifest> all, String option) {
    List<SetManifest> sets = in(all);
    if (sets.size() != 1) {
      throw new CommandException(
          "%s is for one replica set, and the files have %d".formatted(option, sets.size()),
          "Specify the files of one set, or omit " + option);
    }
    return sets.getFirst();
  }

  /** What its pods run now. */
  public PodTemplate template() {
    return new StatefulSetObject(manifest.object()).template(name -> find(Kind.CONFIG_MAP, name));
  }

  /** The mongod of its pods, or their mongos. */
  public MongodSpec mongod() {
    return template().server().orElseThrow();
  }

  /** Its names, port, authentication and TLS. */
  public MongoSet set() {
    ObjectNode object = manifest.object().deepCopy();
    Json.with(object, "metadata").put("namespace", manifest.ref().namespace());
    return FixedPorts.servers(object, template()).orElseThrow();
  }

  /** The sharded cluster that it is a part of. */
  public Optional<String> cluster() {
    return new StatefulSetObject(manifest.object())
        .cluster()
        .filter(_ -> template().role().isPresent());
  }

  /** Whether its pods have this role in a sharded cluster. */
  public boolean is(ClusterRole role) {
    return template().role().equals(Optional.of(role));
  }

  /** The reference to an object in its namespace. */
  public Ref ref(Kind kind, String name) {
    return Ref.to(kind, manifest.ref().namespace(), name);
  }

  /** An object of the files in its namespace. */
  public Optional<ObjectNode> find(Kind kind, String name) {
    return all.stream()
        .filter(it -> it.ref().equals(ref(kind, name)))
        .map(Manifest::object)
        .findFirst();
  }

  /** The StatefulSet of this name, if the sandbox has it already. */
  public Optional<ObjectNode> existing(Kube kube) {
    return kube.find(ref(Kind.STATEFUL_SET, manifest.ref().name()));
  }

  /** The refusal of an option that only a new set can get. */
  public CommandException existsWithout(String option) {
    return new CommandException(
        "The sandbox has %s already, without %s".formatted(manifest.ref(), option),
        "Omit the option, delete the data with setkeeper down --volumes, or specify another"
            + " directory: --state DIR");
  }

  /**
   * Gives mongod options, in place of those that set the same.
   *
   * @throws CommandException if its command can't be edited
   */
  public void add(List<MongodFlag> flags) {
    MongodSpec mongod = mongod();
    List<MongodFlag> written =
        mongod.options().stream().filter(it -> !it.isFromConfigFile()).map(MongodFlag::of).toList();
    Predicate<MongodFlag> isReplaced =
        old -> flags.stream().anyMatch(it -> it.setting().equals(old.setting()));
    List<String> removed = written.stream().filter(isReplaced).map(MongodFlag::flag).toList();
    // The editor removes every --setParameter or none.
    Stream<MongodFlag> again =
        written.stream().filter(old -> removed.contains(old.flag()) && !isReplaced.test(old));
    List<List<String>> added =
        Stream.concat(again, flags.stream()).map(it -> List.of(it.word())).toList();
    if (!PodEditor.of(template()).replaceOptions(removed::contains, added, Set.of())) {
      String settings = flags.stream().map(MongodFlag::setting).collect(joining(", "));
      throw new CommandException(
          "%s: %s can't be added to the command of container %s"
              .formatted(this, settings, mongod.container().name()),
          "Write it into the file");
    }
  }

  @Override
  public String toString() {
    return "StatefulSet %s in %s".formatted(manifest.ref().name(), manifest.file());
  }
}
