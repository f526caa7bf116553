package io.setkeeper.maintenance;

import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.mongodb.tls.CipherSuites;
import io.setkeeper.operations.maintain.MaintenanceRun;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.DeploymentSelector;
import io.setkeeper.remote.cluster.KubeContext;
import io.setkeeper.remote.cluster.KubeSession;
import java.util.Optional;

/** {@code setkeeper maintain} in a pod, with the pod's ServiceAccount and namespace. */
public final class Main {
  private Main() {}

  /**
   * Maintains the replica set or sharded cluster that the argument names. The exit codes are the
   * CLI's.
   */
  public static void main(String[] args) throws InterruptedException {
    CipherSuites.preferChaCha20();
    // The clients' threads would keep the JVM running after a bug.
    Thread.currentThread()
        .setUncaughtExceptionHandler((_, bug) -> {
          bug.printStackTrace();
          Runtime.getRuntime().exit(2);
        });
    try {
      if (args.length != 1) {
        throw new CommandException(
            "One argument is required", "Specify the StatefulSet or the sharded cluster");
      }
      maintain(DeploymentSelector.Name.parse(Optional.of(args[0]), Optional.empty()));
      System.exit(0);
    } catch (CommandException e) {
      System.err.println("setkeeper: " + e.getMessage());
      System.exit(e.isAboutHealth() ? 1 : 2);
    }
  }

  private static void maintain(DeploymentSelector.Name name) throws InterruptedException {
    KubeContext context = KubeContext.ofPod(Environment.ofProcess());
    try (KubeSession session = KubeSession.open(context, context.namespace())) {
      session.rideOutOutages(System.err::println);
      // A new pod may have to wait for its network.
      session.kube().outage().assumeReachable();
      try {
        new MaintenanceLoop(MaintenanceLoop.DEFAULT_TIMEOUT, false, System.out::println)
            .run(DeploymentSelector.read(session).deployment(name));
      } catch (ApiException e) {
        throw session.runtime().refusal(e, MaintenanceRun.PERMISSIONS);
      }
    }
  }
}
