package io.setkeeper.manifests.text;

import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.text.Part.Between;
import io.setkeeper.manifests.text.Part.Form;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * A file with YAML or JSON that was parsed. Immutable: an edit returns a new file, which shares
 * everything that was not changed. So an edit costs as much as its object, and not as its file.
 */
public final class ParsedFile {
  private final String name;
  private final List<Part> parts;
  private final List<Remark> remarks;

  private ParsedFile(String name, List<Part> parts, List<Remark> remarks) {
    this.name = name;
    this.parts = parts;
    this.remarks = remarks;
  }

  /**
   * Parses a file's text, as kubectl reads it.
   *
   * @throws UnusableManifest if it is neither YAML nor JSON, with the line
   */
  public static ParsedFile of(String name, String text) {
    Lines lines = new Lines(text);
    try {
      FileParts file = new FileParts(text);
      List<Remark> remarks =
          file.repeated().stream()
              .map(key ->
                  new Remark(
                      lines.number(key.offset()),
                      "'%s' appears twice, and the last value is used".formatted(key.key())))
              .toList();
      return new ParsedFile(name, file.parts(), remarks);
    } catch (SyntaxException e) {
      throw new UnusableManifest(
          "%s can't be read: line %d: %s".formatted(name, lines.number(e.offset()), e.why()),
          "Correct that line. For a template, such as Helm's, name a file with what it renders");
    }
  }

  /** Objects that were read from a cluster. They have no text, so they can't be edited. */
  public static ParsedFile ofLive(String name, List<? extends JsonNode> objects) {
    List<Part> parts =
        objects.stream().<Part>map(tree -> new ObjectText("", Part.Form.NO_TEXT, tree)).toList();
    return new ParsedFile(name, parts, List.of());
  }

  /** The file's name, for people. */
  public String name() {
    return name;
  }

  /** The file's text. */
  public String text() {
    return parts.stream().map(Part::text).collect(Collectors.joining());
  }

  /** The objects in the file. The items of a List are objects of their own. */
  public List<ObjectText> objects() {
    return parts.stream().filter(ObjectText.class::isInstance).map(ObjectText.class::cast).toList();
  }

  /** The content of each object. */
  public List<JsonNode> trees() {
    return objects().stream().map(ObjectText::tree).toList();
  }

  /** What is odd about the file, although it can be read. */
  public List<Remark> remarks() {
    return remarks;
  }

  /** The number of the line in which an object begins, from 1. */
  public int line(ObjectText object) {
    return line(object, object.start());
  }

  private int line(ObjectText object, int offset) {
    int before =
        parts.subList(0, parts.indexOf(object)).stream().mapToInt(p -> p.text().length()).sum();
    String text = text();
    return new Lines(text).number(Math.min(before + offset, text.length()));
  }

  /**
   * Applies edits to an object, one after the other.
   *
   * @return the object as it is then; the file stays the same
   * @throws UnusableManifest if this can't be done without changing something else
   */
  public ObjectText edit(ObjectText object, List<Edit.Within> edits) {
    return orRefuse(
        object,
        () -> {
          Draft draft = Draft.of(object);
          for (Edit.Within edit : edits) {
            draft = draft.apply(edit);
          }
          return draft.done();
        });
  }

  /** The file with other objects in the places of some. */
  public ParsedFile replace(Map<ObjectText, ObjectText> objects) {
    List<Part> changed =
        parts.stream()
            .map(part -> part instanceof ObjectText o ? objects.getOrDefault(o, o) : part)
            .toList();
    return new ParsedFile(name, changed, remarks);
  }

  /** The file with another object in the place of one. */
  public ParsedFile replace(ObjectText object, ObjectText by) {
    return inPlaceOf(object, List.of(by));
  }

  /**
   * The file with more objects before one.
   *
   * @param added each in YAML
   * @throws UnusableManifest if there is no place for them
   */
  public ParsedFile add(ObjectText before, List<String> added) {
    return inPlaceOf(
        before, orRefuse(before, () -> new Addition(before, parts.size() == 1).of(added)));
  }

  /**
   * The file without an object.
   *
   * @throws UnusableManifest if it can't be removed alone
   */
  public ParsedFile remove(ObjectText object) {
    List<Part> left = new ArrayList<>(parts);
    return orRefuse(
        object,
        () -> {
          Removal.from(left, parts.indexOf(object));
          return new ParsedFile(name, left, remarks);
        });
  }

  private ParsedFile inPlaceOf(ObjectText object, List<? extends Part> others) {
    List<Part> changed = new ArrayList<>(parts);
    int index = parts.indexOf(object);
    changed.set(index, others.getFirst());
    changed.addAll(index + 1, others.subList(1, others.size()));
    return new ParsedFile(name, changed, remarks);
  }

  private <T> T orRefuse(ObjectText object, Supplier<T> change) {
    try {
      return change.get();
    } catch (SyntaxException e) {
      throw new UnusableManifest(
          "%s can't be changed at line %d: %s".formatted(name, line(object, e.offset()), e.why()),
          "Write that part with a line for each entry and without anchors, then modernize it again");
    }
  }

  /**
   * Checks the whole text after edits that each read only their own object.
   *
   * @param before the file before the edits
   * @throws IllegalStateException if it does not mean what the objects mean
   */
  public void check(ParsedFile before) {
    if (!Documents.mean(text(), parts, before.parts)) {
      throw new IllegalStateException("the new text of %s means something else".formatted(name));
    }
  }

  /** The removal of a whole object from its file. */
  private static final class Removal {
    private static final String COMMA = ",";

    /** Removes the object at an index, and what would be left of its List. */
    static void from(List<Part> parts, int index) {
      ObjectText object = (ObjectText) parts.remove(index);
      switch (object.form()) {
        case DOCUMENT, JSON_IN_ROW -> {}
        case ITEM -> {
          if (!isItem(parts, index - 1) && !isItem(parts, index)) {
            parts.add(index, new Between(" []" + new Lines(object.text()).end()));
          }
        }
        case FLOW_ITEM -> {
          if (isComma(parts.get(index))) {
            parts.remove(index);
          } else if (isComma(parts.get(index - 1))) {
            parts.remove(index - 1);
          }
        }
        case NO_TEXT -> throw ObjectText.shared();
      }
    }

    private static boolean isItem(List<Part> parts, int index) {
      return parts.get(index) instanceof ObjectText other && other.form() == Form.ITEM;
    }

    private static boolean isComma(Part part) {
      return part.text().strip().equals(COMMA);
    }
  }
}
