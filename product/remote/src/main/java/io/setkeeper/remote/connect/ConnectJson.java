package io.setkeeper.remote.connect;

import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON output of {@code connect}. Its fields are a contract with scripts. Unknown values are
 * null.
 */
final class ConnectJson {
  private ConnectJson() {}

  /** The object for a view whose members are known. */
  static ObjectNode of(ProxiesSnapshot view) {
    Membership membership = view.membership().orElseThrow();
    ObjectNode json = JsonMapper.shared().createObjectNode();
    json.put("set", membership.areRouters() ? null : membership.set());
    if (membership.areRouters()) {
      json.put("cluster", membership.set());
    }
    json.put("uri", view.uri().orElse(""));
    json.put("primary", membership.primary().map(membership::name).orElse(null));
    var members = json.putArray("members");
    membership
        .pods()
        .forEach(
            (member, pod) -> {
              ObjectNode each = members.addObject().put("host", member.toString());
              each.put("pod", pod.orElse(null));
              each.put("port", view.proxies().get(member));
              each.put("away", pod.map(view.away()::containsKey).orElse(false));
            });
    return json;
  }
}
