package io.setkeeper.keeper.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A group of series that exist only while their values are known. One thread updates it at a time.
 */
final class OptionalSeries {
  private record Key(String name, Tags tags) {}

  private final MeterRegistry registry;
  private final Map<Key, Meter> meters = new HashMap<>();
  private final Map<Key, Double> values = new ConcurrentHashMap<>();

  OptionalSeries(MeterRegistry registry) {
    this.registry = registry;
  }

  /** Lets {@code show} set the series of a reading, or removes all if there is none. */
  <T> void update(Optional<T> reading, Consumer<T> show) {
    reading.ifPresentOrElse(
        show,
        () -> {
          meters.values().forEach(registry::remove);
          meters.clear();
        });
  }

  void gauge(String name, Number value, String description) {
    set(
        new Key("setkeeper." + name, Tags.empty()),
        value,
        key ->
            Gauge.builder(key.name(), key, this::value)
                .description(description)
                .register(registry));
  }

  void counter(String name, String type, Number value, String description) {
    set(
        new Key("setkeeper." + name, Tags.of("type", type)),
        value,
        key ->
            FunctionCounter.builder(key.name(), key, this::value)
                .tags(key.tags())
                .description(description)
                .register(registry));
  }

  private void set(Key key, Number value, Function<Key, Meter> register) {
    values.put(key, value.doubleValue());
    meters.computeIfAbsent(key, register);
  }

  private double value(Key key) {
    return values.getOrDefault(key, Double.NaN);
  }
}
