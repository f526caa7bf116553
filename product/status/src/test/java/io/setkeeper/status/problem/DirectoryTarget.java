package io.setkeeper.status.problem;

import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.RuntimeTarget;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A place that commands name by a directory, as they name a sandbox. */
public record DirectoryTarget(boolean isLocal) implements RuntimeTarget {
  public DirectoryTarget() {
    this(true);
  }

  @Override
  public CommandException refusal(ApiException e, String permissions) {
    return new CommandException("Refused: " + e.code(), permissions);
  }

  @Override
  public String options(String namespace) {
    return " --state /srv/box";
  }

  @Override
  public Environment environment() {
    return Environment.ofProcess();
  }

  @Override
  public String kubectlOptions() {
    return " --kubeconfig /srv/box/kubeconfig";
  }

  @Override
  public MongodAccess access(MongoSet set, Supplier<MongodAccess> given) {
    return MongodAccess.OPEN;
  }

  @Override
  public Optional<String> domain() {
    return Optional.of("cluster.local");
  }

  @Override
  public long rssMiB(long pid) {
    return -1;
  }

  @Override
  public Optional<String> connection(MongoSet set, List<String> pods) {
    return Optional.empty();
  }
}
