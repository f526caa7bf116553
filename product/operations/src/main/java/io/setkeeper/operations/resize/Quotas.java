package io.setkeeper.operations.resize;

import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.ApiRefusal;
import java.util.Optional;

/** The refusal of storage by a ResourceQuota or a LimitRange of the namespace. */
final class Quotas {
  private Quotas() {}

  /** The message for the user; empty if the API server refuses for another reason. */
  static Optional<RuntimeException> refusal(ApiRefusal e, String namespace) {
    String why = String.valueOf(e.getMessage());
    if (why.contains("exceeded quota")) {
      return Optional.of(
          new Refusal(
              "A quota of namespace %s refuses the storage: %s".formatted(namespace, why),
              "Raise it (kubectl edit resourcequota -n %s), and run the same command again"
                  .formatted(namespace)));
    }
    return why.contains("usage per PersistentVolumeClaim")
        ? Optional.of(
            new Refusal(
                "A limit of namespace %s refuses a volume of this size: %s"
                    .formatted(namespace, why),
                "Change it: kubectl edit limitrange -n " + namespace))
        : Optional.empty();
  }
}
