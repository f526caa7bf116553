package io.setkeeper.manifests.json;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An amount of storage as Kubernetes writes it: {@code 100Gi}, {@code 1.5T} or {@code 1e9}.
 *
 * @param text the amount as it was written
 * @param bytes rounded up
 */
public record Quantity(String text, long bytes) implements Comparable<Quantity> {
  /** No storage. */
  public static final Quantity NONE = new Quantity("0", 0);

  private static final List<String> UNITS = List.of("", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei");

  private static final Pattern FORM =
      Pattern.compile(
          "([0-9]+(?:\\.[0-9]*)?|\\.[0-9]+)(m|[kMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,2})?");

  /** Reads an amount; empty if the text is none, or if it has more than 8 EiB. */
  public static Optional<Quantity> parse(String text) {
    return exact(text)
        .map(it -> it.setScale(0, RoundingMode.CEILING))
        .filter(it -> it.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) <= 0)
        .map(it -> new Quantity(text, it.longValueExact()));
  }

  /** Reads an amount without rounding it, such as {@code 500m} of CPU. */
  public static Optional<BigDecimal> exact(String text) {
    return Optional.of(FORM.matcher(text))
        .filter(Matcher::matches)
        .map(it ->
            new BigDecimal(it.group(1))
                .multiply(factor(Optional.ofNullable(it.group(2)).orElse(""))));
  }

  /** An amount of bytes, rounded for a person. */
  public static Quantity of(long bytes) {
    double amount = bytes;
    int unit = 0;
    while (amount >= 1024) {
      amount /= 1024;
      unit++;
    }
    String form = amount < 10 && unit > 0 ? "%.1f%s" : "%.0f%s";
    return new Quantity(String.format(Locale.ROOT, form, amount, UNITS.get(unit)), bytes);
  }

  @Override
  public int compareTo(Quantity other) {
    return Long.compare(bytes, other.bytes);
  }

  /** The amount as it was written. */
  @Override
  public String toString() {
    return text;
  }

  private static BigDecimal factor(String unit) {
    return switch (unit) {
      case "m" -> new BigDecimal("0.001");
      case "k", "M", "G", "T", "P", "E" -> BigDecimal.valueOf(1000).pow(" kMGTPE".indexOf(unit));
      case "", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei" ->
          BigDecimal.valueOf(1024).pow(UNITS.indexOf(unit));
      default -> new BigDecimal("1" + unit); // an exponent, such as e3
    };
  }
}
