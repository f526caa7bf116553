package io.setkeeper.manifests.json;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Binds stored JSON to records. Unknown fields are ignored, because a later version may have added
 * them. The result is empty if the text is damaged.
 */
public final class StoredJson {
  private StoredJson() {}

  /** Reads a record of which only an {@link Optional} may be missing. */
  public static <T> Optional<T> read(String json, Class<T> type) {
    return read(Json.MAPPER, json, type);
  }

  /** Does the same, and reads a missing number, flag, text, list or map as 0, false or empty. */
  public static <T> Optional<T> readWithDefaults(String json, Class<T> type) {
    // Most objects lack the annotation, and status should not wait for the setup of a mapper then.
    return json.isEmpty() ? Optional.empty() : read(Defaults.MAPPER, json, type);
  }

  private static <T> Optional<T> read(JsonMapper mapper, String json, Class<T> type) {
    try {
      return Optional.ofNullable(
          mapper
              .readerFor(type)
              .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
              .readValue(json));
    } catch (JacksonException damaged) {
      return Optional.empty();
    }
  }

  private static final class Defaults {
    private static final JsonSetter.Value EMPTY = JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY);
    static final JsonMapper MAPPER =
        JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .withConfigOverride(String.class, it -> it.setNullHandling(EMPTY))
            .withConfigOverride(List.class, it -> it.setNullHandling(EMPTY))
            .withConfigOverride(Map.class, it -> it.setNullHandling(EMPTY))
            .build();
  }
}
