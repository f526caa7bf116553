package io.setkeeper.status.advise.query;

import io.setkeeper.status.advise.query.ExistingIndex.KeyField;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The fields that one query, or one branch of its {@code $or}, needs in an index. */
record IndexNeed(List<String> equality, List<KeyField> sort, List<String> range) {
  /** The key by the rule of equality, sort and range. */
  List<KeyField> key() {
    List<KeyField> key = new ArrayList<>();
    equality.forEach(it -> key.add(new KeyField(it, 1)));
    key.addAll(sort);
    range.forEach(it -> key.add(new KeyField(it, 1)));
    return key;
  }

  /** Whether a key starts with the equalities and ranges in any order, and the sort between. */
  boolean isServedBy(List<KeyField> key) {
    int sortEnd = equality.size() + sort.size();
    int end = sortEnd + range.size();
    return key.size() >= end
        && names(key.subList(0, equality.size())).containsAll(equality)
        && KeyField.startsWith(key.subList(equality.size(), sortEnd), sort)
        && names(key.subList(sortEnd, end)).containsAll(range)
        && key.subList(equality.size(), end).stream().allMatch(it -> it.direction() != 0);
  }

  /** Whether no other index could do better. */
  boolean isServedBy(ExistingIndex index) {
    return isServedBy(index.key())
        || (index.isUnique() && equality.containsAll(names(index.key())));
  }

  /** Whether the filter limits a scan of that index. mongod prefers it to a collection scan. */
  boolean bounds(ExistingIndex index) {
    KeyField first = index.key().getFirst();
    return equality.contains(first.name())
        || (first.direction() != 0 && range.contains(first.name()));
  }

  private static Set<String> names(List<KeyField> key) {
    return key.stream().map(KeyField::name).collect(Collectors.toSet());
  }
}
