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
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The steps that work on a copy's users and data. Used by one thread. */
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

  /** The restoring pods have done this before mongod listened, unless their image is older. */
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

  StepReport scrub(RunningCopy copy) throws InterruptedException {
    Path script = request.scrub().orElseThrow();
    try (CopyClient client = CopyClient.open(copy, copy.deployment())) {
      int code = run(request.scrubCommand(), client.adminUri());
      if (code != 0) {
        return StepReport.failed(
            "%s exited with %d".formatted(script, code),
            "Correct the script, and run the same command again");
      }
      new OplogPurge(copy, client).run();
    }
    return StepReport.passed("ran %s, and cleared the oplog".formatted(script));
  }

  /**
   * Runs the user's tests.
   *
   * @param remedy what a failure means
   */
  StepReport test(RunningCopy copy, String remedy) throws InterruptedException {
    try (CopyClient client = CopyClient.open(copy, copy.deployment())) {
      application = application.or(() -> admitApplication(copy, client));
      int code = run(request.tests(), application.map(client::uriOf).orElseGet(client::adminUri));
      String detail = "%s exited with %d".formatted(request.tests().getFirst(), code);
      return code == 0 ? StepReport.passed(detail) : StepReport.failed(detail, remedy);
    }
  }

  /** The first declared user, with a password that only this command knows. */
  private static Optional<Credentials> admitApplication(RunningCopy copy, CopyClient client) {
    MongoSet set = copy.deployment().users();
    Optional<Principal> user =
        CopyIsolation.users(copy.statefulSet(set)).stream()
            .filter(_ -> set.requiresAuth())
            .findFirst()
            .flatMap(it -> copy.kube().find(copy.place().ref(Kind.SECRET, it)))
            .map(it -> Declarations.user(it).principal());
    return user.map(
        it ->
            new Credentials(
                it.name(),
                new UserPasswords(client.client()).replace(it),
                it.database(),
                Optional.empty()));
  }

  /** The command's output goes to standard error, because the report may be JSON. */
  private static int run(List<String> command, String uri) throws InterruptedException {
    List<String> redirected =
        Stream.concat(Stream.of("/bin/sh", "-c", "exec \"$@\" >&2", "sh"), command.stream())
            .toList();
    try (ChildProcess child =
        ChildProcess.start(redirected, Map.of(ChildProcess.VARIABLE, uri), () -> {})) {
      return child.await();
    }
  }
}
