package io.setkeeper.rehearsal;

import io.setkeeper.core.state.Plural;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The steps that take a copy's primary down. In a sharded cluster, that is the first shard's. */
record PrimaryFaults(RunningCopy copy) {
  /** It reaches only the processes of its own pod, which has none of the node's. */
  private static final String KILL =
      "for p in /proc/[0-9]*; do read -r name <$p/comm && [ \"$name\" = mongod ] && kill -KILL ${p#/proc/} && exit; done; exit 1";

  private static final int EXEC_SECONDS = 60;

  StepReport deletePod() throws InterruptedException {
    return underWrites((pod, _) -> {
      Ref ref = copy.place().ref(Kind.POD, pod.name());
      copy.kube().delete(ref, pod.tree());
      copy.await(
          ref + " is not replaced",
          () ->
              copy.kube()
                  .find(ref)
                  .filter(it -> !Json.uid(it).equals(Json.uid(pod.tree())))
                  .isPresent());
    });
  }

  StepReport crash() throws InterruptedException {
    return underWrites((pod, status) -> {
      if (copy.isLocal()) {
        killProcess(pod, status);
      } else {
        killInContainer(pod);
      }
      Ref ref = copy.place().ref(Kind.POD, pod.name());
      copy.await("mongod in %s is not restarted".formatted(ref), () -> hasRestarted(pod));
    });
  }

  private interface Fault {
    void inject(PodObject primary, StatusSnapshot status) throws InterruptedException;
  }

  private MongoSet set() {
    return copy.dataSets().getFirst();
  }

  private StepReport underWrites(Fault fault) throws InterruptedException {
    if (set().replicas() < 3) {
      return StepReport.notPossible(
          "a set of %s has no failover".formatted(Plural.of(set().replicas(), "member")),
          "Run three members");
    }
    return CopyWriter.during(
        copy,
        () -> {
          StatusSnapshot status = copy.healthyStatus(set());
          Ref primary = copy.place().ref(Kind.POD, status.status().primary().orElseThrow());
          ObjectNode pod =
              copy.kube().find(primary).filter(copy.place()::owns).orElseThrow(set()::gone);
          fault.inject(new PodObject(pod), status);
          copy.awaitHealthy(copy.timeout());
          return primary.name();
        });
  }

  private boolean hasRestarted(PodObject before) {
    return copy.kube()
        .find(copy.place().ref(Kind.POD, before.name()))
        .filter(it -> restarts(new PodObject(it)) != restarts(before))
        .isPresent();
  }

  private int restarts(PodObject pod) {
    return pod.status(set().container()).map(it -> Fields.number(it, 0, "restartCount")).orElse(0);
  }

  private void killProcess(PodObject pod, StatusSnapshot status) {
    boolean isKilled =
        status.status().processes().stream()
            .filter(it -> it.pod().equals(pod.name()) && it.container().equals(set().container()))
            .flatMap(it -> ProcessHandle.of(it.pid()).stream())
            .anyMatch(ProcessHandle::destroyForcibly);
    if (!isKilled) {
      throw notPossible("its process is not found", "Run the command as the sandbox's user");
    }
  }

  private void killInContainer(PodObject pod) throws InterruptedException {
    if (!Fields.flag(pod.tree(), "spec", CopyIsolation.SHARED_PROCESSES)) {
      throw notPossible(
          "its pod has lost " + CopyIsolation.SHARED_PROCESSES,
          "Allow that field in the copy's namespace");
    }
    Optional<String> failure =
        copy.kube()
            .exec(
                copy.place().ref(Kind.POD, pod.name()),
                set().container(),
                Duration.ofSeconds(EXEC_SECONDS),
                "sh",
                "-c",
                KILL);
    // The command may die with mongod's container, before it reports its success.
    if (failure.isPresent()
        && !Poll.of(Duration.ofMillis(500), Duration.ofSeconds(10))
            .until(() -> hasRestarted(pod))) {
      throw notPossible(
          failure.get(),
          "The step needs get and create on pods/exec in the copy's namespace, and sh in mongod's image");
    }
  }

  private static StepReport.Reached notPossible(String why, String remedy) {
    return new StepReport.Reached(StepReport.notPossible("mongod can't be killed: " + why, remedy));
  }
}
