package io.setkeeper.server.mongod;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.sandbox.image.MongodImage;
import java.nio.file.Path;

/** The check that a sandbox can run routers: with the mongos that is beside its mongod. */
public final class Mongos {
  private Mongos() {}

  /**
   * Checks that a mongod comes with a mongos of its release.
   *
   * @throws CommandException if it does not
   */
  public static void require(MongodProgram program) {
    require(program, Environment.ofProcess());
  }

  public static void require(MongodProgram program, Environment environment) {
    if (!(program instanceof MongodProgram.Native mongod)) {
      throw new CommandException(
          "A sharded cluster needs a real mongod: the stand-in has no mongos",
          "Specify one for a new sandbox: --mongod 8.0, or --mongod PATH");
    }
    MongoVersion release = MongoVersion.parse(mongod.version()).orElseThrow();
    if (!release.isSince(5, 0)) {
      throw new CommandException(
          "A sharded cluster needs MongoDB 5.0 or later, and this mongod is " + mongod.version(),
          "Specify another one: --mongod 8.0");
    }
    Path mongos =
        MongodImage.mongosBeside(mongod.binary())
            .orElseThrow(() ->
                new CommandException(
                    "A sharded cluster needs mongos, and there is none beside " + mongod.binary(),
                    remedy(mongod, release, environment)));
    String version = MongodBinary.ask(mongos);
    if (!version.contains("mongos version v" + release + ".")) {
      throw new CommandException(
          "%s is not the mongos of MongoDB %s: %s"
              .formatted(mongos, release, version.lines().findFirst().orElse("no output")),
          remedy(mongod, release, environment));
    }
  }

  private static String remedy(
      MongodProgram.Native mongod, MongoVersion release, Environment environment) {
    return mongod.binary().startsWith(MongodCache.of(environment).directory())
        ? "Delete the directory %s, and the next start downloads both programs"
            .formatted(mongod.binary().getParent())
        : "Install mongos %s into that directory, or let Setkeeper download both: --mongod %s"
            .formatted(release, release);
  }
}
