package io.setkeeper.operations.restore;

import io.setkeeper.backup.agent.RestoreJob;
import io.setkeeper.backup.mongod.ShardedData;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A user's view of the first pod of a restored set, until that has the data. */
final class RestoreWatch {
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** A new node or a large image takes minutes. The restore itself may take any time. */
  private static final Duration PATIENCE = Duration.ofMinutes(15);

  private final Kube kube;
  private final Ref ref;
  private final PrintWriter out;
  private int printed;
  private String told = "";
  private String stage = "";
  private Instant since = Instant.now();

  RestoreWatch(Kube kube, Ref pod, PrintWriter out) {
    this.kube = kube;
    this.ref = pod;
    this.out = out;
  }

  /**
   * Prints what the pod's init container says until it has ended.
   *
   * @throws Refusal if a container fails, or if nothing happens
   */
  void untilDone() throws InterruptedException {
    while (true) {
      RestoringPod pod = new RestoringPod(kube.find(ref).orElseGet(Json::object));
      if (pod.hasLog()) {
        print(kube.logs(ref, RestoreManifests.RESTORE).lines().toList());
      }
      if (pod.isDone()) {
        return;
      }
      pod.failure().ifPresent(RestoreWatch::fail);
      Optional<String> unscheduled = pod.unscheduled();
      unscheduled.filter(why -> !why.equals(told)).ifPresent(this::tell);
      if (pod.isRunning() || !pod.stage().equals(stage)) {
        stage = pod.stage();
        since = Instant.now();
      } else if (since.plus(PATIENCE).isBefore(Instant.now())) {
        fail(
            "nothing has happened for %d minutes: %s"
                .formatted(PATIENCE.toMinutes(), unscheduled.orElse(stage)));
      }
      Thread.sleep(PAUSE);
    }
  }

  private void print(List<String> lines) {
    lines.subList(Math.min(printed, lines.size()), lines.size()).forEach(out::println);
    printed = lines.size();
    out.flush();
  }

  private void tell(String why) {
    told = why;
    out.println("Waiting for a node: " + why);
    out.flush();
  }

  private static void fail(String why) {
    if (why.equals(ShardedData.REFUSED)) {
      throw ShardedSet.byData();
    }
    throw new Refusal(
        "The restore failed: " + why,
        why.startsWith(RestoreJob.OTHER_RELEASE)
            ? "Name an image of it: --image mongo:"
                + why.substring(RestoreJob.OTHER_RELEASE.length())
            : "Test the backups: setkeeper status");
  }
}
