package io.setkeeper.repository.restic;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An object that {@code restic check} can't read. Only the ID of a pack is always complete. */
record DamagedObject(Type type, String id) {
  /** The types, with the words that precede an ID in the errors of restic 0.14 to 0.18. */
  enum Type {
    PACK(
        "^(?:pack |Pack ID does not match, want )(?=[0-9a-f]{64})(?!.*(?:not referenced|several indexes|mix of))"),
    TREE("^error for tree "),
    SNAPSHOT("^error: .*?snapshot[ /]"),
    INDEX("^error: error loading index ");

    private final Pattern pattern;

    Type(String prefix) {
      pattern = Pattern.compile(prefix + "([0-9a-f]{8,64})", Pattern.MULTILINE);
    }
  }

  /** Reads restic's standard error. */
  static List<DamagedObject> in(String errors) {
    return Stream.of(Type.values())
        .flatMap(type ->
            type.pattern.matcher(errors).results().map(it -> new DamagedObject(type, it.group(1))))
        .distinct()
        .toList();
  }

  @Override
  public String toString() {
    return type.name().toLowerCase(Locale.ROOT) + " " + id;
  }
}
