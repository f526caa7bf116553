package io.setkeeper.status.advise.query;

import static io.setkeeper.status.advise.query.Conditions.isWithin;

import io.setkeeper.status.advise.query.ExistingIndex.KeyField;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The fields of a collection that may be arrays. Pure.
 *
 * <p>mongod rejects a document that has two arrays in one index, unless one is inside the other. No
 * option of the index prevents that, and the documents that exist don't show what will be written.
 * So a key gets only one field for which there is any sign of an array.
 *
 * @param known those that a query treats as a list, or that are multikey in an index
 */
record ArrayFields(Set<String> known) {
  private static final Pattern PLURAL =
      Pattern.compile(".*([^isu]s|[lL]ist|[aA]rray|[cC]hildren|[pP]eople)");

  static ArrayFields of(CollectionFacts collection, Collection<CollectionScan> scans) {
    Set<String> known = new HashSet<>();
    collection.indexes().forEach(it -> it.arrays().ifPresent(known::addAll));
    scans.forEach(scan -> scan.branches().forEach(it -> known.addAll(it.arrays())));
    return new ArrayFields(known);
  }

  /** The need without the fields that could be a second array. The strongest condition stays. */
  IndexNeed withOneAtMost(IndexNeed need) {
    List<String> taken = new ArrayList<>();
    List<String> equality = need.equality().stream().filter(it -> take(it, true, taken)).toList();
    // A plural that a query sorts by is a number, such as views.
    boolean keepsSort = need.sort().stream().allMatch(it -> take(it.name(), false, taken));
    List<KeyField> sort = keepsSort ? need.sort() : List.of();
    return new IndexNeed(
        equality, sort, need.range().stream().filter(it -> take(it, true, taken)).toList());
  }

  /** The parts of a field's path that may be arrays. */
  List<String> on(String field, boolean byName) {
    List<String> arrays = new ArrayList<>();
    String path = "";
    for (String part : field.split("\\.", -1)) {
      path = path.isEmpty() ? part : path + "." + part;
      if (known.contains(path) || (byName && PLURAL.matcher(part).matches())) {
        arrays.add(path);
      }
    }
    return arrays;
  }

  /** Adds the arrays on a field's path to those of the key, unless one would be parallel. */
  private boolean take(String field, boolean byName, List<String> taken) {
    List<String> arrays = on(field, byName);
    boolean fits =
        arrays.stream()
            .allMatch(one -> taken.stream().allMatch(it -> isWithin(one, it) || isWithin(it, one)));
    if (fits) {
      taken.addAll(arrays);
    }
    return fits;
  }
}
