package io.setkeeper.authoring.files;

import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.text.Encoding;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The text of a file, and where it comes from.
 *
 * @param path empty for standard input
 * @param encoding the encoding in which the text is written back
 */
public record SourceFile(Optional<Path> path, Source source, Encoding encoding) {

  /** The text of a file of its own making, in UTF-8. */
  public static SourceFile made(String name, String text) {
    return new SourceFile(Optional.empty(), new Source(name, text), Encoding.UTF_8);
  }
}
