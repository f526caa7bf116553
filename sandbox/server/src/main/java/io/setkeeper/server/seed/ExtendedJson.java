package io.setkeeper.server.seed;

import java.io.IOException;
import java.io.Reader;
import java.time.DateTimeException;
import java.util.Set;
import java.util.function.Consumer;
import org.bson.BSONException;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonDouble;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonNull;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.json.JsonParseException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A reader of Extended JSON that gives the same values as MongoDB's tools. The driver's parser
 * reads only the objects that stand for a BSON type: it would also turn the query operator {@code
 * $regex} into a value, it rejects large integers, and its errors have no line number.
 */
final class ExtendedJson {
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private static final Set<String> TYPES =
      Set.of(
          "$binary",
          "$code",
          "$date",
          "$dbPointer",
          "$maxKey",
          "$minKey",
          "$numberDecimal",
          "$numberDouble",
          "$numberInt",
          "$numberLong",
          "$oid",
          "$regularExpression",
          "$symbol",
          "$timestamp",
          "$undefined",
          "$uuid");

  private ExtendedJson() {}

  /**
   * Reads documents that follow each other, or that are in an array.
   *
   * @throws IOException with the line of the first fault
   */
  static void read(Reader text, Consumer<BsonDocument> each) throws IOException {
    try (JsonParser parser = MAPPER.createParser(text)) {
      while (parser.nextToken() != null) {
        if (parser.isExpectedStartArrayToken()) {
          while (parser.nextToken() != JsonToken.END_ARRAY) {
            each.accept(document(parser));
          }
        } else {
          each.accept(document(parser));
        }
      }
    } catch (JacksonException e) {
      if (e.getCause() instanceof IOException unreadable) {
        throw unreadable;
      }
      String place = e.getLocation() == null ? "it" : "line " + e.getLocation().getLineNr();
      // The rest of the message is about the parser's settings.
      String why = e.getOriginalMessage().replaceFirst("(?s)(: | \\(for ).*", "");
      throw new IOException("%s is not valid JSON: %s".formatted(place, why), e);
    }
  }

  private static BsonDocument document(JsonParser parser) throws IOException {
    int line = parser.currentTokenLocation().getLineNr();
    if (parser.isExpectedStartObjectToken()
        && value(MAPPER.readTree(parser), line) instanceof BsonDocument document) {
      return document;
    }
    throw new IOException("line %d has a value that is not a document".formatted(line));
  }

  private static BsonValue value(JsonNode json, int line) throws IOException {
    if (json.isArray()) {
      BsonArray array = new BsonArray();
      for (JsonNode item : json) {
        array.add(value(item, line));
      }
      return array;
    }
    if (!json.isObject()) {
      return scalar(json);
    }
    if (json.propertyNames().stream().anyMatch(TYPES::contains)) {
      return typed(json, line);
    }
    BsonDocument document = new BsonDocument();
    for (var field : json.properties()) {
      document.put(field.getKey(), value(field.getValue(), line));
    }
    return document;
  }

  private static BsonValue scalar(JsonNode json) {
    return switch (json.getNodeType()) {
      case STRING -> new BsonString(json.stringValue());
      case BOOLEAN -> BsonBoolean.valueOf(json.booleanValue());
      case NUMBER ->
          switch (json.numberValue()) {
            case Integer number -> new BsonInt32(number);
            case Long number -> new BsonInt64(number);
            case Number number -> new BsonDouble(number.doubleValue());
          };
      default -> BsonNull.VALUE;
    };
  }

  private static BsonValue typed(JsonNode json, int line) throws IOException {
    String text = json.toString();
    try {
      // Old exports have offsets such as +0100, which the driver rejects.
      String current =
          json.has("$date") ? text.replaceFirst("(T[\\d:.]+[+-]\\d\\d)(\\d\\d)", "$1:$2") : text;
      return BsonArray.parse("[" + current + "]").getFirst();
    } catch (JsonParseException | BSONException | IllegalArgumentException | DateTimeException e) {
      throw new IOException(
          "the document in line %d has the invalid value %.100s".formatted(line, text), e);
    }
  }
}
