package io.setkeeper.core.state;

import java.util.Locale;

/** Numbers with a noun: {@code 1 member}, {@code 3 members}. */
public final class Plural {
  private Plural() {}

  /**
   * A number with its noun.
   *
   * @param thing the noun in the singular; the plural gets an s
   */
  public static String of(long number, String thing) {
    return number + " " + noun(number, thing);
  }

  /** The same with a comma between thousands. */
  public static String grouped(long number, String thing) {
    return String.format(Locale.ROOT, "%,d %s", number, noun(number, thing));
  }

  private static String noun(long number, String thing) {
    return number == 1 ? thing : thing + "s";
  }
}
