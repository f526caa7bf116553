package io.setkeeper.core.plan;

/**
 * The only pod of a set that is not ready. After the template was fixed or changed back, Kubernetes
 * still waits for this pod, and does not replace it by itself. All other pods are ready, so the set
 * can do without it.
 *
 * @param terminating whether it is deleted already
 * @param failing whether the set has a problem, such as a container that does not start
 */
public record StuckPod(String name, Template template, boolean terminating, boolean failing) {
  /** The template from which a pod was created. */
  public enum Template {
    /** The present one. */
    PRESENT,
    /** The one from which the replacement began: the pod has not had its turn yet. */
    FORMER,
    /** Neither: the template was changed again after the pod was created. */
    GIVEN_UP
  }

  /** Whether a new pod would get another template. */
  public boolean isOutdated() {
    return template != Template.PRESENT;
  }

  public boolean isGivenUp() {
    return template == Template.GIVEN_UP;
  }
}
