package io.setkeeper.manifests.text;

import io.setkeeper.manifests.text.Part.Between;
import io.setkeeper.manifests.text.Part.Form;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The addition of objects before another one, in its way of writing.
 *
 * @param alone whether the other one is all that its file has
 */
record Addition(ObjectText object, boolean alone) {
  private static final String DIVIDER = "---\n";

  /**
   * The parts that take the object's place: the added ones and itself.
   *
   * @param added each in YAML
   */
  List<Part> of(List<String> added) {
    return switch (object.form()) {
      case DOCUMENT -> alone && isJson() ? list(added) : documents(added);
      case JSON_IN_ROW -> each(added, yaml -> JsonWriter.lines(Tree.of(yaml), "") + "\n");
      case ITEM -> each(added, yaml -> BlockStyle.item(yaml, indent()));
      case FLOW_ITEM -> flowItems(added);
      case NO_TEXT -> throw ObjectText.shared();
    };
  }

  private List<Part> each(List<String> added, Function<String, String> writer) {
    List<Part> parts = new ArrayList<>();
    added.forEach(yaml -> parts.add(part(writer.apply(yaml), yaml)));
    parts.add(object);
    return parts;
  }

  private ObjectText part(String text, String yaml) {
    return new ObjectText(ended(text), object.form(), Tree.of(yaml));
  }

  private List<Part> documents(List<String> added) {
    String text = object.text();
    if (Documents.isDivided(text)) {
      return each(added, yaml -> DIVIDER + yaml.stripTrailing() + "\n");
    }
    int head = endOfHead();
    String before = text.substring(0, head);
    List<Part> parts = new ArrayList<>();
    for (String yaml : added) {
      parts.add(part(before + yaml.stripTrailing() + "\n", yaml));
      before = DIVIDER;
    }
    parts.add(new ObjectText(ended(DIVIDER) + text.substring(head), object.form(), object.tree()));
    return parts;
  }

  /**
   * The end of the comments at the beginning of the file, if a blank line separates them from the
   * rest.
   */
  private int endOfHead() {
    Lines lines = new Lines(object.text());
    int head = 0;
    for (int line = 0; line < object.text().length(); line = lines.nextLine(line)) {
      String words = lines.line(line).strip();
      if (words.isEmpty()) {
        head = lines.nextLine(line);
      } else if (!words.startsWith("#")) {
        return head;
      }
    }
    return head;
  }

  /** Whether the object is strictly JSON. Such a file has no room for another object. */
  private boolean isJson() {
    if (!object.text().stripLeading().startsWith("{")) {
      return false;
    }
    try {
      JsonMapper.shared().readTree(object.text());
      return true;
    } catch (JacksonException e) {
      return false;
    }
  }

  private List<Part> list(List<String> added) {
    String text = object.text().stripTrailing();
    List<Part> parts = new ArrayList<>();
    parts.add(new Between(ended("{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": [\n")));
    parts.addAll(
        new Addition(new ObjectText(text, Form.FLOW_ITEM, object.tree()), false).of(added));
    parts.add(new Between(ended("\n]}\n")));
    return parts;
  }

  private List<Part> flowItems(List<String> added) {
    String between = new FlowStyle(new Lines(object.text())).between(object.start());
    String indent = between.substring(1);
    List<Part> parts = new ArrayList<>();
    for (String yaml : added) {
      parts.add(part(indent + FlowStyle.value(Tree.of(yaml), between), yaml));
      parts.add(new Between(ended("," + between.substring(0, 1))));
    }
    parts.add(object);
    return parts;
  }

  private String indent() {
    return " ".repeat(new Lines(object.text()).column(object.start()));
  }

  private String ended(String text) {
    return Lines.ended(text, new Lines(object.text()).end());
  }
}
