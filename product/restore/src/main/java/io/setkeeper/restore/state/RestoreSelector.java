package io.setkeeper.restore.state;

import io.setkeeper.remote.cluster.Kube;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The unfinished restores that a command can mean.
 *
 * @param namespace that of the original or of the restored set; empty for any
 * @param name the StatefulSet or sharded cluster; empty for any
 * @param into the namespace of the restored set; empty for any
 */
public record RestoreSelector(
    Optional<String> namespace, Optional<String> name, Optional<String> into) {

  /** Searches all namespaces too, because the original's may be lost. */
  public List<RestoreState> find(Kube kube) {
    RestoreStore store = new RestoreStore(kube);
    return Stream.concat(
            Stream.concat(namespace.stream(), into.stream()).flatMap(it -> store.in(it).stream()),
            store.everywhere().stream())
        .distinct()
        .filter(this::matches)
        .toList();
  }

  private boolean matches(RestoreState state) {
    return namespace.map(List.of(state.sourceNamespace(), state.namespace())::contains).orElse(true)
        && name.map(state.sourceName()::equals).orElse(true)
        && into.map(state.namespace()::equals).orElse(true);
  }
}
