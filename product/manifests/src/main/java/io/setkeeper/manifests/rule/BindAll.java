package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.desired.ClientAccess;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.network.AddressFamilies;
import io.setkeeper.manifests.network.Ipv6Options;
import io.setkeeper.manifests.option.OptionEditor;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.Origin;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule that makes mongod listen on all addresses. By default it listens only on loopback, and
 * only with IPv4. It gets IPv6 if the user asks for that, or if that is the first family of one of
 * its Services.
 */
final class BindAll implements Rule.OfSet {
  private static final String FLAG = "--bind_ip_all";
  private static final String UNREACHABLE = "no member would reach another";
  private static final String BY_DEFAULT =
      "from MongoDB 3.6 on it listens only on loopback by default, and " + UNREACHABLE;
  private static final String ONLY_IPV4 = "it would not listen on its pod's IPv6 address";

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    if (!set.member().listensForOthers()) {
      return bindAll(set, bundle, UNREACHABLE, BY_DEFAULT).stream();
    }
    // Options that the files don't show may have the switch, and mongod refuses it twice.
    boolean wantsIpv6 =
        options.network().ipv6()
            || (set.member().gaps().isEmpty()
                && (options.network().ipv6Cluster()
                    || ClientAccess.services(set, bundle)
                        .anyMatch(service -> new AddressFamilies(service.tree()).beginWithIpv6())));
    return wantsIpv6 ? ipv6(set, bundle).stream() : Stream.empty();
  }

  private static Optional<Step> ipv6(DeclaredSet set, Bundle bundle) {
    Ipv6Options ipv6 = new Ipv6Options(set.member());
    if (ipv6.bindsOnlyIpv4()) {
      return bindAll(set, bundle, ONLY_IPV4, ONLY_IPV4);
    }
    return ipv6.isOn() ? Optional.empty() : add(set, bundle, Ipv6Options.FLAG, ONLY_IPV4);
  }

  private static Optional<Step> bindAll(
      DeclaredSet set, Bundle bundle, String whyRemoved, String whyAdded) {
    // mongod refuses both on its command line, but there --bind_ip_all wins over a config file.
    Optional<MongodOption> some =
        set.member()
            .option("--bind_ip")
            .filter(option -> !(option.origin() instanceof Origin.ConfigFile));
    return some.map(option -> remove(set, bundle, option, whyRemoved))
        .orElseGet(() -> add(set, bundle, FLAG, whyAdded));
  }

  private static Optional<Step> remove(
      DeclaredSet set, Bundle bundle, MongodOption option, String why) {
    return new OptionEditor(set.template(), set.member())
        .remove(option)
        .map(edit -> edit.step(set, bundle, "mongod without --bind_ip " + option.value(), why));
  }

  private static Optional<Step> add(DeclaredSet set, Bundle bundle, String flag, String why) {
    return new OptionEditor(set.template(), set.member())
        .add(flag)
        .map(edit -> edit.step(set, bundle, "mongod with " + flag, why));
  }
}
