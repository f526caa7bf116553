package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.DeclaredSet;
import java.util.stream.Stream;

/** The check that WiredTiger's cache fits into mongod's memory limit. */
final class CacheCheck implements Check {
  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    String limit = Json.text(set.mongod().tree(), "resources", "limits", "memory");
    return set.member().cacheAbove(limit).stream()
        .map(it ->
            CheckCode.CACHE_SIZE.error(
                set.item(),
                "a cache of %s GB does not fit into the memory limit of %s, so mongod is killed when it fills"
                    .formatted(it, limit),
                "Remove --wiredTigerCacheSizeGB, so that mongod takes about half of the limit, or raise the limit"));
  }
}
