package io.setkeeper.status.external;

import io.setkeeper.mongodb.RouteProbe;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.List;
import java.util.Optional;

/** Why an outside address does not lead to its member, and what helps. */
public record RouteFault(String cause, String remedy) {

  /**
   * The fault that a probe shows; empty if the member has answered with this address as its own.
   *
   * @param all the addresses of all members
   * @param kubectlOptions the options that choose the cluster
   */
  public static Optional<RouteFault> of(
      MongoSet set,
      OutsideAddress own,
      RouteProbe.Result result,
      List<OutsideAddress> all,
      String kubectlOptions) {
    String services = "kubectl get services -o wide -n " + set.namespace() + kubectlOptions;
    String detail = result.detail();
    return switch (result.stage()) {
      case NO_NAME ->
          fault(
              "the name does not resolve on this machine",
              "Create a DNS record for each name, with the address of its load balancer, of the"
                  + " gateway or of the nodes: "
                  + services);
      case REFUSED ->
          fault(
              "the connection is refused",
              "Check that the pod runs and has a Service with this port, and that the name has the"
                  + " right IP address: "
                  + services);
      case UNREACHABLE ->
          fault(
              "the connection gets no answer (%s)".formatted(detail),
              "Allow traffic from this machine in the firewalls, the Service's"
                  + " loadBalancerSourceRanges and the NetworkPolicy");
      case NO_TLS ->
          fault(
              "the port is open, but the TLS handshake fails (%s)".formatted(detail),
              "Check that the pod runs with TLS, that it has a Service, and that a gateway passes"
                  + " TLS through to it: "
                  + services);
      case WRONG_NAME ->
          fault(
              "the certificate lacks this name; it has " + (detail.isEmpty() ? "none" : detail),
              "If it is the members' certificate, run setkeeper rotate certificates. If it is a"
                  + " gateway's, enable TLS passthrough on the gateway");
      case UNTRUSTED ->
          fault(
              "the certificate is not trusted (%s)".formatted(detail),
              "Set MONGO_TLS=true, and MONGO_TLS_CA to the file of the members' CA. If the"
                  + " certificate has expired, run setkeeper rotate certificates");
      case NO_HELLO ->
          fault(
              "TLS works, but no mongod answers (%s)".formatted(detail),
              "If mongod requires a client certificate, set MONGO_TLS_CERT. Otherwise check that"
                  + " the route leads to port "
                  + set.port());
      case ANSWERED ->
          own.isRouter()
              ? misrouted("a mongod instead of a router", services)
              : answered(set, own, result, all, services);
      case ROUTER -> own.isRouter() ? Optional.empty() : misrouted("a router", services);
    };
  }

  /** A mongod that does not know the name in the handshake answers with its inside address. */
  private static Optional<RouteFault> answered(
      MongoSet set,
      OutsideAddress own,
      RouteProbe.Result result,
      List<OutsideAddress> all,
      String services) {
    String me = result.detail();
    if (me.equals(own.address().toString())) {
      return Optional.empty();
    }
    if (me.isEmpty()) {
      return fault(
          "the mongod at this address is not a member",
          "Wait until its pod has joined the set: setkeeper status");
    }
    if (me.equals(own.member()) || me.equals(set.host(own.member()))) {
      return fault(
          "the member reports its internal address, so drivers can't discover the replica set",
          "If setkeeper status shows no warning, enable TLS passthrough on the gateway: mongod"
              + " needs the name in the client's handshake (SNI)");
    }
    String other =
        all.stream()
            .filter(it -> me.equals(it.address().toString()) || me.equals(set.host(it.member())))
            .map(OutsideAddress::member)
            .findFirst()
            .orElse("%s of the set %s".formatted(me, result.setName()));
    return misrouted(other, services);
  }

  private static Optional<RouteFault> misrouted(String other, String services) {
    return fault(
        "it leads to " + other,
        "Route each address to exactly one pod. Compare the DNS records with the Services'"
            + " addresses and selectors: "
            + services);
  }

  private static Optional<RouteFault> fault(String cause, String remedy) {
    return Optional.of(new RouteFault(cause, remedy));
  }
}
