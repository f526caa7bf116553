package io.setkeeper.server.up;

import io.setkeeper.core.backup.ArchiveInterval;
import io.setkeeper.core.backup.PauseWritesSetting;
import io.setkeeper.core.backup.Retention;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.SeedContainer;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.server.mongod.MongodProgram;
import io.setkeeper.status.backup.BackupDirectory;
import io.setkeeper.status.backup.SetBackups;
import io.setkeeper.system.Poll;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The backups of a sandbox's replica sets.
 *
 * @param path the repository; empty for no backups
 * @param archiveEvery the interval of the oplog archive
 * @param keep the retention policy
 */
public record SandboxBackups(
    Optional<Path> path,
    Optional<Duration> every,
    Optional<Duration> archiveEvery,
    Optional<String> keep,
    boolean pausesWrites) {
  static final SandboxBackups NONE =
      new SandboxBackups(
          Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), false);
  private static final Duration SHORTEST = Duration.ofMinutes(1);
  private static final Duration DAILY = Duration.ofDays(1);
  private static final int FIRST_MAJOR = 5;

  boolean isGiven() {
    return path.isPresent();
  }

  private Optional<BackupDirectory> directory() {
    return path.map(it -> new BackupDirectory(it.toAbsolutePath().normalize()));
  }

  /**
   * Adds the container that makes backups to the replica sets in the files.
   *
   * @throws CommandException if there can be no backups of them
   */
  void addTo(List<Manifest> manifests) {
    if (directory().isEmpty()) {
      if (every.isPresent()) {
        throw new CommandException(
            "--backup-every needs --backup", "Specify the directory: --backup DIR");
      }
      if (archiveEvery.isPresent()) {
        throw new CommandException(
            "--backup-archive-every needs --backup", "Specify the directory: --backup DIR");
      }
      if (keep.isPresent() || pausesWrites) {
        throw new CommandException(
            (pausesWrites ? "--backup-pause-writes" : "--backup-keep") + " needs --backup",
            "Specify the directory: --backup DIR");
      }
      return;
    }
    if (every.filter(time -> time.compareTo(SHORTEST) < 0).isPresent()) {
      throw new CommandException("--backup-every is less than a minute", "Use 1m or more");
    }
    boolean added = false;
    for (Manifest manifest : manifests) {
      if (manifest.ref().type().equals(Kind.STATEFUL_SET)) {
        String namespace = manifest.ref().namespace();
        added |=
            BackupContainer.addForSandbox(
                manifest.object(), namespace, configMaps(manifests, namespace), variables(DAILY));
        SeedContainer.addTo(manifest.object());
      }
    }
    if (!added) {
      throw new CommandException(
          "--backup is for replica sets, and the files have none", "Omit --backup");
    }
  }

  private static ConfigMaps configMaps(List<Manifest> manifests, String namespace) {
    return name ->
        manifests.stream()
            .filter(m -> m.ref().equals(Ref.to(Kind.CONFIG_MAP, namespace, name)))
            .map(Manifest::object)
            .findFirst();
  }

  /**
   * Prepares the directory.
   *
   * @param mongod the program that the sandbox runs
   * @throws CommandException if it can't have backups
   */
  void prepare(MongodProgram mongod) throws InterruptedException {
    if (directory().isPresent()) {
      check(mongod);
      directory().get().prepare(Environment.ofProcess());
    }
  }

  private static void check(MongodProgram mongod) {
    switch (mongod) {
      case MongodProgram.StandIn() ->
          throw new CommandException(
              "--backup needs a real mongod: the stand-in has no oplog",
              "Name one: --mongod 8.0, or --mongod PATH");
      case MongodProgram.Native(_, String version) -> {
        if (Integer.parseInt(version.replaceFirst("\\..*", "")) < FIRST_MAJOR) {
          throw new CommandException(
              "--backup needs MongoDB 5.0 or later, and this mongod is " + version,
              "Specify another one: --mongod PATH");
        }
      }
    }
  }

  /**
   * Gives the sandbox's StatefulSets that exist already these backups. An option that is not given
   * keeps its value. {@link Rollout} replaces their pods.
   *
   * @param out receives a line for each StatefulSet that is changed
   */
  void updateExisting(List<Manifest> manifests, Kube kube, Consumer<String> out) {
    for (Manifest manifest : manifests) {
      if (isGiven() && SetBackups.directory(manifest.object()).isPresent()) {
        String namespace = manifest.ref().namespace();
        kube.find(manifest.ref())
            .flatMap(there -> patch(there, namespace, configMaps(manifests, namespace)))
            .ifPresent(patch -> {
              kube.patch(manifest.ref(), patch);
              out.accept("%s is backed up into %s".formatted(manifest.ref(), path.orElseThrow()));
            });
      }
    }
  }

  /** The patch that gives a StatefulSet these backups; empty if it has them. */
  Optional<ObjectNode> patch(ObjectNode there, String namespace, ConfigMaps configMaps) {
    Map<String, String> wanted = variables(SetBackups.every(there).orElse(DAILY));
    Map<String, String> present = SetBackups.variables(there);
    if (present.entrySet().containsAll(wanted.entrySet())) {
      return Optional.empty();
    }
    for (String kept :
        List.of(ArchiveInterval.VARIABLE, Retention.VARIABLE, PauseWritesSetting.VARIABLE)) {
      if (present.containsKey(kept)) {
        wanted.putIfAbsent(kept, present.get(kept));
      }
    }
    ObjectNode changed = there.deepCopy();
    if (SetBackups.directory(there).isPresent()) {
      PodEditor.of(changed).containers().removeIf(BackupContainer::makesBackups);
    }
    if (!BackupContainer.addForSandbox(changed, namespace, configMaps, wanted)) {
      throw new CommandException(
          "statefulset/%s in the sandbox has no replica set".formatted(Json.name(there)),
          "Omit --backup, or start a new sandbox: --state DIR");
    }
    ObjectNode patch = Json.object();
    PodEditor.of(patch).containers().add(BackupContainer.in(changed).orElseThrow());
    SeedContainer.addTo(changed);
    // All of them, because a merge would put a new one first.
    PodEditor.of(patch)
        .initContainers()
        .set(PodEditor.of(changed).initContainers().items())
        .omitIfEmpty();
    return Optional.of(patch);
  }

  private Map<String, String> variables(Duration otherwise) {
    Map<String, String> all =
        new TreeMap<>(directory().orElseThrow().variables(every.orElse(otherwise)));
    archiveEvery.ifPresent(time -> all.put(ArchiveInterval.VARIABLE, archiveInterval(time)));
    keep.ifPresent(value -> all.put(Retention.VARIABLE, value));
    if (pausesWrites) {
      all.put(PauseWritesSetting.VARIABLE, "true");
    }
    return all;
  }

  private static String archiveInterval(Duration time) {
    String text = time.toSeconds() + "s";
    try {
      var _ = ArchiveInterval.parse(text);
      return text;
    } catch (IllegalArgumentException _) {
      throw new CommandException(
          "--backup-archive-every is not between 10s and 1m", "Use an interval such as 15s");
    }
  }

  /**
   * The replacement of a sandbox's pods after {@code up} has changed their backups. The recipe's
   * StatefulSet has the strategy {@code OnDelete}, so nothing else replaces them.
   *
   * @param set the StatefulSet
   * @param timeout the longest wait for each pod
   */
  record Rollout(Kube kube, Ref set, Duration timeout, PrintWriter out) {
    private static final Duration PAUSE = Duration.ofMillis(200);

    /**
     * Replaces the last pod that lacks the StatefulSet's backup container. The set must be healthy.
     *
     * @return false if there is no such pod
     */
    boolean replaceNext() throws InterruptedException {
      ObjectNode statefulSet = kube.find(set).orElseGet(Json::object);
      StatefulSetObject object = new StatefulSetObject(statefulSet);
      Optional<JsonNode> wanted = BackupContainer.in(statefulSet).map(it -> it.path("env"));
      for (int i = object.replicas() - 1; i >= 0 && wanted.isPresent(); i--) {
        Ref ref = Ref.to(Kind.POD, set.namespace(), set.name() + "-" + (object.firstOrdinal() + i));
        Optional<ObjectNode> pod = kube.find(ref).filter(it -> !variables(it).equals(wanted));
        if (pod.isPresent()) {
          out.println("Replacing %s to enable backups".formatted(ref));
          out.flush();
          if (Json.text(statefulSet, "spec", "updateStrategy", "type").equals("OnDelete")) {
            kube.delete(ref, pod.get());
          }
          awaitSuccessor(ref, wanted);
          return true;
        }
      }
      return false;
    }

    private void awaitSuccessor(Ref pod, Optional<JsonNode> wanted) throws InterruptedException {
      if (!Poll.of(PAUSE, timeout)
          .until(() -> kube.find(pod).flatMap(Rollout::variables).equals(wanted))) {
        throw new CommandException(
            "%s was not replaced in time, so its backups have not started".formatted(pod),
            "Run the same command again, or wait longer: --timeout TIME");
      }
    }

    private static Optional<JsonNode> variables(JsonNode pod) {
      return PodTemplate.ofSpec(pod.path("spec")).backup().map(it -> it.tree().path("env"));
    }
  }
}
