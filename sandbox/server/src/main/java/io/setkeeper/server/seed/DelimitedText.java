package io.setkeeper.server.seed;

import java.io.IOException;
import java.io.LineNumberReader;
import java.io.Reader;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bson.BsonDocument;
import org.bson.BsonDouble;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * A reader of CSV and TSV that follows {@code mongoimport --headerline}: a dot in a field's name
 * nests it, and a value is a number if it looks like one, or else a string. TSV has no quoting.
 */
final class DelimitedText {
  private static final Pattern CELL =
      Pattern.compile("\\G\\h*+(?:\"((?:[^\"]++|\"\")*+)\"\\h*+|([^\",]*+))(,|\\z)");
  private static final Pattern INTEGER = Pattern.compile("[+-]?\\d+");
  private static final Pattern DECIMAL =
      Pattern.compile("[+-]?(?:\\d++\\.?\\d*+|\\.\\d++)(?:[eE][+-]?\\d++)?");
  private static final Pattern INFINITY = Pattern.compile("(?i)[+-]?inf(?:inity)?");

  private final LineNumberReader lines;
  private final boolean hasTabs;
  private int line;

  DelimitedText(Reader text, boolean hasTabs) {
    this.lines = new LineNumberReader(text);
    this.hasTabs = hasTabs;
  }

  /**
   * Reads a document from each row after the header.
   *
   * @throws IOException with the line of the first fault
   */
  void read(Consumer<BsonDocument> each) throws IOException {
    List<String> names = row().orElse(List.of());
    checkHeader(names);
    for (var row = row(); row.isPresent(); row = row()) {
      List<String> cells = row.get();
      if (cells.size() > names.size()) {
        throw fault("has %d values, and the header has %d".formatted(cells.size(), names.size()));
      }
      BsonDocument document = new BsonDocument();
      for (int i = 0; i < cells.size(); i++) {
        put(document, names.get(i), value(cells.get(i)));
      }
      each.accept(document);
    }
  }

  private void checkHeader(List<String> names) throws IOException {
    if (names.size() == 1 && names.getFirst().matches(".*[,;|\t].*")) {
      throw fault("does not separate its fields with " + (hasTabs ? "tabs" : "commas"));
    }
    for (String name : names) {
      if (!name.matches("[^.$][^.]*(\\.[^.]+)*")) {
        throw fault("has the invalid field name '%s'".formatted(name));
      }
      if (name.matches(".+\\.\\w+\\(.*\\)")) {
        throw fault("has the field '%s', which needs --columnsHaveTypes".formatted(name));
      }
      if (names.stream().filter(it -> it.equals(name) || it.startsWith(name + ".")).count() > 1) {
        throw fault("has the field '%s' twice".formatted(name));
      }
    }
  }

  /** Reads the next row that is not empty. */
  private Optional<List<String>> row() throws IOException {
    for (String text = lines.readLine(); text != null; text = lines.readLine()) {
      if (!text.isEmpty()) {
        line = lines.getLineNumber();
        return Optional.of(hasTabs ? List.of(text.split("\t", -1)) : cells(completed(text)));
      }
    }
    return Optional.empty();
  }

  /** Adds the lines over which a quoted value continues. */
  private String completed(String start) throws IOException {
    StringBuilder row = new StringBuilder(start);
    boolean isOpen = hasOddQuotes(start);
    while (isOpen) {
      String next = lines.readLine();
      if (next == null) {
        throw fault("has a quote that is never closed");
      }
      row.append('\n').append(next);
      isOpen = !hasOddQuotes(next);
    }
    return row.toString();
  }

  private static boolean hasOddQuotes(String text) {
    return text.chars().filter(it -> it == '"').count() % 2 != 0;
  }

  private List<String> cells(String row) throws IOException {
    List<String> cells = new ArrayList<>();
    Matcher cell = CELL.matcher(row);
    while (cell.find()) {
      String quoted = cell.group(1);
      cells.add(quoted == null ? cell.group(2).stripTrailing() : quoted.replace("\"\"", "\""));
      if (cell.group(3).isEmpty()) {
        return cells;
      }
    }
    throw fault("has a quote inside a value, or does not separate its values with commas");
  }

  private static void put(BsonDocument document, String name, BsonValue value) {
    int dot = name.indexOf('.');
    if (dot < 0) {
      document.put(name, value);
    } else {
      BsonValue inner = document.computeIfAbsent(name.substring(0, dot), _ -> new BsonDocument());
      put(inner.asDocument(), name.substring(dot + 1), value);
    }
  }

  private static BsonValue value(String text) {
    if (INTEGER.matcher(text).matches()) {
      BigInteger number = new BigInteger(text);
      if (number.bitLength() < Integer.SIZE) {
        return new BsonInt32(number.intValue());
      }
      if (number.bitLength() < Long.SIZE) {
        return new BsonInt64(number.longValue());
      }
    }
    if (DECIMAL.matcher(text).matches() && Double.isFinite(Double.parseDouble(text))) {
      return new BsonDouble(Double.parseDouble(text));
    }
    if (INFINITY.matcher(text).matches()) {
      return new BsonDouble(
          text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY);
    }
    return text.equalsIgnoreCase("nan") ? new BsonDouble(Double.NaN) : new BsonString(text);
  }

  private IOException fault(String what) {
    return new IOException("line %d %s".formatted(line, what));
  }
}
