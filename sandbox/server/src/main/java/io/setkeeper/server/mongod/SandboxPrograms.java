package io.setkeeper.server.mongod;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.operations.upgrade.UpgradeCommand;
import io.setkeeper.operations.upgrade.UpgradeTarget;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.Refusal;
import io.setkeeper.server.Releases;
import io.setkeeper.server.StateFolder;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The mongods of a sandbox that is upgraded. A sandbox pulls no images: it runs a program of this
 * machine for each release.
 *
 * @param chosen the value of {@code --mongod} for the target; empty to download it
 * @param out receives lines for the user
 */
public record SandboxPrograms(StateFolder state, Optional<String> chosen, Consumer<String> out) {
  /** Provides the program of a release, beside the one that runs now. */
  public void provide(MongoVersion release, UpgradeTarget target) {
    Releases releases = Releases.of(state);
    releases.add(real(resolve(MongodMemory.word(state, Optional.empty()))));
    releases.add(program(release, target));
  }

  private MongodProgram.Native program(MongoVersion release, UpgradeTarget target) {
    boolean isLast = release.equals(target.release());
    MongodProgram.Native program =
        real(resolve(isLast ? chosen.orElse(target.tag()) : release.toString()));
    if (!MongoVersion.parse(program.version()).equals(Optional.of(release))) {
      throw new Refusal(
          "%s is MongoDB %s, not %s".formatted(program, program.version(), release),
          "Name a mongod of this release: --mongod PATH");
    }
    return program;
  }

  private MongodProgram resolve(String word) {
    return new MongodChoice(word).resolve(Environment.ofProcess(), out);
  }

  private static MongodProgram.Native real(MongodProgram program) {
    return switch (program) {
      case MongodProgram.Native real -> real;
      case MongodProgram.StandIn() -> throw UpgradeCommand.standIn();
    };
  }
}
