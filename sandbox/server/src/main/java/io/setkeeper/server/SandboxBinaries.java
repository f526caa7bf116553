package io.setkeeper.server;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.operations.upgrade.TargetVersion;
import io.setkeeper.operations.upgrade.UpgradeReason;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.server.mongod.MongodChoice;
import io.setkeeper.server.mongod.MongodProgram;
import io.setkeeper.server.mongod.Mongos;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The mongods of a sandbox that is upgraded. A sandbox pulls no images: it runs a program of this
 * machine for each release.
 *
 * @param chosen the value of {@code --mongod} for the target; empty to download it
 * @param out receives lines for the user
 */
public record SandboxBinaries(
    SandboxTarget sandbox, Optional<String> chosen, Consumer<String> out) {
  /** Provides the program of a release, beside the one that runs now. */
  public void provide(MongoVersion release, TargetVersion target) {
    Releases releases = Releases.of(sandbox.directory());
    releases.add(
        real(
            resolve(
                RecordedMongod.word(
                    sandbox.directory(), Optional.empty(), sandbox.environment()))));
    MongodProgram.Native next = program(release, target);
    if (hasRouters()) {
      Mongos.require(next, sandbox.environment());
    }
    releases.add(next);
  }

  private boolean hasRouters() {
    try (Kube kube = ServerProcess.connect(sandbox.directory(), out)) {
      return kube.list(Kind.STATEFUL_SET, "").stream()
          .anyMatch(it -> MongoSet.template(kube, it).router().isPresent());
    }
  }

  private MongodProgram.Native program(MongoVersion release, TargetVersion target) {
    boolean isLast = release.equals(target.release());
    MongodProgram.Native program =
        real(resolve(isLast ? chosen.orElse(target.tag()) : release.toString()));
    if (!MongoVersion.parse(program.version()).equals(Optional.of(release))) {
      throw new CommandException(
          "%s is MongoDB %s, not %s".formatted(program, program.version(), release),
          "Specify a mongod of this version: --mongod PATH");
    }
    return program;
  }

  private MongodProgram resolve(String word) {
    return new MongodChoice(word).resolve(sandbox.environment(), out);
  }

  private static MongodProgram.Native real(MongodProgram program) {
    return switch (program) {
      case MongodProgram.Native real -> real;
      case MongodProgram.StandIn() -> throw new BlockedException(UpgradeReason.STAND_IN.with());
    };
  }
}
