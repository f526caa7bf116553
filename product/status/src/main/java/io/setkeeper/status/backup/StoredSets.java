package io.setkeeper.status.backup;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Description;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.system.Columns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The StatefulSets in a repository, for people and for programs. Pure.
 *
 * @param repository its address, without a password
 * @param clusters the sharded clusters that they form
 * @param untested those whose restore test is known to be disabled, as {@code namespace/name}
 * @param isolated present if the repository is an isolated one
 */
public record StoredSets(
    String repository,
    List<StoredSet> all,
    List<StoredCluster> clusters,
    Set<String> untested,
    Optional<Receipts> isolated) {
  /** What the repository alone shows. */
  public StoredSets(
      String repository,
      List<StoredSet> all,
      List<StoredCluster> clusters,
      Optional<Receipts> isolated) {
    this(repository, all, clusters, Set.of(), isolated);
  }

  /** Sets that form no cluster. */
  public StoredSets(String repository, List<StoredSet> all) {
    this(repository, all, List.of(), Optional.empty());
  }

  public StoredSets {
    all = List.copyOf(all);
    clusters = List.copyOf(clusters);
  }

  /** The same with the StatefulSets whose restore test is disabled, which only their pods know. */
  public StoredSets withUntested(Set<String> now) {
    return new StoredSets(
        repository,
        all,
        clusters.stream()
            .map(it ->
                new StoredCluster(
                    it.namespace(),
                    it.backups()
                        .withoutRestoreTests(name -> now.contains(it.namespace() + "/" + name))))
            .toList(),
        now,
        isolated);
  }

  /**
   * Those with this name and namespace, as far as these are given. The name of a cluster means all
   * its sets.
   *
   * @throws CommandException if one is given, and there is none
   */
  public StoredSets only(Optional<String> namespace, Optional<String> name) {
    List<StoredCluster> whole =
        clusters.stream()
            .filter(it -> namespace.orElse(it.namespace()).equals(it.namespace()))
            .filter(it -> name.orElse(it.name()).equals(it.name()))
            .toList();
    List<StoredSet> meant =
        all.stream()
            .filter(it -> namespace.orElse(it.namespace()).equals(it.namespace()))
            .filter(it ->
                name.orElse(it.name()).equals(it.name())
                    || whole.stream().anyMatch(cluster -> cluster.has(it)))
            .toList();
    if (meant.isEmpty() && !all.isEmpty()) {
      throw new CommandException(
          "The repository %s has no StatefulSet%s%s"
              .formatted(
                  repository,
                  name.map(" '%s'"::formatted).orElse(""),
                  namespace.map(" of the namespace '%s'"::formatted).orElse("")),
          "Specify one of these: " + choices());
    }
    return new StoredSets(repository, meant, whole, untested, isolated);
  }

  /** The same StatefulSets, each on its own. */
  public StoredSets withoutClusters() {
    return new StoredSets(repository, all, List.of(), untested, isolated);
  }

  /** The cluster, if there is only one, and every set is or was a part of it. */
  public Optional<StoredCluster> cluster() {
    return clusters.stream()
        .filter(it -> clusters.size() == 1 && all.stream().allMatch(it::has))
        .findFirst();
  }

  /**
   * The only one.
   *
   * @throws CommandException if there are none or several
   */
  public StoredSet one() {
    if (all.isEmpty()) {
      throw new CommandException(
          empty(),
          isolated.flatMap(Receipts::receivedBefore).isPresent()
              ? "Specify a later time with --received-before"
              : "Check its address");
    }
    if (all.size() > 1) {
      throw new CommandException(
          "The repository %s has several StatefulSets".formatted(repository),
          "Specify one: " + choices());
    }
    return all.getFirst();
  }

  private String empty() {
    return "The repository %s has no backups of a replica set".formatted(repository)
        + isolated
            .flatMap(Receipts::receivedBefore)
            .map(it -> " that it received before " + it)
            .orElse("");
  }

  private String choices() {
    return Stream.concat(
            clusters.stream().map(it -> "cluster/" + it.name() + " -n " + it.namespace()),
            all.stream()
                .filter(it -> clusters.stream().noneMatch(cluster -> cluster.has(it)))
                .map(it -> it.name() + " -n " + it.namespace()))
        .collect(Collectors.joining(", or "));
  }

  /** The lines for people. */
  public List<String> lines(ReportText text) {
    List<String> lines = new ArrayList<>();
    isolated.ifPresent(it -> lines.addAll(it.lines(text)));
    if (all.isEmpty()) {
      lines.add(empty() + ".");
    }
    clusters.forEach(it -> lines.addAll(it.lines(text)));
    for (StoredSet stored : all) {
      lines.add(
          "statefulset/%s of the namespace %s, format %d%s"
              .formatted(
                  stored.name(),
                  stored.namespace(),
                  format(stored),
                  format(stored) == 1 ? ": restore --from needs its manifests (-f)" : ""));
      String title = clusters.stream().anyMatch(it -> it.has(stored)) ? "Backed up" : "Restorable";
      stored.sets().reversed().forEach(set -> lines.addAll(lines(stored, set, title, text)));
    }
    return lines;
  }

  private List<String> lines(StoredSet stored, String set, String title, ReportText text) {
    Backups own = stored.backups().only(set);
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of("Replica set", set + release(stored, set).map(it -> ", MongoDB " + it).orElse("")));
    for (Window window : own.windows().reversed()) {
      rows.add(
          List.of(
              rows.size() == 1 ? title : "",
              window.from() == window.to()
                  ? text.words(Instant.ofEpochSecond(window.to()))
                  : text.words(window)));
    }
    if (rows.size() == 1) {
      rows.add(List.of(title, "no point in time yet"));
    }
    rows.add(
        List.of(
            "Base backups",
            own.newest(set)
                .map(last ->
                    "%d, the latest from %s"
                        .formatted(
                            own.copies().size(),
                            text.words(Instant.ofEpochSecond(last.at().seconds()))))
                .orElse("none")));
    isolated.ifPresent(it -> rows.addAll(it.rows(own.copies(), text)));
    rows.add(
        List.of(
            "Last restore test",
            untested.contains(stored.of())
                ? "disabled"
                : own.lastRestoreTest().map(it -> words(it, text)).orElse("none")));
    return Columns.aligned(rows).stream().map(line -> "  " + line).toList();
  }

  private static String words(RestoreTestResult restoreTest, ReportText text) {
    return text.words(restoreTest.ended())
        + (restoreTest.fault().isEmpty() ? ", identical" : ", FAILED: " + restoreTest.fault());
  }

  private static int format(StoredSet stored) {
    return stored.descriptions().isEmpty() ? 1 : 2;
  }

  private static Optional<MongoVersion> release(StoredSet stored, String set) {
    return stored
        .descriptionsOf(set)
        .last()
        .flatMap(Description::release)
        .or(() -> stored.backups().newest(set).flatMap(BaseBackup::features));
  }

  /** The same as JSON. Times are seconds since 1970. */
  public ObjectNode json() {
    ObjectNode json = Json.object().put("source", "repository").put("repository", repository);
    isolated.ifPresent(it -> json.set("isolated", it.json()));
    clusters.forEach(it -> Json.list(json, "clusters").add(it.json()));
    ArrayNode list = json.putArray("statefulSets");
    for (StoredSet stored : all) {
      ObjectNode one =
          list.addObject().put("namespace", stored.namespace()).put("name", stored.name());
      if (untested.contains(stored.of())) {
        one.put("proofDisabled", true);
      }
      ArrayNode sets = one.put("format", format(stored)).putArray("replicaSets");
      for (String set : stored.sets().reversed()) {
        Backups own = stored.backups().only(set);
        ObjectNode described = sets.addObject().put("id", set);
        release(stored, set).ifPresent(it -> described.put("release", it.toString()));
        put(
            described,
            own.windows(),
            own.lastRestoreTest().filter(_ -> !untested.contains(stored.of())));
        ArrayNode copies = described.putArray("copies");
        for (BaseBackup copy : own.copies()) {
          ObjectNode entry =
              copies.addObject().put("snapshot", copy.id()).put("at", copy.at().seconds());
          isolated.ifPresent(it -> entry.put("received", it.all().receipt(copy.id())));
          copy.features().ifPresent(it -> entry.put("featureCompatibilityVersion", it.toString()));
        }
      }
    }
    return json;
  }

  /** As much of that JSON as the report on a set's pods shows. */
  public static ObjectNode json(MongoSet set, BackupReport report) {
    ObjectNode json = Json.object().put("source", "pods");
    ObjectNode one =
        json.putArray("statefulSets")
            .addObject()
            .put("namespace", set.namespace())
            .put("name", set.name());
    if (report.isRestoreTestDisabled()) {
      one.put("proofDisabled", true);
    }
    ArrayNode sets = one.putArray("replicaSets");
    long earlierUntil =
        report.earlier().stream().mapToLong(it -> it.seconds().to()).max().orElse(0);
    put(
        sets.addObject(),
        report.windows().stream().filter(it -> it.to() > earlierUntil).toList(),
        report.restoreTest());
    report
        .earlier()
        .reversed()
        .forEach(it ->
            put(sets.addObject().put("id", it.id()), List.of(it.seconds()), Optional.empty()));
    return json;
  }

  static void put(ObjectNode set, List<Window> windows, Optional<RestoreTestResult> restoreTest) {
    ArrayNode list = set.putArray("windows");
    windows.forEach(it -> list.addObject().put("from", it.from()).put("to", it.to()));
    restoreTest.ifPresent(it ->
        set.putObject("proof")
            .put("ended", it.ended().getEpochSecond())
            .put("seconds", it.took().toSeconds())
            .put("fault", it.fault()));
  }
}
