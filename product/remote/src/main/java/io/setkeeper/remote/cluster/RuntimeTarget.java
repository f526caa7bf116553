package io.setkeeper.remote.cluster;

import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The place where a replica set runs: a {@link KubernetesTarget}, or a sandbox. Its {@code
 * toString} names it for a person.
 */
public interface RuntimeTarget {
  /**
   * The refusal for the user after an error of the API server.
   *
   * @param permissions the permissions that the command needs
   */
  CommandException refusal(ApiException e, String permissions);

  /** The options that name this place and a namespace for setkeeper, with a space before each. */
  String options(String namespace);

  /** The options that name this place for kubectl, with a space before each. */
  String kubectlOptions();

  /**
   * The credentials and TLS settings for the mongods of a set.
   *
   * @param given the user's settings; they are read only if they are needed
   */
  MongodAccess access(MongoSet set, Supplier<MongodAccess> given);

  /** The set's own credentials and TLS settings, with files that outlast its pods. */
  default MongodAccess ownAccess(MongoSet set) {
    return access(set, () -> MongodAccess.OPEN);
  }

  /** The variables of the user who works on this place. */
  Environment environment();

  /** Whether the pods are processes of this machine, which it reaches at their own addresses. */
  boolean isLocal();

  /** The domain of the pods' names; empty if it can't be read from outside. */
  Optional<String> domain();

  /** The resident memory of a mongod's process in MiB; -1 if it is not known. */
  long rssMiB(long pid);

  /** The connection string for this machine; empty if these pods have no permanent proxies. */
  Optional<String> connection(MongoSet set, List<String> pods);

  /** The same for the routers of a sharded cluster. */
  default Optional<String> connection(ShardedCluster cluster) {
    return Optional.empty();
  }
}
