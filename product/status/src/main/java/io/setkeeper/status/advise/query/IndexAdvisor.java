package io.setkeeper.status.advise.query;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.advise.query.ExistingIndex.KeyField;
import io.setkeeper.status.advise.query.ShapeAdvisor.Wanted;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Suggests as few indexes as serve the slow shapes. Pure. The package describes the rules. */
public final class IndexAdvisor {
  /**
   * Both lists have the most expensive first. A shape is in neither if it examines few documents,
   * or if its collection is unknown.
   */
  public record Result(List<IndexSuggestion> suggestions, List<NoIndex> withoutIndex) {}

  private IndexAdvisor() {}

  /** The collections whose facts {@link #advise} needs, the most expensive first. */
  public static Set<String> namespaces(List<SlowShape> shapes) {
    Set<String> namespaces = new LinkedHashSet<>();
    for (SlowShape shape : shapes) {
      QueryShape query = shape.query();
      namespaces.add(query.namespace());
      CollectionScan.joins(query.namespace(), query.pipeline())
          .forEach(it -> namespaces.add(it.namespace()));
    }
    namespaces.removeIf(it -> it.indexOf('.') < 0 || it.indexOf('.') == it.length() - 1);
    return namespaces;
  }

  public static Result advise(List<SlowShape> shapes, Collection<CollectionFacts> collections) {
    Map<String, CollectionFacts> byName = new HashMap<>();
    collections.forEach(it -> byName.put(it.namespace(), it));
    List<Wanted> wanted = new ArrayList<>();
    List<NoIndex> withoutIndex = new ArrayList<>();
    Map<String, List<CollectionScan>> scans = new HashMap<>();
    for (SlowShape shape : shapes) {
      String namespace = shape.query().namespace();
      JsonNode pipeline = shape.query().pipeline();
      Stream.concat(
              Stream.of(CollectionScan.of(namespace, pipeline)),
              CollectionScan.joins(namespace, pipeline).stream())
          .forEach(it -> scans.computeIfAbsent(it.namespace(), _ -> new ArrayList<>()).add(it));
    }
    Map<String, ArrayFields> known = new HashMap<>();
    Function<CollectionFacts, ArrayFields> arrays =
        it ->
            known.computeIfAbsent(
                it.namespace(), name -> ArrayFields.of(it, scans.getOrDefault(name, List.of())));
    for (SlowShape shape : shapes.stream().sorted(SlowShape.BY_TIME).toList()) {
      ShapeAdvisor advisor = new ShapeAdvisor(shape, byName, scans, arrays);
      wanted.addAll(advisor.wanted());
      advisor.cause().ifPresent(withoutIndex::add);
    }
    wanted.sort(Comparator.comparingInt(it -> -it.need().key().size()));
    List<Group> groups = new ArrayList<>();
    for (Wanted next : wanted) {
      if (groups.stream().noneMatch(it -> it.accept(next))) {
        groups.add(new Group(next));
      }
    }
    List<IndexSuggestion> suggestions =
        groups.stream()
            .flatMap(it -> it.suggestion(withoutIndex).stream())
            .sorted(Comparator.comparing(IndexSuggestion::time).reversed())
            .toList();
    return new Result(suggestions, List.copyOf(withoutIndex));
  }

  /** The needs that one key serves. */
  private static final class Group {
    private final List<Wanted> members = new ArrayList<>();
    private final CollectionFacts collection;
    private final IndexCollation collation;
    private final boolean isSparse;
    private List<KeyField> key;

    Group(Wanted first) {
      members.add(first);
      collection = first.collection();
      collation = first.collation();
      isSparse = first.isSparse();
      key = first.need().key();
    }

    /** Takes a need with no more fields than the key, if some order of the key serves all. */
    boolean accept(Wanted next) {
      boolean fits =
          next.collection().namespace().equals(collection.namespace())
              && next.collation().matches(collation)
              && next.isSparse() == isSparse
              && (next.need().isServedBy(key) || startWith(next.need().key()));
      return fits && members.add(next);
    }

    /** Moves these fields to the front, if the key has them and then still serves the members. */
    private boolean startWith(List<KeyField> prefix) {
      List<KeyField> moved = new ArrayList<>(prefix);
      key.stream()
          .filter(field -> prefix.stream().noneMatch(it -> it.name().equals(field.name())))
          .forEach(moved::add);
      boolean serves =
          moved.size() == key.size()
              && members.stream().allMatch(it -> it.need().isServedBy(moved));
      key = serves ? moved : key;
      return serves;
    }

    /** The index; empty if its key is taken in every form, which this adds as a cause. */
    Optional<IndexSuggestion> suggestion(List<NoIndex> withoutIndex) {
      List<ExistingIndex> alike =
          collection.indexes().stream().filter(it -> it.collation().matches(collation)).toList();
      // An index that extends an existing one can replace it.
      alike.stream()
          .filter(it -> RedundantIndexes.isReplaceable(collection, it, it.key()))
          .sorted(Comparator.comparingInt(it -> it.key().size()))
          .forEachOrdered(it -> startWith(it.key()));
      // A hint by key fails once two indexes have that key. The reversed key serves the same.
      if (isTaken()) {
        key = key.stream().map(it -> new KeyField(it.name(), -it.direction())).toList();
      }
      if (isTaken()) {
        members.forEach(it ->
            withoutIndex.add(new NoIndex(it.shape(), NoIndex.Cause.UNKNOWN, List.of(), false)));
        return Optional.empty();
      }
      List<String> notes = new ArrayList<>();
      members.stream().flatMap(it -> it.notes().stream()).distinct().forEach(notes::add);
      if (key.stream().filter(it -> !it.name().equals("_id")).count() > 1) {
        notes.add("Don't create it if two of its fields can be arrays: such writes would fail.");
      }
      ObjectNode fields = Json.object();
      key.forEach(it -> fields.put(it.name(), it.direction()));
      return Optional.of(
          new IndexSuggestion(
              collection,
              fields,
              options(),
              members.stream().map(Wanted::shape).distinct().sorted(SlowShape.BY_TIME).toList(),
              notes));
    }

    private boolean isTaken() {
      return collection.indexes().stream().anyMatch(it -> it.key().equals(key));
    }

    private ObjectNode options() {
      ObjectNode options = Json.object();
      String usual =
          key.stream().map(it -> it.name() + "_" + it.direction()).collect(Collectors.joining("_"));
      String name = usual;
      if (isSparse) {
        options.put("sparse", true);
      }
      // The same key may be needed with several collations, and each needs its own name.
      if (!collation.matches(collection.collation())) {
        options.set("collation", collation.json().deepCopy());
        name +=
            collation
                .json()
                .valueStream()
                .map(it -> "_" + it.asString())
                .collect(Collectors.joining());
      }
      List<String> taken = collection.indexes().stream().map(ExistingIndex::name).toList();
      while (taken.contains(name)) {
        name += "_2";
      }
      return name.equals(usual) ? options : options.put("name", name);
    }
  }
}
