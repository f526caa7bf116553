package io.setkeeper.remote.connect;

import io.setkeeper.proxy.MemberAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The text output of {@code connect}, with one line for each change. Pure. */
final class ConnectText {
  private ConnectText() {}

  /** The lines for the changes between two views; none if no change is worth a line. */
  static List<String> between(ProxiesSnapshot before, ProxiesSnapshot now) {
    List<String> lines = new ArrayList<>();
    trouble(before, now).ifPresent(lines::add);
    proxies(before, now, lines);
    strangers(before, now, lines);
    pods(before, now, lines);
    primary(before, now).ifPresent(lines::add);
    return List.copyOf(lines);
  }

  private static Optional<String> trouble(ProxiesSnapshot before, ProxiesSnapshot now) {
    if (before.trouble().equals(now.trouble())) {
      return Optional.empty();
    }
    return Optional.of(
        now.trouble()
            .map(why -> "The API server does not answer, and is retried: " + why)
            .orElse("The API server answers again"));
  }

  private static void proxies(ProxiesSnapshot before, ProxiesSnapshot now, List<String> lines) {
    now.proxies()
        .forEach((member, port) -> {
          if (!before.proxies().containsKey(member)) {
            lines.add("127.0.0.1:%d leads to %s".formatted(port, member));
          }
        });
    before
        .proxies()
        .forEach((member, port) -> {
          if (!now.proxies().containsKey(member)) {
            lines.add("%s is no longer a member: 127.0.0.1:%d is closed".formatted(member, port));
          }
        });
  }

  private static void strangers(ProxiesSnapshot before, ProxiesSnapshot now, List<String> lines) {
    List<MemberAddress> known = before.membership().map(Membership::strangers).orElseGet(List::of);
    now.membership().stream()
        .flatMap(membership -> membership.strangers().stream())
        .filter(member -> !known.contains(member))
        .forEach(member ->
            lines.add(
                "%s is a member, but not a pod of this StatefulSet: it gets no proxy, and clients"
                        .formatted(member)
                    + " use its own address"));
  }

  private static void pods(ProxiesSnapshot before, ProxiesSnapshot now, List<String> lines) {
    now.unavailable()
        .forEach((pod, why) -> {
          if (!before.unavailable().containsKey(pod)) {
            lines.add("%s is unavailable: %s".formatted(pod, why));
          }
        });
    before
        .unavailable()
        .keySet()
        .forEach(pod -> {
          boolean isMember = now.membership().map(m -> m.member(pod).isPresent()).orElse(true);
          if (!now.unavailable().containsKey(pod) && isMember) {
            lines.add("%s is back".formatted(pod));
          }
        });
  }

  private static Optional<String> primary(ProxiesSnapshot before, ProxiesSnapshot now) {
    Optional<String> was = before.membership().map(ConnectText::primary);
    return now.membership()
        .filter(it -> !it.areRouters())
        .map(ConnectText::primary)
        .filter(is -> !was.equals(Optional.of(is)));
  }

  private static String primary(Membership membership) {
    return membership
        .primary()
        .map(member -> "The primary is " + membership.name(member))
        .orElse("There is no primary");
  }
}
