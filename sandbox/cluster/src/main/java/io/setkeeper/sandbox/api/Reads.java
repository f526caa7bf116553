package io.setkeeper.sandbox.api;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.store.Listing;
import io.setkeeper.sandbox.store.ObjectStore;
import io.setkeeper.sandbox.store.Selector;
import java.io.IOException;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The requests that read objects: get, list and watch. */
record Reads(ObjectStore store, Tables tables) {

  void get(Exchange exchange, Target target) throws IOException {
    ObjectNode object =
        Codec.encode(target.served(), store.get(target.type(), target.namespace(), target.name()));
    if (Tables.isWanted(exchange)) {
      String include = exchange.query("includeObject");
      exchange.send(
          tables.table(target.type(), List.of(object), Json.version(object), true, include));
    } else {
      exchange.send(object);
    }
  }

  /** Lists all objects in one page. The API allows a server to ignore {@code limit}. */
  void list(Exchange exchange, Target target) throws IOException {
    Listing listing = store.list(target.type(), target.namespace(), Selectors.of(exchange, target));
    List<ObjectNode> items =
        listing.items().stream().map(item -> Codec.encode(target.served(), item)).toList();
    if (Tables.isWanted(exchange)) {
      String include = exchange.query("includeObject");
      exchange.send(tables.table(target.type(), items, listing.version(), true, include));
    } else {
      exchange.send(Codec.list(target, listing.version(), items));
    }
  }

  void watch(Exchange exchange, Target target) throws IOException {
    Selector selector = Selectors.of(exchange, target);
    if (exchange.header("Upgrade").equalsIgnoreCase("websocket")) {
      // A plain HTTP answer without a watch makes clients retry without an upgrade.
      exchange.send(Json.object());
      return;
    }
    new WatchStream(store, tables, exchange, target).run(selector);
  }
}
