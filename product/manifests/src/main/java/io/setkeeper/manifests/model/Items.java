package io.setkeeper.manifests.model;

import io.setkeeper.manifests.text.ObjectText;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The objects of all files, in their order, and also by kind. Immutable. */
record Items(List<Item> all, Map<String, List<Item>> byKind) {
  static Items of(List<Item> all) {
    return new Items(all, all.stream().collect(Collectors.groupingBy(Item::kind)));
  }

  /** The objects in files. */
  static Items in(List<ParsedFile> files) {
    List<Item> items = new ArrayList<>();
    for (int i = 0; i < files.size(); i++) {
      for (ObjectText text : files.get(i).objects()) {
        items.add(new Item(files.get(i).name(), i, text));
      }
    }
    return of(items);
  }

  List<Item> of(String kind) {
    return byKind.getOrDefault(kind, List.of());
  }

  /** The same objects with another one in the place of one. */
  Items replace(Item item, Item by) {
    List<Item> now = replaced(all, item, by);
    if (!by.kind().equals(item.kind())) {
      return of(now);
    }
    Map<String, List<Item>> kinds = new HashMap<>(byKind);
    kinds.put(by.kind(), replaced(of(by.kind()), item, by));
    return new Items(now, kinds);
  }

  private static List<Item> replaced(List<Item> items, Item item, Item by) {
    List<Item> now = new ArrayList<>(items);
    now.set(items.indexOf(item), by);
    return now;
  }

  /** Some objects, beginning with one of them. Without that one, they are in their order. */
  static List<Item> from(Optional<Item> first, List<Item> items) {
    int index = first.map(items::indexOf).orElse(0);
    if (index <= 0) {
      return items;
    }
    List<Item> turned = new ArrayList<>(items);
    Collections.rotate(turned, -index);
    return turned;
  }
}
