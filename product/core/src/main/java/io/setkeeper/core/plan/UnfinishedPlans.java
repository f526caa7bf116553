package io.setkeeper.core.plan;

import io.setkeeper.core.keys.Annotations;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The plans that have begun and not ended, by their marks on the StatefulSet. Between the steps of
 * these, a healthy set is worse off than before: a member has no vote, or the members still accept
 * a key that was to be replaced.
 */
public final class UnfinishedPlans {

  private static final String RESIZE = "resize";
  private static final String REPLACE = "replace";
  private static final String ROTATE = "rotate key-file";

  /** The commands that make these plans. */
  public static final List<String> COMMANDS = List.of(RESIZE, REPLACE, ROTATE);

  private UnfinishedPlans() {}

  /**
   * The commands that have to be finished.
   *
   * @param annotations the names of the StatefulSet's annotations
   * @param keyFile the mark in its pod template; empty if there is none
   */
  public static Set<String> of(Set<String> annotations, String keyFile) {
    Set<String> commands = new HashSet<>();
    for (String name : annotations) {
      if (name.startsWith(Annotations.REPLACED_MEMBER)) {
        commands.add(REPLACE);
      } else if (name.startsWith(Annotations.HELD_MEMBER)
          && !annotations.contains(
              Annotations.REPLACED_MEMBER + name.substring(Annotations.HELD_MEMBER.length()))) {
        commands.add(RESIZE);
      }
    }
    if (keyFile.endsWith(KeyRotation.WITH_FORMER)) {
      commands.add(ROTATE);
    }
    return commands;
  }
}
