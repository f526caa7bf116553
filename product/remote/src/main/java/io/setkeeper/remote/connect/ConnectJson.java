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
    json.put("set", membership.set());
    json.put("uri", view.uri().orElse(""));
    membership
        .primary()
        .map(membership::name)
        .ifPresentOrElse(pod -> json.put("primary", pod), () -> json.putNull("primary"));
    var members = json.putArray("members");
    membership
        .pods()
        .forEach(
            (member, pod) -> {
              ObjectNode each = members.addObject().put("host", member.toString());
              pod.ifPresentOrElse(name -> each.put("pod", name), () -> each.putNull("pod"));
              Integer port = view.proxies().get(member);
              if (port == null) {
                each.putNull("port");
              } else {
                each.put("port", port);
              }
              each.put("away", pod.map(view.away()::containsKey).orElse(false));
            });
    return json;
  }
}
