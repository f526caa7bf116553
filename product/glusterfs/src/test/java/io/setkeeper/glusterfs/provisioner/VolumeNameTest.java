package io.setkeeper.glusterfs.provisioner;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Any;
import io.setkeeper.testkit.Property;
import java.util.List;
import org.junit.jupiter.api.Test;

class VolumeNameTest {
  private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz";

  private static String name(Any any, String characters, int longest) {
    List<String> alphabet = characters.chars().mapToObj(Character::toString).toList();
    return String.join("", any.list(1, longest, each -> each.oneOf(alphabet)));
  }

  @Test
  void anyPvcGivesANameThatGlusterfsAcceptsAndThatEndsWithItsUid() {
    Property.sample(
        1_000,
        any -> {
          String namespace = any.value(parts -> name(parts, LETTERS, 63));
          // Half of the characters are no letters, as these are the ones that can go wrong.
          String pvc = any.value(parts -> name(parts, LETTERS + ".-0".repeat(9), 253));

          assertThat(VolumeName.of("p".repeat(30), namespace, pvc, Recipe.UID))
              .matches("[A-Za-z0-9-]+_[A-Za-z0-9-]+_[A-Za-z0-9-]+_[0-9a-f-]{36}")
              .hasSizeLessThanOrEqualTo(VolumeName.LONGEST)
              .endsWith("_" + Recipe.UID);
        });
  }
}
