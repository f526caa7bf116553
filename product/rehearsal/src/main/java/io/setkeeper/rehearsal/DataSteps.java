package io.setkeeper.rehearsal;

import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.state.Plural;
import io.setkeeper.core.users.Principal;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.users.Declarations;
import io.setkeeper.mongodb.UserPasswords;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.connect.ChildProcess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The steps that change a copy's passwords, and run the user's tests. Used by one thread. */
final class DataSteps {
  private final RehearsalRequest request;
  private Optional<Credentials> application = Optional.empty();

  DataSteps(RehearsalRequest request) {
    this.request = request;
  }

  /** With {@code --transitionToAuth}, a client without a password may still do everything. */
  static boolean requiresAuth(PodTemplate pod) {
    return pod.member().filter(it -> it.authMode() == AuthMode.REQUIRED).isPresent();
  }

  /**
   * The restoring pods have done this before mongod listened. It is repeated, because the user may
   * choose their image.
   */
  StepReport replacePasswords(RunningCopy copy) throws InterruptedException {
    if (!requiresAuth(
        MongoSet.template(copy.kube(), copy.statefulSet(copy.deployment().users())))) {
      return StepReport.notPossible(
          "like the original, the copy requires no authentication", "Enable it: setkeeper auth on");
    }
    int users = 0;
    for (MongoSet set : copy.deployment().replicaSets()) {
      try (CopyClient client = CopyClient.open(copy, copy.deployment().open(set))) {
        users += new UserPasswords(client.client()).replaceAll(copy.access().credentials());
      }
    }
    return StepReport.passed("new keys, and new passwords for " + Plural.of(users + 1, "user"));
  }

  /**
   * Runs the user's tests.
   *
   * @param remedy what a failure means
   */
  StepReport test(RunningCopy copy, String remedy) throws InterruptedException {
    try (CopyClient client = CopyClient.open(copy, copy.deployment())) {
      application = application.or(() -> admitApplication(copy, client));
      String uri = application.map(client::uriOf).orElseGet(() -> client.adminUri(firstUser(copy)));
      int code;
      try (ChildProcess child = start(request.tests(), uri)) {
        code = child.await();
      }
      String detail = "%s exited with %d".formatted(request.tests().getFirst(), code);
      return code == 0 ? StepReport.passed(detail) : StepReport.failed(detail, remedy);
    }
  }

  /** The user that the copy declares first once it is open. */
  static Optional<Principal> firstUser(RunningCopy copy) {
    MongoSet set = copy.deployment().users();
    return CopyIsolation.users(copy.statefulSet(set)).stream()
        .filter(_ -> set.requiresAuth())
        .findFirst()
        .flatMap(it -> copy.kube().find(copy.place().ref(Kind.SECRET, it)))
        .map(it -> Declarations.user(it).principal());
  }

  /** The first declared user, with a password that only this command knows. */
  private static Optional<Credentials> admitApplication(RunningCopy copy, CopyClient client) {
    return firstUser(copy)
        .map(it ->
            new Credentials(
                it.name(),
                new UserPasswords(client.client()).replace(it),
                it.database(),
                Optional.empty()));
  }

  /** The command's output goes to standard error, because the report may be JSON. */
  static ChildProcess start(List<String> command, String uri) {
    List<String> redirected =
        Stream.concat(Stream.of("/bin/sh", "-c", "exec \"$@\" >&2", "sh"), command.stream())
            .toList();
    return ChildProcess.start(redirected, Map.of(ChildProcess.VARIABLE, uri), () -> {});
  }
}
