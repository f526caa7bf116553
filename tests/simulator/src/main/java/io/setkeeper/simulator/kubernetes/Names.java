package io.setkeeper.simulator.kubernetes;

import io.setkeeper.core.state.HostPort;

/** The names of the simulated set's objects. */
public final class Names {
  /** The name of the StatefulSet and of the replica set. */
  public static final String SET = "mongo";

  private static final String NAMESPACE = "default";

  private Names() {}

  public static String pod(int ordinal) {
    return SET + "-" + ordinal;
  }

  public static String pvc(int ordinal) {
    return "data-" + pod(ordinal);
  }

  /** The permanent host name of an ordinal's member. */
  public static HostPort host(int ordinal) {
    return host(NAMESPACE, ordinal);
  }

  public static HostPort host(String namespace, int ordinal) {
    return new HostPort(
        pod(ordinal) + ".mongo." + namespace + ".svc.cluster.local", HostPort.DEFAULT_PORT);
  }

  /** The place of a pod in the network. In the default namespace, it is the pod's name. */
  public static String place(String namespace, int ordinal) {
    return namespace.equals(NAMESPACE) ? pod(ordinal) : namespace + "." + pod(ordinal);
  }

  /** The name of the pod at a place. */
  public static String podAt(String place) {
    return place.substring(place.indexOf('.') + 1);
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
