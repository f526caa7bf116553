package io.setkeeper.manifests.model;

import io.setkeeper.core.backup.FileOptions;
import io.setkeeper.core.backup.FileOptions.Option;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.MongodSpec;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The {@link FileOptions} of a StatefulSet's member, as far as the manifests show them. Pure. */
public final class DeclaredFileOptions {
  private DeclaredFileOptions() {}

  public static FileOptions of(JsonNode statefulSet, MongodSpec member) {
    Optional<Long> declared = OplogAnnotations.of(statefulSet).spec().mebibytes();
    boolean areKnown =
        Stream.of(Option.values())
            .flatMap(it -> find(member, it).stream())
            .allMatch(MongodOption::known);
    return FileOptions.of(
        it ->
            it == Option.DECLARED_OPLOG_SIZE
                ? declared.map(String::valueOf)
                : find(member, it).filter(MongodOption::known).map(MongodOption::value),
        areKnown && member.showsAllOptions());
  }

  private static Optional<MongodOption> find(MongodSpec member, Option option) {
    return member.option(option.flag(), option.entry());
  }
}
