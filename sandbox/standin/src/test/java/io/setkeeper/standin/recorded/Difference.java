package io.setkeeper.standin.recorded;

/**
 * A difference between two replies.
 *
 * @param path the field's path, such as {@code members.0.optime.ts}; with {@code {}} at the end it
 *     means the order of a document's fields
 * @param expected mongod's answer
 * @param actual the stand-in's answer
 */
record Difference(String path, String expected, String actual) {

  @Override
  public String toString() {
    return path + ": mongod " + expected + ", stand-in " + actual;
  }
}
