package io.setkeeper.manifests.modernize;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.setkeeper.manifests.model.Item;

/**
 * A note about something that was not changed and that the user should know.
 *
 * @param object its kind and name
 */
public record Note(String file, String object, @JsonProperty("note") String what) {
  static Note of(Item item, String what) {
    return new Note(item.file(), item.toString(), what);
  }
}
