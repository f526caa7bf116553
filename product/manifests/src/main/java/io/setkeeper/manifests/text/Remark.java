package io.setkeeper.manifests.text;

/**
 * Something odd about a file that can be read.
 *
 * @param line the first line that has it, from 1
 * @param what how it is read
 */
public record Remark(int line, String what) {
  @Override
  public String toString() {
    return "line %d: %s".formatted(line, what);
  }
}
