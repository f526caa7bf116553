package io.setkeeper.standin.replset;

import static io.setkeeper.standin.replset.MongoError.INVALID_REPLICA_SET_CONFIG;

import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.bson.ObjectId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A field of a config document. Its methods are as strict as mongod and refuse a value with the
 * same messages.
 *
 * @param struct mongod's name for the document: "ReplSetConfig", "MemberConfig"
 * @param value the field's value; null for BSON null
 */
record Field(String struct, String name, @Nullable Object value) {

  String asString() throws InvalidConfigException {
    return as(String.class, "string");
  }

  /** Reads a boolean. Numbers are accepted too, as everywhere in mongod's configs. */
  boolean asBoolean() throws InvalidConfigException {
    return switch (value) {
      case Boolean bool -> bool;
      case Number number -> number.doubleValue() != 0;
      case null, default -> throw wrongTypes("bool, long, int, decimal, double");
    };
  }

  /** Reads a whole number of any numeric type, between least and most. */
  long asLong(long least, long most) throws InvalidConfigException {
    if (!(value instanceof Number number)) {
      throw wrongTypes("long, int, decimal, double");
    }
    if (number.doubleValue() != Math.rint(number.doubleValue())) {
      throw invalid(
          "Expected field \"%s\" to have a value exactly representable as a 64-bit integer, but found %s: %s"
              .formatted(name, name, value));
    }
    long whole = number.longValue();
    checkBounds(whole < least, ">= " + least, whole);
    checkBounds(whole > most, "<= " + most, whole);
    return whole;
  }

  int asInt(int least, int most) throws InvalidConfigException {
    return Math.toIntExact(asLong(least, most));
  }

  /** Reads a whole number above 0. The message for that bound is worded as in mongod. */
  int asPositiveInt() throws InvalidConfigException {
    long whole = asLong(Long.MIN_VALUE, Long.MAX_VALUE);
    checkBounds(whole <= 0, "> 0", whole);
    checkBounds(whole > Integer.MAX_VALUE, "< 2147483648", whole);
    return Math.toIntExact(whole);
  }

  double asDouble(double least, double most) throws InvalidConfigException {
    if (!(value instanceof Number number)) {
      throw wrongTypes("long, int, decimal, double");
    }
    double real = number.doubleValue();
    checkBounds(!(real >= least), ">= " + trimmed(least), trimmed(real));
    checkBounds(real > most, "<= " + trimmed(most), trimmed(real));
    return real;
  }

  Document asDocument() throws InvalidConfigException {
    return as(Document.class, "object");
  }

  List<?> asList() throws InvalidConfigException {
    return as(List.class, "array");
  }

  ObjectId asObjectId() throws InvalidConfigException {
    return as(ObjectId.class, "objectId");
  }

  private <T> T as(Class<T> type, String expected) throws InvalidConfigException {
    if (value == null || !type.isInstance(value)) {
      throw invalid(
          "BSON field '%s.%s' is the wrong type '%s', expected type '%s'"
              .formatted(struct, name, typeName(), expected));
    }
    return type.cast(value);
  }

  InvalidConfigException unknown() {
    return invalid("BSON field '" + struct + "." + name + "' is an unknown field.");
  }

  static InvalidConfigException missing(String struct, String name) {
    return invalid("BSON field '" + struct + "." + name + "' is missing but a required field");
  }

  static InvalidConfigException invalid(String message) {
    return new InvalidConfigException(INVALID_REPLICA_SET_CONFIG, message);
  }

  private void checkBounds(boolean broken, String bound, Object actual)
      throws InvalidConfigException {
    if (broken) {
      throw invalid(
          "BSON field '" + name + "' value must be " + bound + ", actual value '" + actual + "'");
    }
  }

  private static String trimmed(double number) {
    boolean whole = number == Math.rint(number) && Math.abs(number) < 1e15;
    return whole ? Long.toString((long) number) : Double.toString(number);
  }

  private InvalidConfigException wrongTypes(String expected) {
    return invalid(
        "BSON field '%s.%s' is the wrong type '%s', expected types '[%s]'"
            .formatted(struct, name, typeName(), expected));
  }

  private String typeName() {
    return switch (value) {
      case null -> "null";
      case String _ -> "string";
      case Boolean _ -> "bool";
      case Integer _ -> "int";
      case Long _ -> "long";
      case Number _ -> "double";
      case List<?> _ -> "array";
      case Document _ -> "object";
      case ObjectId _ -> "objectId";
      default -> value.getClass().getSimpleName();
    };
  }
}
