package io.setkeeper.sandbox.api;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.store.ObjectStore;
import io.setkeeper.sandbox.store.StatusException;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.websocket.server.ServerWebSocketContainer;
import tools.jackson.databind.node.ObjectNode;

/**
 * Port forwarding to pods over WebSocket, as Kubernetes serves it: subprotocol {@code
 * v4.channel.k8s.io}, one port for each connection. SPDY, which kubectl uses, is not supported.
 */
record PortForwards(ObjectStore store, ServerWebSocketContainer sockets) {
  static final String PROTOCOL = "v4.channel.k8s.io";
  private static final long LARGEST_MESSAGE = 1024 * 1024;
  private static final int LAST_PORT = 65_535;

  /** The WebSocket support of a server that has not started yet. */
  static ServerWebSocketContainer sockets(Server server) {
    ServerWebSocketContainer sockets = ServerWebSocketContainer.ensure(server);
    sockets.setMaxBinaryMessageSize(LARGEST_MESSAGE);
    sockets.setIdleTimeout(Duration.ZERO);
    return sockets;
  }

  void serve(Exchange exchange, Target target) {
    ObjectNode pod = store.get(target.type(), target.namespace(), target.name());
    int port = port(exchange.query("ports"));
    if (!exchange.header("Sec-WebSocket-Protocol").contains(PROTOCOL)) {
      throw StatusException.badRequest(
          "the sandbox forwards ports over WebSocket only, subprotocol " + PROTOCOL);
    }
    String address = Json.text(pod, "status", "podIP");
    if (!Json.text(pod, "status", "phase").equals("Running") || address.isEmpty()) {
      throw StatusException.badRequest("unable to forward port because pod is not running");
    }
    exchange.upgrade(
        sockets,
        (_, response, _) -> {
          response.setAcceptedSubProtocol(PROTOCOL);
          return new PodSocket(new InetSocketAddress(address, port), port);
        });
  }

  private static int port(String text) {
    if (!text.matches("[1-9][0-9]{0,4}") || Integer.parseInt(text) > LAST_PORT) {
      throw StatusException.badRequest(
          "the sandbox forwards one port per request, not '" + text + "'");
    }
    return Integer.parseInt(text);
  }
}
