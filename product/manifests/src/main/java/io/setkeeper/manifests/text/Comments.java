package io.setkeeper.manifests.text;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The comments in a text. A comment starts with a # at the beginning of a word, outside of scalars,
 * and ends with its line.
 */
final class Comments {
  /** The position of a comment. */
  record Comment(int from, int to) {}

  private Comments() {}

  static List<Comment> of(String text, SourceNode root) {
    int at = text.indexOf('#');
    if (at < 0) {
      return List.of();
    }
    BitSet scalars = new BitSet(text.length());
    DocumentReader.scalars(root, scalar -> scalars.set(scalar.from(), scalar.to()));
    List<Comment> found = new ArrayList<>();
    Lines lines = new Lines(text);
    while (at >= 0) {
      boolean first = at == 0 || Character.isWhitespace(text.charAt(at - 1));
      int to = at + 1;
      if (first && !scalars.get(at)) {
        to = lines.endOfLine(at);
        found.add(new Comment(at, to));
      }
      at = text.indexOf('#', to);
    }
    return List.copyOf(found);
  }

  /** A comment that was there before and is gone now, if there is one. */
  static Optional<String> lost(String before, SourceNode root, String now, SourceNode changed) {
    Map<String, Integer> left = new HashMap<>();
    of(now, changed).forEach(comment -> left.merge(words(now, comment), 1, Integer::sum));
    return of(before, root).stream()
        .map(comment -> words(before, comment))
        .filter(words -> left.merge(words, -1, Integer::sum) < 0)
        .findFirst();
  }

  private static String words(String text, Comment comment) {
    return text.substring(comment.from(), comment.to()).strip();
  }
}
