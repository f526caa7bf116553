package io.setkeeper.core.decision;

import io.setkeeper.core.state.StatefulSetView;
import java.util.List;

/**
 * The kubectl commands that Setkeeper prints for people to paste. They name the namespace, because
 * the current context may have another one, and they can be run twice.
 */
public final class KubectlCommands {
  private KubectlCommands() {}

  /**
   * Sets an annotation on the StatefulSet. Flux removes what kubectl has written, unless it has
   * this field manager. Without Flux the name has no effect.
   */
  public static String annotate(StatefulSetView.Known set, String annotation, String value) {
    return annotate(set.namespace(), set.name(), annotation, value);
  }

  /** The same for the StatefulSet of this name. */
  public static String annotate(String namespace, String name, String annotation, String value) {
    String quote = value.matches("[\\w.:,@/=+-]*") ? "" : "'";
    return "kubectl annotate --overwrite --field-manager=flux-client-side-apply -n %s statefulset/%s %s=%s%s%s"
        .formatted(namespace, name, annotation, quote, value.replace("'", "'\\''"), quote);
  }

  public static String scale(StatefulSetView.Known set) {
    return "kubectl scale -n %s statefulset/%s --replicas=N".formatted(set.namespace(), set.name());
  }

  public static String deletePvcs(StatefulSetView.Known set, List<String> pvcs) {
    return "kubectl delete -n %s --wait=false pvc %s"
        .formatted(set.namespace(), String.join(" ", pvcs));
  }

  /** Frees a pod and its volumes from a node that is off: from Kubernetes 1.28 on, and before. */
  public static String forget(StatefulSetView.Known set, String pod) {
    return "kubectl taint node NODE node.kubernetes.io/out-of-service=off:NoExecute, or before Kubernetes 1.28 kubectl delete -n %s pod/%s --force --grace-period=0"
        .formatted(set.namespace(), pod);
  }
}
