package io.setkeeper.simulator.kubernetes;

import io.setkeeper.core.state.HostPort;

/** The names of the simulated set's objects. */
public final class Names {
  /** The name of the StatefulSet and of the replica set. */
  public static final String SET = "mongo";

  private static final String DOMAIN = ".mongo.default.svc.cluster.local";

  private Names() {}

  public static String pod(int ordinal) {
    return SET + "-" + ordinal;
  }

  public static String pvc(int ordinal) {
    return "data-" + pod(ordinal);
  }

  /** The permanent host name of an ordinal's member. */
  public static HostPort host(int ordinal) {
    return new HostPort(pod(ordinal) + DOMAIN, HostPort.DEFAULT_PORT);
  }

  /** The host of a member that is named by its pod's IP. */
  public static HostPort at(String ip) {
    return new HostPort(ip, HostPort.DEFAULT_PORT);
  }

  /** Returns the ordinal in a pod's name. */
  public static int ordinal(String pod) {
    return Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
  }
}
