package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.desired.ClientAccess;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.network.AddressFamilies;
import io.setkeeper.manifests.network.Ipv6Options;
import java.util.stream.Stream;

/** The check that mongod listens on the IPv6 addresses to which its Services lead. */
final class Ipv6Check implements Check {

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return new Ipv6Options(set.member())
        .remedy().stream()
            .map(remedy -> remedy + " (docs/deploy/networking.md#ipv6)")
            .flatMap(remedy ->
                ClientAccess.services(set, scope.objects())
                    .filter(service -> new AddressFamilies(service.tree()).includeIpv6())
                    .map(service -> finding(set, service, remedy)));
  }

  private static Diagnostic finding(DeclaredSet set, Item service, String remedy) {
    AddressFamilies families = new AddressFamilies(service.tree());
    String fault = "mongod listens only with IPv4, and %s has ".formatted(service);
    if (families.mayBeDual()) {
      return CheckCode.IPV6.warning(
          set.item(),
          fault
              + "IPv6 addresses, too. mongod refuses the clients that use them, and the kubelet's"
              + " probe if the pod's first address is IPv6",
          remedy);
    }
    String who =
        service.name().equals(set.service())
            ? "no member reaches another"
            : "no client reaches mongod through it";
    return CheckCode.IPV6.error(set.item(), fault + "only IPv6 addresses, so " + who, remedy);
  }
}
