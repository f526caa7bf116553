package io.setkeeper.manifests.network;

import io.setkeeper.manifests.json.Fields;
import tools.jackson.databind.JsonNode;

/** A port of a pod, with its protocol: TCP, UDP or SCTP. */
public record Port(int number, String protocol) {
  static final String TCP = "TCP";

  /** The port in an entry of a container's {@code ports}. Its number is 0 if that has none. */
  public static Port of(JsonNode entry) {
    return new Port(Fields.number(entry, 0, "containerPort"), protocolOf(entry));
  }

  /** The protocol in an entry of the {@code ports} of a container or a NetworkPolicy. */
  static String protocolOf(JsonNode entry) {
    return Fields.optional(entry, "protocol").orElse(TCP);
  }

  /** Whether it has the default protocol. */
  public boolean isTcp() {
    return protocol.equals(TCP);
  }

  @Override
  public String toString() {
    return isTcp() ? Integer.toString(number) : number + "/" + protocol;
  }
}
