package io.setkeeper.manifests.text;

/** A range of a file's text. All parts, one after the other, are the whole text. */
sealed interface Part permits Part.Between, ObjectText {
  String text();

  /** The text between objects: comments, and what surrounds the items of a List. */
  record Between(String text) implements Part {}

  /** The way in which an object is written. */
  enum Form {
    /** A document, with the --- before it. */
    DOCUMENT,
    /** One of several JSON objects in a row, without a --- between them. */
    JSON_IN_ROW,
    /** The lines of a List's item, with its dash. */
    ITEM,
    /** A List's item in braces. */
    FLOW_ITEM,
    /**
     * An object that has no text of its own: a live one, or a List's item that shares parts with
     * others by anchors and aliases.
     */
    NO_TEXT;

    /** The node of the object in its text. */
    SourceNode object(SourceNode root) {
      return this == ITEM && root instanceof SourceNode.Sequence list
          ? list.items().getFirst()
          : root;
    }
  }
}
