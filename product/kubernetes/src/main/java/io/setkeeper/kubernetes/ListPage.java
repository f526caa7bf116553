package io.setkeeper.kubernetes;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * One page of a list, with only the objects whose names are wanted. The others are skipped while
 * they arrive, so neither their number nor their size takes memory.
 *
 * @param next the token that asks for the next page; empty on the last one
 */
record ListPage(List<ObjectNode> items, String resourceVersion, String next) {
  /** By default the parser remembers each key, and the keys of managedFields contain UIDs. */
  private static final JsonMapper JSON =
      JsonMapper.builder(
              JsonFactory.builder()
                  .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
                  .build())
          .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  /**
   * Reads a page to its end.
   *
   * @throws IOException if it is not a complete list, which must never pass for a short one
   */
  static ListPage read(InputStream body, Predicate<String> wanted) throws IOException {
    try (JsonParser in = JSON.createParser(body)) {
      in.nextToken();
      expect(in, JsonToken.START_OBJECT);
      Optional<List<ObjectNode>> items = Optional.empty();
      JsonNode metadata = JSON.createObjectNode();
      while (nextField(in)) {
        switch (in.currentName()) {
          case "items" -> items = Optional.of(items(in, wanted));
          case "metadata" -> metadata = JSON.readTree(in);
          default -> in.skipChildren();
        }
      }
      if (items.isEmpty() || in.nextToken() != null) {
        throw notAList();
      }
      return new ListPage(
          items.get(),
          metadata.path("resourceVersion").asString(""),
          metadata.path("continue").stringValue(""));
    } catch (JacksonException e) {
      throw new IOException(e);
    }
  }

  private static List<ObjectNode> items(JsonParser in, Predicate<String> wanted)
      throws IOException {
    List<ObjectNode> items = new ArrayList<>();
    // The API server writes an empty list of metadata as null.
    if (!in.hasToken(JsonToken.VALUE_NULL)) {
      expect(in, JsonToken.START_ARRAY);
      while (in.nextToken() != JsonToken.END_ARRAY) {
        item(in, wanted).ifPresent(items::add);
      }
    }
    return items;
  }

  /** Reads an object until its name shows that it is not wanted. The name comes early. */
  private static Optional<ObjectNode> item(JsonParser in, Predicate<String> wanted)
      throws IOException {
    expect(in, JsonToken.START_OBJECT);
    ObjectNode item = JSON.createObjectNode();
    while (nextField(in)) {
      String field = in.currentName();
      if (!field.equals("metadata")) {
        item.set(field, JSON.readTree(in));
      } else if (!readMetadata(in, item.putObject(field), wanted)) {
        skipFields(in);
        return Optional.empty();
      }
    }
    if (!item.path("metadata").has("name")) {
      throw notAList();
    }
    return Optional.of(item);
  }

  /** Returns false if the name is not wanted. */
  private static boolean readMetadata(JsonParser in, ObjectNode to, Predicate<String> wanted)
      throws IOException {
    expect(in, JsonToken.START_OBJECT);
    while (nextField(in)) {
      String field = in.currentName();
      if (field.equals("name") && !wanted.test(in.getString())) {
        skipFields(in);
        return false;
      }
      to.set(field, JSON.readTree(in));
    }
    return true;
  }

  /** Moves to the value of the object's next field. Returns false at the object's end. */
  private static boolean nextField(JsonParser in) {
    return in.nextName() != null && in.nextToken() != null;
  }

  private static void skipFields(JsonParser in) {
    while (nextField(in)) {
      in.skipChildren();
    }
  }

  private static void expect(JsonParser in, JsonToken token) throws IOException {
    if (!in.hasToken(token)) {
      throw notAList();
    }
  }

  private static IOException notAList() {
    return new IOException("the answer is not a list of objects");
  }
}
