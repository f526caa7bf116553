package io.setkeeper.remote.connect;

import java.io.PrintWriter;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The reporter of changes to the proxies, as text for people and as JSON for programs. */
public final class ConnectReporter {
  private final PrintWriter text;
  private final Optional<PrintWriter> json;
  private final boolean stays;
  private boolean ready;
  private ProxiesSnapshot now = ProxiesSnapshot.BLANK;
  private Optional<JsonNode> last = Optional.empty();

  /**
   * Creates a reporter. It prints nothing yet.
   *
   * @param text the writer for text
   * @param json the writer for JSON: one object per line
   * @param stays whether {@code connect} runs until Ctrl-C
   */
  public ConnectReporter(PrintWriter text, Optional<PrintWriter> json, boolean stays) {
    this.text = text;
    this.json = json;
    this.stays = stays;
  }

  void report(ProxiesSnapshot view) {
    ConnectText.between(now, view).forEach(text::println);
    text.flush();
    now = view;
    if (ready) {
      printJson();
    }
  }

  /** Reports that the proxies are open. */
  public void ready() {
    ready = true;
    if (json.isEmpty() && stays) {
      now.uri().ifPresent(text::println);
      text.println("Ctrl-C closes the proxies.");
      text.flush();
    }
    printJson();
  }

  private void printJson() {
    json.filter(_ -> now.uri().isPresent())
        .ifPresent(out -> {
          Optional<JsonNode> line = Optional.of(toJson(now));
          if (!line.equals(last)) {
            out.println(line.get());
            out.flush();
            last = line;
          }
        });
  }

  /** The fields are a contract with scripts. Unknown values are null. */
  private static ObjectNode toJson(ProxiesSnapshot view) {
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
        .forEach((member, pod) -> {
          ObjectNode each = members.addObject().put("host", member.toString());
          each.put("pod", pod.orElse(null));
          each.put("port", view.proxies().get(member));
          each.put("away", pod.map(view.unavailable()::containsKey).orElse(false));
        });
    return json;
  }
}
