package io.setkeeper.status.backup.log;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.MongoshCommand;
import io.setkeeper.repository.log.OplogEvent;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** The script for mongosh that creates a dropped index again. Pure. */
final class IndexScript {
  private IndexScript() {}

  static String of(OplogEvent drop) {
    ObjectNode index = Json.object();
    Json.parse(drop.detail()).forEachEntry(index::set);
    index.remove(List.of("ns", "v"));
    // Otherwise the index would inherit the collection's collation.
    index.putIfAbsent("collation", Json.object().put("locale", "simple"));
    String script =
        "db.getSiblingDB(%s).runCommand({createIndexes: %s, indexes: [%s]})"
            .formatted(
                StringNode.valueOf(drop.database()),
                StringNode.valueOf(drop.collection()),
                MongoshCommand.literal(index));
    return MongoshCommand.escaped(script);
  }
}
