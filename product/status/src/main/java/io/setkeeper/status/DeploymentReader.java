package io.setkeeper.status;

import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import java.time.InstantSource;
import java.util.function.Function;

/** The reader of a deployment's status. It keeps its connections. Used by one thread. */
public sealed interface DeploymentReader extends AutoCloseable
    permits StatusReader, ClusterStatusReader {
  /** Opens a reader with the credentials and TLS settings of this process's environment. */
  static DeploymentReader open(MongoDeployment deployment) {
    return open(deployment, set -> deployment.open(set).access());
  }

  /** Opens a reader with the given settings for each replica set. */
  static DeploymentReader open(
      MongoDeployment deployment, Function<MongoSet, MongodAccess> access) {
    return deployment.select(
        set -> StatusReader.open(deployment.open(set), access.apply(set)),
        cluster ->
            new ClusterStatusReader(
                deployment.kube(), deployment.runtime(), cluster, access, InstantSource.system()));
  }

  /** Reads the present state. This takes seconds if a server does not answer. */
  DeploymentStatus read();

  /**
   * Reads the state for a person: it also reads the vital signs, and checks TLS, the credentials,
   * and what the pods need to restart. Operations use {@link #read}, because they change these step
   * by step.
   */
  DeploymentStatus diagnose();

  @Override
  void close();
}
