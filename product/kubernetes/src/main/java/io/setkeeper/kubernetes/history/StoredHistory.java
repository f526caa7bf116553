package io.setkeeper.kubernetes.history;

import io.setkeeper.history.History;

/** What a set's Lease has in the place of the history. */
public sealed interface StoredHistory {
  /** A history; an empty one if there is none. */
  record Valid(History history) implements StoredHistory {}

  /** A later version's format. This version neither reads nor replaces it. */
  record Newer(int format) implements StoredHistory {}

  /** Something else. The next write replaces it. */
  record Damaged() implements StoredHistory {}
}
