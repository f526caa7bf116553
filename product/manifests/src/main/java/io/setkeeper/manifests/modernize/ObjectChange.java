package io.setkeeper.manifests.modernize;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A change to an object, in words.
 *
 * @param object its kind and name
 * @param added the new object, if it adds one
 */
public record ObjectChange(
    String file,
    String object,
    @JsonProperty("change") String what,
    String why,
    @JsonIgnore Optional<String> added) {
  /** The addition of each object in a new file. */
  public static Stream<ObjectChange> ofNewFile(Source file, String why) {
    return ParsedFile.of(file.name(), file.text()).trees().stream()
        .map(it -> Meta.kind(it) + " " + Json.name(it))
        .map(it -> new ObjectChange(file.name(), it, "adds " + it, why, Optional.of(it)));
  }

  static ObjectChange of(Step step) {
    return new ObjectChange(
        step.item().file(), step.item().toString(), step.what(), step.why(), step.added());
  }
}
