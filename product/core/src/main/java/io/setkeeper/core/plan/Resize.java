package io.setkeeper.core.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The plan that gives the members of a running set other volumes.
 *
 * <p>Where volumes can grow, each one grows under its running member. Where they can't, the members
 * move onto new volumes, one after the other:
 *
 * <pre>
 *   {0* 1 2} → {0* 1 | 2}, the volume of 2 is deleted, 2 syncs → {0* 1 2}
 * </pre>
 *
 * <p>Why no acknowledged write is lost: a majority write counts on the members that vote. With
 * three voters it may be on 0 and 2 only, while 1 is still behind. So the vote of 2 is taken
 * <em>before</em> its volume is deleted, and the set counts as healthy only when the config without
 * that vote is committed: a majority of the remaining voters has the config, and every write that
 * was acknowledged before (manual: replSetGetConfig; source: repl_set_commands.cpp). Later writes
 * don't count on 2 at all. So the deletion takes no copy that an acknowledged write counts on. The
 * member gets its vote back when it is caught up, and only then the next one begins.
 *
 * <p>Until then the set needs all the others, or the majority of them: with three members, the loss
 * of another one stops the writes until one is back.
 */
public final class Resize {
  /** The fewest members with data with which one can be done without. */
  public static final int FEWEST = 3;

  /** The primary comes last. Taking its vote makes it hand over. */
  private static final Comparator<Volume> ORDER =
      Comparator.comparing((Volume volume) -> !volume.held())
          .thenComparing(Volume::primary)
          .thenComparing(Comparator.comparingInt(Volume::ordinal).reversed());

  private Resize() {}

  /**
   * The volume of a pod, and its member.
   *
   * @param fits whether the volume is as wanted
   * @param votes whether the member has a vote
   * @param held whether this plan keeps the member from voting
   * @param primary whether the member is the primary
   */
  public record Volume(int ordinal, boolean fits, boolean votes, boolean held, boolean primary) {}

  /**
   * The steps that are left where the volumes can grow. The StatefulSet comes last: a new pod then
   * has as much storage as the others.
   *
   * @param templateFits whether the StatefulSet has the wanted claim template
   */
  public static List<ResizeStep> growing(boolean templateFits, List<Volume> volumes) {
    List<ResizeStep> steps = new ArrayList<>();
    volumes.stream()
        .filter(volume -> !volume.fits())
        .sorted(Comparator.comparingInt(Volume::ordinal))
        .forEach(volume -> steps.add(new ResizeStep.GrowVolume(volume.ordinal())));
    if (!templateFits) {
      steps.add(new ResizeStep.ReplaceStatefulSet());
    }
    volumes.stream()
        .filter(Volume::held)
        .forEach(volume -> steps.add(new ResizeStep.ReturnVote(volume.ordinal())));
    return List.copyOf(steps);
  }

  /**
   * The steps that are left where the members move onto new volumes. The StatefulSet comes first:
   * it makes the new claims. A member that was begun with comes before all others.
   *
   * @param templateFits whether the StatefulSet has the wanted claim template
   */
  public static List<ResizeStep> renewing(boolean templateFits, List<Volume> volumes) {
    List<ResizeStep> steps = new ArrayList<>();
    if (!templateFits) {
      steps.add(new ResizeStep.ReplaceStatefulSet());
    }
    for (Volume volume : volumes.stream().sorted(ORDER).toList()) {
      if (!volume.fits()) {
        if (volume.votes()) {
          steps.add(new ResizeStep.TakeVote(volume.ordinal()));
        }
        steps.add(new ResizeStep.RenewVolume(volume.ordinal()));
      }
      if (volume.held() || (!volume.fits() && volume.votes())) {
        steps.add(new ResizeStep.ReturnVote(volume.ordinal()));
      }
    }
    return List.copyOf(steps);
  }
}
