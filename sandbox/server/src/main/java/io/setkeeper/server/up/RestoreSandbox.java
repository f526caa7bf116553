package io.setkeeper.server.up;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.server.Dist;
import io.setkeeper.server.RecordedMongod;
import io.setkeeper.server.SandboxTarget;
import io.setkeeper.server.ServerProcess;
import io.setkeeper.server.StateDirectory;
import io.setkeeper.server.manifest.Manifests;
import io.setkeeper.server.mongod.MongodChoice;
import io.setkeeper.server.mongod.MongodProgram;
import io.setkeeper.system.ShutdownSignal;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A sandbox whose mongod can open a base backup: the one that runs, or one that is started for it.
 *
 * @param isNamed whether the user has named the directory
 * @param mongod the value of {@code --mongod}
 * @param release the MongoDB version at the target time; empty if it is not known
 */
public record RestoreSandbox(
    StateDirectory directory,
    boolean isNamed,
    Optional<String> mongod,
    BaseBackup copy,
    Optional<MongoVersion> release,
    PrintWriter out) {

  /**
   * Does the work. A sandbox that is started for it ends if the work fails.
   *
   * @param isBrief whether the sandbox is needed only during the work. Then the user's own is taken
   *     only if it runs and fits, or if the user names it.
   */
  public <T> T with(boolean isBrief, KubeSession.Work<T> work) throws InterruptedException {
    boolean mayBeTemporary = isBrief && !isNamed;
    if (ServerProcess.find(directory).isPresent()) {
      MongodProgram running = RecordedMongod.running(directory);
      if (!mayBeTemporary || (fits(running) && mongod.isEmpty())) {
        mongod.ifPresent(word -> RecordedMongod.checkRunning(directory, word));
        check(
            running,
            "The sandbox in %s runs".formatted(directory.path()),
            "Start another one: --state DIR");
        return in(directory, work);
      }
    }
    if (mayBeTemporary) {
      ServerProcess server = UpServer.temporary(request(newProgram())).process();
      return until(server::discard, true, server, work);
    }
    MongodProgram program = Files.exists(directory.mongod()) ? formerProgram() : newProgram();
    UpServer server =
        UpServer.in(
            directory,
            request(program),
            isBrief
                ? ServerProcess.Lifetime.WITH_ITS_STARTER
                : ServerProcess.Lifetime.UNTIL_STOPPED);
    if (!isBrief) {
      out.println(
          "Started the sandbox. To stop it: setkeeper down"
              + directory.option(Environment.ofProcess()));
    }
    return until(
        server.ours() ? server.process()::stop : () -> {}, isBrief, server.process(), work);
  }

  private <T> T until(Runnable end, boolean isBrief, ServerProcess server, KubeSession.Work<T> work)
      throws InterruptedException {
    boolean stays = false;
    try {
      T result = in(server.state(), work);
      stays = !isBrief;
      return result;
    } catch (CommandException e) {
      // The data is restored then.
      stays = !isBrief && e.isAboutHealth();
      throw e;
    } finally {
      if (!stays && !ShutdownSignal.received()) {
        end.run();
      }
    }
  }

  private static <T> T in(StateDirectory directory, KubeSession.Work<T> work)
      throws InterruptedException {
    RuntimeTarget runtime = new SandboxTarget(directory, Environment.ofProcess());
    try (KubeSession opened =
        new KubeSession(Kube.open(directory.kubeconfig()), runtime, Manifests.DEFAULT_NAMESPACE)) {
      return opened.run("", work);
    }
  }

  private UpServer.Request request(MongodProgram program) {
    return new UpServer.Request(
        Dist.ofProcess(), Optional.of(program.toString()), false, SandboxBackups.NONE, out, false);
  }

  /** The volumes of a sandbox that has run before need the mongod that wrote them. */
  private MongodProgram formerProgram() {
    MongodProgram program =
        resolve(RecordedMongod.word(directory, mongod, Environment.ofProcess()));
    check(
        program,
        "The sandbox in %s has".formatted(directory.path()),
        "Start another one: --state DIR");
    return program;
  }

  /** The one that the user names, or else an installed one if it fits, or else a download. */
  private MongodProgram newProgram() {
    Environment environment = Environment.ofProcess();
    String usual = RecordedMongod.wordForNew(Optional.empty(), environment);
    MongodProgram program =
        mongod
            .map(this::resolve)
            .or(() ->
                Stream.concat(
                        Stream.of(usual).filter(word -> word.contains("/")),
                        environment.onPath("mongod").map(Path::toString).stream())
                    .flatMap(path -> tried(path).stream())
                    .filter(this::fits)
                    .findFirst())
            .orElseGet(() -> resolve(release.map(MongoVersion::toString).orElse(usual)));
    check(
        program,
        "The sandbox would run",
        "Specify another one: --mongod " + release.map(MongoVersion::toString).orElse("VERSION"));
    return program;
  }

  private Optional<MongodProgram> tried(String path) {
    try {
      return Optional.of(resolve(path));
    } catch (CommandException unusable) {
      return Optional.empty();
    }
  }

  private MongodProgram resolve(String word) {
    return new MongodChoice(word).resolve(Environment.ofProcess(), out::println);
  }

  /** An older release than the one that ran may not know the oplog after the base backup. */
  private boolean fits(MongodProgram program) {
    if (!(program instanceof MongodProgram.Native(var _, String version))) {
      return false;
    }
    return MongoVersion.parse(version)
        .filter(it -> copy.needsInsteadOf(it).isEmpty())
        .filter(it -> release.map(it::opens).orElse(true))
        .isPresent();
  }

  private void check(MongodProgram program, String subject, String remedy) {
    if (!fits(program)) {
      throw new CommandException(
          "%s %s, and the base backup for the target time needs %s"
              .formatted(
                  subject,
                  program instanceof MongodProgram.Native real
                      ? "MongoDB " + real.version()
                      : "the stand-in",
                  release.map(it -> "MongoDB " + it).orElse("a real mongod")),
          remedy);
    }
  }
}
