package io.setkeeper.authoring.files;

import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.text.Encoding;
import io.setkeeper.manifests.text.Remark;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The text of a file, and where it comes from.
 *
 * @param path empty for standard input
 * @param encoding the encoding in which the text is written back
 * @param remark what the user should know about the encoding, if it is a guess
 */
public record SourceFile(
    Optional<Path> path, Source source, Encoding encoding, Optional<Remark> remark) {

  /** The remark as a line for people, with the file's name. */
  public Optional<String> warning() {
    return remark.map(text -> "%s: %s".formatted(source.name(), text));
  }

  /** The text of a file of its own making, in UTF-8. */
  public static SourceFile made(String name, String text) {
    return new SourceFile(
        Optional.empty(), new Source(name, text), Encoding.UTF_8, Optional.empty());
  }
}
