package io.setkeeper.manifests.text;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The division of a file's text into documents, by its lines. Nothing in YAML may have a line that
 * begins with --- or with three dots, so this needs no parser.
 */
final class Documents {
  private static final String DIVIDER = "---";
  private static final String END = "...";

  private Documents() {}

  /** The texts of the documents. A document begins with its ---, if it has one. */
  static List<String> of(String text) {
    List<String> documents = new ArrayList<>();
    Lines lines = new Lines(text);
    int start = 0;
    boolean directives = false;
    int next;
    for (int line = 0; line < text.length(); line = next) {
      next = lines.nextLine(line);
      int cut = is(DIVIDER, text, line) && !directives ? line : is(END, text, line) ? next : start;
      if (cut > start) {
        documents.add(text.substring(start, cut));
        start = cut;
      }
      // Lines with a % before the --- belong to its document, with the comments between them.
      char first = text.charAt(line);
      directives = first == '%' || (directives && "#\r\n".indexOf(first) >= 0);
    }
    documents.add(text.substring(start));
    return documents;
  }

  /** Whether a text begins with a divider. */
  static boolean isDivided(String document) {
    return is(DIVIDER, document, 0);
  }

  private static boolean is(String marker, String text, int line) {
    int end = line + marker.length();
    return text.startsWith(marker, line)
        && (end == text.length() || Character.isWhitespace(text.charAt(end)));
  }

  /**
   * Whether a text means what its parts mean. Only documents with a new part are read again.
   *
   * @param known parts that were read before
   */
  static boolean mean(String text, List<Part> parts, List<Part> known) {
    Set<Part> old = new HashSet<>(known);
    Iterator<Part> rest = parts.iterator();
    for (String document : of(text)) {
      List<Part> own = new ArrayList<>();
      int length = 0;
      while (length < document.length()) {
        own.add(rest.next());
        length += own.getLast().text().length();
      }
      if (length > document.length() || !(old.containsAll(own) || means(document, own))) {
        return false;
      }
    }
    return true;
  }

  private static boolean means(String document, List<Part> parts) {
    return trees(new FileParts(document).parts()).equals(trees(parts));
  }

  private static List<JsonNode> trees(List<Part> parts) {
    return parts.stream()
        .flatMap(part -> part instanceof ObjectText object ? Stream.of(object.tree()) : Stream.of())
        .toList();
  }
}
