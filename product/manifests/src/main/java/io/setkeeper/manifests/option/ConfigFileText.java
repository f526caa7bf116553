package io.setkeeper.manifests.option;

import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.ObjectText;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JsonPointer;

/** The edits of mongod's config file. */
final class ConfigFileText {
  private ConfigFileText() {}

  /** Removes an entry, and each section that has no other entry. */
  static Optional<String> without(String text, List<String> path) {
    Matcher line =
        Pattern.compile("(?m)^[ \\t]*" + Pattern.quote(path.getLast()) + "[ \\t]*=.*(?:\\n|\\z)")
            .matcher(text);
    if (path.size() == 1 && line.find()) {
      return Optional.of(line.replaceFirst(""));
    }
    try {
      ParsedFile file = ParsedFile.of("config", text);
      ObjectText config = file.objects().getFirst();
      JsonPointer entry = JsonPointer.empty();
      for (String name : path) {
        entry = entry.appendProperty(name);
      }
      while (!entry.head().matches() && config.tree().at(entry.head()).size() == 1) {
        entry = entry.head();
      }
      ObjectText rest = file.edit(config, List.of(new Edit.Remove(entry)));
      return Optional.of(file.replace(config, rest).text());
    } catch (UnusableManifest e) {
      return Optional.empty();
    }
  }
}
