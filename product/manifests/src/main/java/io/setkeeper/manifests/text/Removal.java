package io.setkeeper.manifests.text;

import io.setkeeper.manifests.text.Part.Between;
import io.setkeeper.manifests.text.Part.Form;
import java.util.List;

/** The removal of a whole object from its file. */
final class Removal {
  private static final String COMMA = ",";

  private Removal() {}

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
