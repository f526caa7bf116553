package io.setkeeper.manifests.modernize;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.List;

/**
 * The text of a file.
 *
 * @param name the name for people
 */
public record Source(String name, String text) {

  /**
   * The objects of some files.
   *
   * @param namespace the namespace for objects that name none
   */
  public static Bundle bundle(List<Source> files, String namespace) {
    return new Bundle(
        files.stream().map(it -> ParsedFile.of(it.name(), it.text())).toList(), namespace);
  }
}
