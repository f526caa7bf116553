package io.setkeeper.core.state;

/** Numbers with a noun: {@code 1 member}, {@code 3 members}. */
public final class Plural {
  private Plural() {}

  /**
   * A number with its noun.
   *
   * @param thing the noun in the singular; the plural gets an s
   */
  public static String of(long number, String thing) {
    return number + " " + thing + (number == 1 ? "" : "s");
  }
}
