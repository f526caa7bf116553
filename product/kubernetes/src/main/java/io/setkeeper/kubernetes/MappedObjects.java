package io.setkeeper.kubernetes;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * A value that is mapped from an informer's objects, and mapped again only when they have changed.
 * Each call compares the objects, so the value is never older than the informer's cache. That is
 * cheap, because an unchanged object is the same tree as before.
 */
final class MappedObjects<T> {
  private final Supplier<List<ObjectNode>> objects;
  private final Function<List<ObjectNode>, T> mapping;
  private Optional<Mapped<T>> last = Optional.empty();

  private record Mapped<T>(List<ObjectNode> from, T value) {}

  MappedObjects(Supplier<List<ObjectNode>> objects, Function<List<ObjectNode>, T> mapping) {
    this.objects = objects;
    this.mapping = mapping;
  }

  synchronized T get() {
    List<ObjectNode> now = objects.get();
    T value =
        last.isPresent() && last.get().from().equals(now) ? last.get().value() : mapping.apply(now);
    last = Optional.of(new Mapped<>(now, value));
    return value;
  }

  /** Drops the value, because something else that the mapping reads may have changed. */
  synchronized void invalidate() {
    last = Optional.empty();
  }
}
