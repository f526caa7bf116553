package io.setkeeper.rehearsal;

import io.setkeeper.authoring.create.ManifestDirectory;
import io.setkeeper.authoring.create.SetFiles;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.restore.newset.RestoredFiles;
import io.setkeeper.restore.newset.RestoredService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The last step for a kept copy: it loses what only the rehearsal needed, and admits applications.
 */
record CopyOpening(CopyPlace place, Path directory) {
  /** The file that says that a directory has the manifests of a copy, which a refresh replaces. */
  private static final String MARK = ".rehearsal";

  /**
   * Checks that the manifests can be written.
   *
   * @throws CommandException if the directory has other files
   */
  void check() {
    if (!hasOwnManifests()) {
      new ManifestDirectory(directory).checkEmpty();
    }
  }

  private String mark() {
    return "%s %s\n".formatted(place.namespace(), place.id());
  }

  private boolean hasOwnManifests() {
    try {
      return Files.readString(directory.resolve(MARK)).equals(mark());
    } catch (IOException none) {
      return false;
    }
  }

  /**
   * Opens the copy.
   *
   * @param checkOwn fails if another command has taken the rehearsal over, and may replace the copy
   */
  StepReport open(RunningCopy copy, Runnable checkOwn) throws InterruptedException {
    Kube kube = copy.kube();
    try (CopyClient client = CopyClient.open(copy, copy.deployment())) {
      copy.dataSets().forEach(it -> client.databaseOn(it).drop());
    }
    new CopyRemoval(kube, place, List.of()).deleteRepositorySecrets();
    List<MongoSet> sets = copy.deployment().statefulSets();
    copy.progress().println("Restarting the members without the restoring container");
    for (MongoSet set : sets) {
      cleanPods(copy, set);
    }
    copy.await(
        "The members are not restarted",
        () -> sets.stream().allMatch(it -> isRolledOut(copy.statefulSet(it))));
    copy.awaitHealthy(copy.timeout());

    for (Kind kind : List.of(Kind.NETWORK_POLICY, Kind.STATEFUL_SET)) {
      for (JsonNode object :
          kube.list(kind, place.namespace()).stream().filter(place::owns).toList()) {
        checkOwn.run();
        for (ObjectNode patch : CopyIsolation.opening(object).stream().toList()) {
          Json.with(patch, "metadata").put("uid", Json.uid(object));
          kube.patch(place.ref(kind, Json.name(object)), patch);
        }
      }
    }
    List<String> users = CopyIsolation.users(copy.statefulSet(copy.deployment().users()));
    new RestoredService(copy.deployment(), copy.access())
        .recoverDeclarations()
        .forEach(copy.progress()::println);
    users.stream()
        .map(it -> place.ref(Kind.SECRET, it))
        .filter(it -> kube.find(it).isPresent())
        .forEach(it -> kube.patch(it, place.mark(Json.object())));
    copy.await("The declared users are not ready", () -> areReady(copy, users));
    write(RestoredFiles.of(kube, sets));
    return StepReport.passed(
        "manifests in %s%s"
            .formatted(
                directory,
                users.stream()
                    .findFirst()
                    .map(it -> "; Secret " + UserAnnotations.connectionOf(it))
                    .orElse("")));
  }

  /** The pods lose the restoring container, with its references to the repository. */
  private static void cleanPods(RunningCopy copy, MongoSet set) {
    ObjectNode statefulSet = copy.statefulSet(set);
    PodEditor pods = PodEditor.of(statefulSet);
    BackupContainer.removeRestore(statefulSet);
    BackupContainer.removeFrom(statefulSet);
    ObjectNode patch = CopyIsolation.opening(statefulSet).orElseGet(Json::object).retain("spec");
    PodEditor.of(patch).spec().setAll(Json.with(pods.patch(), "spec"));
    copy.kube().patch(set.ref(), patch);
  }

  /** With {@code OnDelete}, nothing replaces the pods, and they work as they are. */
  private static boolean isRolledOut(JsonNode statefulSet) {
    StatefulSetObject set = new StatefulSetObject(statefulSet);
    return Json.text(statefulSet, "spec", "updateStrategy", "type").equals("OnDelete")
        || (set.isSeenByController() && set.currentRevision().equals(set.updateRevision()));
  }

  private static boolean areReady(RunningCopy copy, List<String> secrets) {
    return copy.status(copy.deployment().users()).users().stream()
        .filter(it -> it.state() == UserStatus.State.READY)
        .flatMap(it -> it.secret().stream())
        .collect(Collectors.toSet())
        .containsAll(secrets);
  }

  private void write(SetFiles files) {
    check();
    ManifestDirectory target = new ManifestDirectory(directory);
    try {
      Files.createDirectories(directory);
      Files.writeString(directory.resolve(MARK), mark());
      Files.deleteIfExists(target.secrets());
      for (Source file : files.manifests()) {
        Files.deleteIfExists(directory.resolve(file.name()));
      }
    } catch (IOException e) {
      throw new CommandException(
          "Can't write into %s: %s".formatted(directory, e),
          "Specify another directory: --output-dir DIR");
    }
    target.complete(files);
  }
}
