package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The check for data that the entry point of the official image writes before a member joins. A
 * replica set takes only members without data of their own, so at most one of them would join.
 */
public final class InitDataCheck implements Check {
  private static final List<String> VARIABLES =
      List.of("MONGO_INITDB_ROOT_USERNAME", "MONGO_INITDB_ROOT_USERNAME_FILE");

  private static final String SCRIPTS = "/docker-entrypoint-initdb.d";

  InitDataCheck() {}

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return cause(set.member()).map(cause -> finding(set, cause)).stream();
  }

  /** The variable or the mount that makes the entry point write data. */
  public static Optional<String> cause(MongodSpec mongod) {
    return mongod.usesEntryPoint() ? cause(mongod.container()) : Optional.empty();
  }

  private static Optional<String> cause(Container mongod) {
    return VARIABLES.stream()
        .filter(mongod::hasVariable)
        .findFirst()
        .or(() -> mongod.mountPaths().filter(path -> path.startsWith(SCRIPTS)).findFirst());
  }

  private static Diagnostic finding(DeclaredSet set, String cause) {
    return CheckCode.INIT_DATA.error(
        set.item(),
        ("container %s: with %s the image's entry point writes data into each member before it"
                + " joins, and a replica set takes only empty ones")
            .formatted(set.mongod().name(), cause),
        "Remove it from mongod. The sidecar creates the first user from MONGODB_USERNAME and"
            + " MONGODB_PASSWORD; load other data after the set has formed");
  }
}
