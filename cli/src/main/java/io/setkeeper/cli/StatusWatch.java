package io.setkeeper.cli;

import io.setkeeper.cli.view.Display;
import io.setkeeper.cli.view.StartDisplay;
import io.setkeeper.cli.view.StatusOutput;
import io.setkeeper.mongodb.MongodAccess;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Place;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.server.ShutdownSignal;
import io.setkeeper.status.StatusReader;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.problem.Commands;
import io.setkeeper.system.Poll;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The continuous display of one replica set.
 *
 * @param commands the commands that the messages name
 */
record StatusWatch(MongoSet set, StatusReader observer, StatusOutput display, Commands commands)
    implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(150);

  /**
   * Opens the display of a set.
   *
   * @param verbose whether to show every state that the set goes through
   */
  static StatusWatch of(Kube kube, Place place, MongoSet set, boolean verbose, PrintWriter out) {
    return of(kube, place, set, Access.at(place, set, Environment.ofProcess()), verbose, out);
  }

  /** Does the same with this login and TLS. */
  static StatusWatch of(
      Kube kube, Place place, MongoSet set, MongodAccess access, boolean verbose, PrintWriter out) {
    Environment environment = Environment.ofProcess();
    return new StatusWatch(
        set,
        observer(kube, place, set, access),
        verbose
            ? Display.of(set.setName(), environment, out)
            : StartDisplay.of(set.setName(), environment, out),
        new Commands(place, set.namespace()));
  }

  private static StatusReader observer(Kube kube, Place place, MongoSet set, MongodAccess access) {
    try {
      return StatusReader.of(kube, place, set, access);
    } catch (IllegalArgumentException e) {
      throw Access.unusable(e);
    }
  }

  /**
   * Shows the set until it is healthy. A set that is scaled to 0 has nothing to wait for.
   *
   * @return the last state
   * @throws Refusal if the set can't become healthy, or if it is not healthy in time; the message
   *     then says why
   */
  StatusSnapshot untilHealthy(Duration timeout) throws InterruptedException {
    Poll poll = Poll.of(PAUSE, timeout);
    while (true) {
      StatusSnapshot picture = look();
      if (picture.status().healthy() || picture.wanted() == 0) {
        return picture;
      }
      Optional<Refusal> inVain = StartupFailure.inVain(picture.status().problems());
      if (inVain.isPresent()) {
        throw inVain.get();
      }
      if (!poll.pause()) {
        throw tooLate(picture, timeout);
      }
    }
  }

  /** Shows the present state, unless the process is ending and the state is only that. */
  private StatusSnapshot look() {
    StatusSnapshot picture = observer.look();
    if (!ShutdownSignal.received()) {
      display.show(picture);
    }
    return picture;
  }

  private Refusal tooLate(StatusSnapshot picture, Duration timeout) {
    String log =
        sidecarsLog(picture).map(it -> "Read the sidecar's log: " + it + "; or ").orElse("");
    return StartupFailure.tooLate(
        picture.status().set() + " is not healthy",
        timeout,
        picture.status().problems(),
        picture.status().obstacle(),
        log + "wait longer: --timeout TIME");
  }

  /** The command for the log of the primary's sidecar, or else of the first one. */
  private Optional<String> sidecarsLog(StatusSnapshot picture) {
    Stream<PodInfo> writer =
        picture.pods().stream()
            .filter(pod -> picture.status().primary().equals(Optional.of(pod.name())));
    return Stream.concat(writer, picture.pods().stream())
        .findFirst()
        .flatMap(
            pod ->
                pod.containers().stream()
                    .map(PodInfo.Container::name)
                    .filter(name -> !name.equals(set.container()))
                    .findFirst()
                    .map(name -> commands.logs(pod.name(), name)));
  }

  /** Shows the set until the process ends. */
  void stay() throws InterruptedException {
    while (true) {
      Thread.sleep(PAUSE.multipliedBy(2));
      var _ = look();
    }
  }

  @Override
  public void close() {
    display.end();
    observer.close();
  }
}
