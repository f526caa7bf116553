package io.setkeeper.core.state;

import java.util.List;
import java.util.Locale;

/** Texts for amounts of data. Pure. */
public final class SizeText {
  private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB");

  private SizeText() {}

  /** A rounded size, such as {@code 1.5 GiB} or {@code 212 MiB}. */
  public static String of(long bytes) {
    double size = (double) bytes;
    int unit = 0;
    while (Math.round(size) >= 1024) {
      size /= 1024;
      unit++;
    }
    return String.format(
        Locale.ROOT, unit > 0 && size < 10 ? "%.1f %s" : "%.0f %s", size, UNITS.get(unit));
  }
}
