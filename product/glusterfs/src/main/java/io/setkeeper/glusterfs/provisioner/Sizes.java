package io.setkeeper.glusterfs.provisioner;

import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Sizes in GiB, the unit of the volume service. */
final class Sizes {
  private static final BigDecimal GIB = BigDecimal.valueOf(1L << 30);
  private static final String STORAGE = "storage";

  private Sizes() {}

  /** The storage among these quantities, rounded up; empty if there is none. */
  static Optional<Integer> storage(@Nullable Map<String, Quantity> quantities) {
    return quantities == null || !quantities.containsKey(STORAGE)
        ? Optional.empty()
        : Optional.of(gib(quantities.getOrDefault(STORAGE, new Quantity("0"))));
  }

  private static int gib(Quantity quantity) {
    return quantity
        .getNumericalAmount()
        .divide(GIB, 0, RoundingMode.CEILING)
        .min(BigDecimal.valueOf(Integer.MAX_VALUE))
        .intValueExact();
  }

  static Map<String, Quantity> of(int gib) {
    return Map.of(STORAGE, new Quantity(gib + "Gi"));
  }
}
