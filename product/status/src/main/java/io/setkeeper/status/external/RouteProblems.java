package io.setkeeper.status.external;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.mongodb.RouteProbe;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.status.problem.StatusCode;
import java.util.List;
import java.util.Optional;

/** The reasons why an external address does not lead to its member. Pure. */
public final class RouteProblems {
  private RouteProblems() {}

  /**
   * The fault that a probe shows; empty if the member has answered with this address as its own.
   *
   * @param all the addresses of all members
   * @param kubectlOptions the options that choose the cluster
   */
  public static Optional<Diagnostic> of(
      MongoSet set,
      OutsideAddress own,
      RouteProbe.Result result,
      List<OutsideAddress> all,
      String kubectlOptions) {
    String services = "kubectl get services -o wide -n " + set.namespace() + kubectlOptions;
    String detail = result.detail();
    return switch (result.stage()) {
      case NO_NAME ->
          Optional.of(
              StatusCode.ROUTE_UNREACHABLE.error(
                  "the name does not resolve on this machine",
                  "Create a DNS record for each name, with the address of its load balancer, of the"
                      + " gateway or of the nodes: "
                      + services));
      case REFUSED ->
          Optional.of(
              StatusCode.ROUTE_UNREACHABLE.error(
                  "the connection is refused",
                  "Check that the pod runs and has a Service with this port, and that the name has the"
                      + " right IP address: "
                      + services));
      case UNREACHABLE ->
          Optional.of(
              StatusCode.ROUTE_UNREACHABLE.error(
                  "the connection gets no answer (%s)".formatted(detail),
                  "Allow traffic from this machine in the firewalls, the Service's"
                      + " loadBalancerSourceRanges and the NetworkPolicy"));
      case NO_TLS ->
          Optional.of(
              StatusCode.ROUTE_TLS_FAILED.error(
                  "the port is open, but the TLS handshake fails (%s)".formatted(detail),
                  "Check that the pod runs with TLS, that it has a Service, and that a gateway passes"
                      + " TLS through to it: "
                      + services));
      case WRONG_NAME ->
          Optional.of(
              StatusCode.ROUTE_TLS_FAILED.error(
                  "the certificate lacks this name; it has " + (detail.isEmpty() ? "none" : detail),
                  "If it is the members' certificate, run setkeeper rotate certificates. If it is a"
                      + " gateway's, enable TLS passthrough on the gateway"));
      case UNTRUSTED ->
          Optional.of(
              StatusCode.ROUTE_TLS_FAILED.error(
                  "the certificate is not trusted (%s)".formatted(detail),
                  "Set MONGO_TLS=true, and MONGO_TLS_CA to the file of the members' CA. If the"
                      + " certificate has expired, run setkeeper rotate certificates"));
      case NO_HELLO ->
          Optional.of(
              StatusCode.ROUTE_UNREACHABLE.error(
                  "TLS works, but no mongod answers (%s)".formatted(detail),
                  "If mongod requires a client certificate, set MONGO_TLS_CERT. Otherwise check that"
                      + " the route leads to port "
                      + set.port()));
      case ANSWERED ->
          own.isRouter()
              ? misrouted("a mongod instead of a router", services)
              : answered(set, own, result, all, services);
      case ROUTER -> own.isRouter() ? Optional.empty() : misrouted("a router", services);
    };
  }

  /** A mongod that does not know the name in the handshake answers with its inside address. */
  private static Optional<Diagnostic> answered(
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
      return Optional.of(
          StatusCode.ROUTE_WRONG.error(
              "the mongod at this address is not a member",
              "Wait until its pod has joined the set: setkeeper status"));
    }
    if (me.equals(own.member()) || me.equals(set.host(own.member()))) {
      return Optional.of(
          StatusCode.ROUTE_WRONG.error(
              "the member reports its internal address, so drivers can't discover the replica set",
              "If setkeeper status shows no warning, enable TLS passthrough on the gateway: mongod"
                  + " needs the name in the client's handshake (SNI)"));
    }
    String other =
        all.stream()
            .filter(it -> me.equals(it.address().toString()) || me.equals(set.host(it.member())))
            .map(OutsideAddress::member)
            .findFirst()
            .orElse("%s of the set %s".formatted(me, result.setName()));
    return misrouted(other, services);
  }

  private static Optional<Diagnostic> misrouted(String other, String services) {
    return Optional.of(
        StatusCode.ROUTE_WRONG.error(
            "it leads to " + other,
            "Route each address to exactly one pod. Compare the DNS records with the Services'"
                + " addresses and selectors: "
                + services));
  }
}
